import type {
  CallExpression,
  Expression,
  MemberExpression,
  StringCallExpression,
  TableCallExpression,
} from "luaparse";
import { libraryFunction, stringMethod } from "../library/globals.ts";
import { LuaTable, type LuaValue } from "../values.ts";
import { compileExpression, compileList, describeOperand, lineNumber } from "./expressions.ts";
import type { EvaluateAll } from "./frame.ts";
import { operandError } from "./operators.ts";
import type { FunctionScope } from "./scope.ts";

type Call = CallExpression | StringCallExpression | TableCallExpression;

export function isCall(node: Expression): node is Call {
  return (
    node.type === "CallExpression" ||
    node.type === "StringCallExpression" ||
    node.type === "TableCallExpression"
  );
}

/** Compiles a call to a closure that returns all its values. */
export function compileCall(node: Call, scope: FunctionScope): EvaluateAll {
  const { base } = node;
  const line = lineNumber(node);
  if (base.type === "MemberExpression" && base.indexer === ":") {
    return compileMethodCall(base, callArguments(node), scope, line);
  }
  const args = compileList(callArguments(node), scope);
  const known = knownFunction(base, scope, line);
  if (known) {
    return (frame) => {
      const values = args(frame);
      frame.host.line = line;
      return known(values, frame.host);
    };
  }
  const callee = compileExpression(base, scope);
  const label = describeOperand(base, scope);
  return (frame) => {
    const value = callee(frame);
    const values = args(frame);
    if (typeof value !== "function") throw operandError("call", label, value, line);
    frame.host.line = line;
    return value(values, frame.host);
  };
}

function callArguments(node: Call): Expression[] {
  if (node.type === "CallExpression") return node.arguments;
  return [node.type === "StringCallExpression" ? node.argument : node.arguments];
}

/** For `redis.call`, `math.min` and so on. Libraries are read-only, so the function is known at compile time. */
function knownFunction(base: Expression, scope: FunctionScope, line: number) {
  if (base.type !== "MemberExpression" || base.base.type !== "Identifier") return undefined;
  const library = base.base.name;
  return scope.resolve(library) ? undefined : libraryFunction(library, base.identifier.name, line);
}

function compileMethodCall(
  base: MemberExpression,
  argumentNodes: Expression[],
  scope: FunctionScope,
  line: number,
): EvaluateAll {
  const { name } = base.identifier;
  const self = compileExpression(base.base, scope);
  const args = compileList(argumentNodes, scope);
  const label = describeOperand(base.base, scope);
  let methodOfStrings: LuaValue;
  const findMethod = (value: LuaValue) => {
    if (typeof value === "string") {
      methodOfStrings ??= stringMethod(name, line);
      return methodOfStrings;
    }
    if (value instanceof LuaTable) return value.get(name);
    throw operandError("index", label, value, line);
  };
  return (frame) => {
    const value = self(frame);
    const method = findMethod(value);
    const values = args(frame);
    if (typeof method !== "function") throw operandError("call", `method '${name}'`, method, line);
    frame.host.line = line;
    return method([value, ...values], frame.host);
  };
}
