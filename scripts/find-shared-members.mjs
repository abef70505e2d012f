import { createRequire } from "node:module";
import { relative, sep } from "node:path";
import { Failure } from "./command.mjs";
import { inRepository, root } from "./repository.mjs";

// An import would first scan the compiler for exports, which takes longer than loading it.
const ts = createRequire(import.meta.url)("typescript");

/** The packages whose objects another copy can get. */
const PACKAGES = ["core", "reentrant", "connection", "ioredis", "redis"];

/**
 * Most objects reach another copy through a type with a `~` member, such as `Redlock` and `Lease`. These are the other
 * ways: the marks on errors, and the results of the functions that keep a value on a client or in the process.
 */
const OTHER_ROOTS = ["ErrorFields", "UNRELEASED_KEY", "attach", "perProcess"];

/**
 * Reads the sources, and returns two lists of names such as `core Lines.warnIfRefused`. `shared` has the members that
 * another copy can reach, under the types that declare them. `existing` adds inherited members and those of other types.
 */
export function findMembers() {
  const program = createProgram();
  const checker = program.getTypeChecker();
  const nodes = program.getSourceFiles().filter(findPackage).flatMap(listNodes);
  const shared = walk(checker, findRoots(checker, nodes), findSubtypes(checker, nodes));
  return { shared, existing: [...shared, ...listDeclared(checker, nodes)] };
}

function createProgram() {
  const { config } = ts.readConfigFile(inRepository("tsconfig.sources.json"), ts.sys.readFile);
  config.include = PACKAGES.map((name) => `packages/${name}/src`);
  const { fileNames, options } = ts.parseJsonConfigFileContent(config, ts.sys, root);
  // No shared member needs Node's types, which take long to read.
  return ts.createProgram(fileNames, { ...options, types: [] });
}

function findRoots(checker, nodes) {
  const roots = nodes
    .filter(declaresType)
    .filter((node) => node.name)
    .map((node) => checker.getTypeAtLocation(node))
    .filter((type) => type.getProperties().some(({ name }) => name.startsWith("~")));
  for (const name of OTHER_ROOTS) {
    const uses = nodes.filter((node) => (node.name ?? node.expression)?.text === name);
    const found = uses.filter(
      (node) => declaresType(node) || ts.isVariableDeclaration(node) || ts.isCallExpression(node),
    );
    if (found.length === 0) {
      throw new Failure(
        `The sources no longer have ${name}. Update OTHER_ROOTS in scripts/find-shared-members.mjs.`,
      );
    }
    roots.push(...found.map((node) => checker.getTypeAtLocation(node)));
  }
  return roots;
}

/** Maps the symbol of a type to those that extend or implement it. `once` adds its members to `Engine` this way. */
function findSubtypes(checker, nodes) {
  const subtypes = new Map();
  for (const clause of nodes.filter(ts.isHeritageClause)) {
    for (const base of clause.types.map((node) => checker.getTypeAtLocation(node).symbol)) {
      if (!findPackage(base?.declarations?.[0])) continue;
      subtypes.set(base, [...(subtypes.get(base) ?? []), checker.getTypeAtLocation(clause.parent)]);
    }
  }
  return subtypes;
}

function walk(checker, roots, subtypes) {
  const files = new Map();
  const types = new Set(roots);
  // The loop also visits the types that it adds.
  for (const type of types) {
    for (const part of listParts(checker, type)) types.add(part);
    for (const subtype of subtypes.get(type.symbol) ?? []) types.add(subtype);
    if (!(type.flags & ts.TypeFlags.Object)) continue;
    for (const member of listMembers(checker, type)) {
      const owner = findOwner(type, member);
      const [name, file] = [`${nameType(owner)}.${member.name}`, findFile(owner)];
      if (files.has(name) && files.get(name) !== file) {
        throw new Failure(
          `Both ${files.get(name)} and ${file} have ${name}. Rename one of these types, so that the record of shared members can tell them apart.`,
        );
      }
      files.set(name, file);
      types.add(checker.getTypeOfSymbol(member));
    }
  }
  return [...files.keys()];
}

/** Leaves out types that have a namesake in another file, which could stand in for a member that is gone. */
function listDeclared(checker, nodes) {
  const types = nodes
    .filter(declaresType)
    .map((node) => ({ node, name: nameType(node), file: node.getSourceFile() }));
  return types
    .filter(({ name, file }) => !types.some((other) => other.name === name && other.file !== file))
    .flatMap(({ node, name }) =>
      listMembers(checker, checker.getTypeAtLocation(node)).map(
        (member) => `${name}.${member.name}`,
      ),
    );
}

/** Lists the types that a value of this type can be, contain, take or return, apart from those of its members. */
function listParts(checker, type) {
  if (type.isUnionOrIntersection()) return type.types;
  if (!(type.flags & ts.TypeFlags.Object)) return [checker.getBaseConstraintOfType(type) ?? type];
  const signatures = [...type.getCallSignatures(), ...type.getConstructSignatures()];
  return [
    ...(type.objectFlags & ts.ObjectFlags.Reference ? checker.getTypeArguments(type) : []),
    ...checker.getIndexInfosOfType(type).map((index) => index.type),
    ...signatures.flatMap(({ parameters }) => parameters.map(checker.getTypeOfSymbol)),
    ...signatures.map((signature) => signature.getReturnType()),
  ];
}

/** Leaves out `#private` members, symbols, and the members of built-in types. */
const listMembers = (checker, type) =>
  checker
    .getPropertiesOfType(type)
    .filter((member) => !/^(#|__@)/.test(member.name) && findPackage(findOwner(type, member)));

/** The members of a mapped type, such as `Settings`, have no declarations. */
const findOwner = (type, member) =>
  member.declarations?.[0]?.parent ?? type.symbol?.declarations?.[0];

/** An inline type is named after the declarations around it, as in `core Redlock.~open`. */
function nameType(declaration) {
  const names = [];
  for (let node = declaration; node; node = node.parent) {
    if (ts.isConstructorDeclaration(node)) names.unshift("constructor");
    else if (node.name?.text && !ts.isParameter(node)) names.unshift(node.name.text);
  }
  return `${findPackage(declaration)} ${names.join(".")}`;
}

const declaresType = (node) =>
  ts.isClassDeclaration(node) ||
  ts.isInterfaceDeclaration(node) ||
  ts.isTypeAliasDeclaration(node) ||
  ts.isTypeLiteralNode(node);

const findFile = (node) => relative(root, node.getSourceFile().fileName).replaceAll(sep, "/");

const findPackage = (node) => node && /^packages\/([^/]+)\/src\//.exec(findFile(node))?.[1];

function listNodes(file) {
  const nodes = [file];
  for (const node of nodes) ts.forEachChild(node, (child) => void nodes.push(child));
  return nodes;
}
