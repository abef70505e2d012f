/** Formats a number with three significant digits and separated thousands. */
export function figure(value: number): string {
  if (!Number.isFinite(value)) return "–";
  if (Number.isInteger(value)) return value.toLocaleString("en-US");
  const digits = Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value))));
  return value.toLocaleString("en-US", {
    minimumFractionDigits: Math.min(digits, 3),
    maximumFractionDigits: Math.min(digits, 3),
  });
}

export const ratio = (value: number): string =>
  Number.isFinite(value) ? `${value.toFixed(2)}x` : "–";

export const percent = (share: number): string =>
  Number.isFinite(share) ? `${(share * 100).toFixed(0)} %` : "–";

/** Returns "1 server" or "5 servers". */
export const counted = (count: number, noun: string, plural = `${noun}s`): string =>
  `${figure(count)} ${count === 1 ? noun : plural}`;

/** Rounds the figure of a single trial to two significant digits. */
export const coarse = (value: number): string =>
  value.toLocaleString("en-US", { minimumSignificantDigits: 2, maximumSignificantDigits: 2 });

/** Rounds a measured figure to three significant digits, because further ones are noise. */
export const rounded = (value: number): string => figure(Number(value.toPrecision(3)));
