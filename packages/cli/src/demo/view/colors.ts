import { styleText } from "node:util";

type Style = "bold" | "dim" | "red" | "green" | "yellow" | "cyan";

export type Colors = Readonly<Record<Style, (text: string) => string>>;

/** If `isEnabled` is false, each function returns its text unchanged. */
export function createColors(isEnabled: boolean): Colors {
  // Otherwise `styleText` would decide by `process.stdout`, and `FORCE_COLOR` would win over `NO_COLOR`.
  const paint = (style: Style) => (text: string) =>
    isEnabled ? styleText(style, text, { validateStream: false }) : text;
  return {
    bold: paint("bold"),
    dim: paint("dim"),
    red: paint("red"),
    green: paint("green"),
    yellow: paint("yellow"),
    cyan: paint("cyan"),
  };
}

/** Whether a terminal gets colours. An empty variable counts as not set. */
export function wantsColors(env: NodeJS.ProcessEnv, platform: NodeJS.Platform): boolean {
  if (env["NO_COLOR"]) return false;
  if (env["FORCE_COLOR"] || env["CI"] || platform === "win32") return true;
  return env["TERM"] !== "dumb";
}
