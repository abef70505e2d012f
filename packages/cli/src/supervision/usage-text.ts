/**
 * Returns what `run` and `elect` print after wrong arguments. On Windows, the cause may be PowerShell, which removes a
 * bare `--` when it calls a script such as the `redlatch.ps1` that npm installs.
 */
export function usageText(synopsis: string, platform: NodeJS.Platform): string {
  const usage = `usage: redlatch ${synopsis}`;
  return platform === "win32" ? `${usage}\nIn PowerShell, write '--' with the quotes.` : usage;
}
