import ts from "typescript";

/** A function, method or constant. */
export interface Definition {
  /** Its name in mutations, such as `attempt` or `Claim.release`. */
  readonly name: string;
  /** Its path in its package's folder `src`. */
  readonly file: string;
  readonly start: number;
  readonly end: number;
}

/** Lists everything in a source file that has a name, with its position. A Lua file is one definition. */
export function findDefinitions(file: string, source: string): Definition[] {
  if (file.endsWith(".lua")) return [{ name: file, file, start: 0, end: source.length }];
  const tree = ts.createSourceFile(file, source, ts.ScriptTarget.Latest);
  const define = (name: string, node: ts.Node): Definition => ({
    name,
    file,
    start: node.getStart(tree),
    end: node.end,
  });
  return tree.statements.flatMap((statement) => {
    if (ts.isVariableStatement(statement)) {
      const names = statement.declarationList.declarations.map(({ name }) => name.getText(tree));
      return names.map((name) => define(name, statement));
    }
    if (ts.isFunctionDeclaration(statement) && statement.name) {
      return [define(statement.name.text, statement)];
    }
    if (!ts.isClassDeclaration(statement)) return [];
    return statement.members.map((member) =>
      define(`${statement.name?.text}.${member.name?.getText(tree) ?? "constructor"}`, member),
    );
  });
}
