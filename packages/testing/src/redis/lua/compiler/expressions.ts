import type { Expression, MemberExpression, TableConstructorExpression } from "luaparse";
import { globalValue, libraryFunction } from "../library/globals.ts";
import { UnsupportedLuaError } from "../unsupported.ts";
import { errorAt, firstValue, isTruthy, LuaTable, type LuaValue } from "../values.ts";
import { compileCall, isCall } from "./calls.ts";
import type { Cell, Evaluate, EvaluateList } from "./frame.ts";
import { compileFunction } from "./functions.ts";
import {
  compileBinary,
  compileLength,
  compileNegation,
  type Operand,
  operandError,
} from "./operators.ts";
import type { FunctionScope } from "./scope.ts";

/** Returns the line of a node, for error messages. */
export function lineNumber(node: { loc?: { start: { line: number } } | undefined }): number {
  return node.loc?.start.line ?? 1;
}

/** Compiles an expression to a closure that returns one value. */
export function compileExpression(node: Expression, scope: FunctionScope): Evaluate {
  switch (node.type) {
    case "StringLiteral":
    case "NumericLiteral":
    case "BooleanLiteral":
      return constant(node.value);
    case "NilLiteral":
      return constant(undefined);
    case "Identifier":
      return compileName(node.name, scope, lineNumber(node));
    case "MemberExpression":
      checkLibraryField(node, scope);
      return compileIndex(node.base, constant(node.identifier.name), scope, lineNumber(node));
    case "IndexExpression":
      return compileIndex(node.base, compileExpression(node.index, scope), scope, lineNumber(node));
    case "CallExpression":
    case "StringCallExpression":
    case "TableCallExpression": {
      const call = compileCall(node, scope);
      return (frame) => firstValue(call(frame));
    }
    case "LogicalExpression":
      return compileLogical(node.operator, node.left, node.right, scope);
    case "UnaryExpression":
      return compileUnary(node.operator, createOperand(node.argument, scope), lineNumber(node));
    case "BinaryExpression": {
      const left = createOperand(node.left, scope);
      const binary = compileBinary(
        node.operator,
        left,
        createOperand(node.right, scope),
        lineNumber(node),
      );
      if (binary) return binary;
      throw new UnsupportedLuaError(`the operator ${node.operator}`, lineNumber(node));
    }
    case "TableConstructorExpression":
      return compileTable(node, scope);
    case "FunctionDeclaration":
      return compileFunction(node, scope);
    default:
      throw new UnsupportedLuaError(`varargs (...)`, lineNumber(node));
  }
}

/** Compiles a list of expressions. A call at the end of the list returns all its values. */
export function compileList(nodes: readonly Expression[], scope: FunctionScope): EvaluateList {
  const last = nodes[nodes.length - 1];
  if (!last || !isCall(last)) {
    return compileSingles(nodes, scope);
  }
  const singles = compileSingles(nodes.slice(0, -1), scope);
  const rest = compileCall(last, scope);
  // `concat` takes several times as long.
  return (frame) => {
    const values = singles(frame);
    const result = rest(frame);
    if (Array.isArray(result)) values.push(...result);
    else values.push(result);
    return values;
  };
}

/** Compiles a list of expressions, each of which returns one value. */
export function compileSingles(nodes: readonly Expression[], scope: FunctionScope): EvaluateList {
  const all = nodes.map((node) => compileExpression(node, scope));
  const [a, b, c] = all as [Evaluate, Evaluate, Evaluate];
  // Nearly all lists are this short, and `map` would take as long as the work itself.
  switch (all.length) {
    case 0:
      return () => [];
    case 1:
      return (frame) => [a(frame)];
    case 2:
      return (frame) => [a(frame), b(frame)];
    case 3:
      return (frame) => [a(frame), b(frame), c(frame)];
    default:
      return (frame) => all.map((evaluate) => evaluate(frame));
  }
}

/** Describes an expression for error messages. */
export function describeOperand(node: Expression, scope: FunctionScope): string {
  switch (node.type) {
    case "Identifier":
      return `${scope.resolve(node.name)?.kind ?? "global"} '${node.name}'`;
    case "MemberExpression":
      return `${node.indexer === ":" ? "method" : "field"} '${node.identifier.name}'`;
    case "IndexExpression":
      return `field '${node.index.type === "StringLiteral" ? node.index.value : "?"}'`;
    default:
      return "";
  }
}

function createOperand(node: Expression, scope: FunctionScope): Operand {
  return { evaluate: compileExpression(node, scope), label: describeOperand(node, scope) };
}

function constant(value: LuaValue): Evaluate {
  return () => value;
}

function compileName(name: string, scope: FunctionScope, line: number): Evaluate {
  const variable = scope.resolve(name);
  if (variable?.kind === "upvalue") {
    const { index } = variable;
    return (frame) => frame.upvalues[index]!.value;
  }
  if (variable) {
    const { slot } = variable;
    return variable.inCell
      ? (frame) => (frame.slots[slot] as Cell).value
      : (frame) => frame.slots[slot] as LuaValue;
  }
  return compileGlobal(name, line);
}

function compileGlobal(name: string, line: number): Evaluate {
  if (name === "KEYS") return (frame) => frame.host.keys;
  if (name === "ARGV") return (frame) => frame.host.argv;
  const value = globalValue(name, line);
  if (value !== undefined) return constant(value);
  return () => {
    throw errorAt(line, `Script attempted to access nonexistent global variable '${name}'`);
  };
}

/** Refuses fields of libraries that exist in Redis but not here. */
function checkLibraryField(
  { base, identifier, loc }: MemberExpression,
  scope: FunctionScope,
): void {
  if (base.type === "Identifier" && !scope.resolve(base.name)) {
    libraryFunction(base.name, identifier.name, lineNumber({ loc }));
  }
}

function compileIndex(
  base: Expression,
  index: Evaluate,
  scope: FunctionScope,
  line: number,
): Evaluate {
  const table = compileExpression(base, scope);
  const label = describeOperand(base, scope);
  return (frame) => {
    const value = table(frame);
    if (value instanceof LuaTable) return value.get(index(frame));
    // The fields of a string are functions of the string library. Scripts cannot use them as values here.
    if (typeof value === "string") return undefined;
    throw operandError("index", label, value, line);
  };
}

function compileLogical(
  operator: string,
  left: Expression,
  right: Expression,
  scope: FunctionScope,
): Evaluate {
  const a = compileExpression(left, scope);
  const b = compileExpression(right, scope);
  const pick = operator === "and";
  return (frame) => {
    const value = a(frame);
    return isTruthy(value) === pick ? b(frame) : value;
  };
}

function compileUnary(operator: string, operand: Operand, line: number): Evaluate {
  if (operator === "-") return compileNegation(operand, line);
  if (operator === "#") return compileLength(operand, line);
  if (operator !== "not") throw new UnsupportedLuaError(`the operator ${operator}`, line);
  const { evaluate } = operand;
  return (frame) => !isTruthy(evaluate(frame));
}

function compileTable(node: TableConstructorExpression, scope: FunctionScope): Evaluate {
  const positional = node.fields.flatMap((field) =>
    field.type === "TableValue" ? [field.value] : [],
  );
  const list = compileList(positional, scope);
  const named = node.fields.flatMap((field): [Evaluate, Evaluate][] => {
    if (field.type === "TableValue") return [];
    const key =
      field.type === "TableKeyString"
        ? constant(field.key.name)
        : compileExpression(field.key, scope);
    return [[key, compileExpression(field.value, scope)]];
  });
  const line = lineNumber(node);
  return (frame) => {
    const table = new LuaTable(list(frame));
    for (const [key, value] of named) {
      assignField(table, key(frame), value(frame), line);
    }
    return table;
  };
}

/** Sets a field of a table, as a script does. */
export function assignField(table: LuaTable, key: LuaValue, value: LuaValue, line: number): void {
  if (table.readonly) throw errorAt(line, "Attempt to modify a readonly table");
  if (key === undefined) throw errorAt(line, "table index is nil");
  if (Number.isNaN(key)) throw errorAt(line, "table index is NaN");
  table.set(key, value);
}
