/* Test environments that imitate a browser, such as Jest's jsdom, have neither TextEncoder nor TextDecoder. */

/** Converts text to UTF-8. A lone surrogate becomes U+FFFD. */
export function encodeUtf8(text: string): Uint8Array {
  if (typeof TextEncoder !== "undefined") return new TextEncoder().encode(text);
  const escaped = encodeURIComponent(text.replace(/\p{Cs}/gu, "\ufffd"));
  return Uint8Array.from(escaped.match(/%..|./g) ?? [], (byte) =>
    byte.startsWith("%") ? Number.parseInt(byte.slice(1), 16) : byte.charCodeAt(0),
  );
}

/** Converts UTF-8 to text. Without TextDecoder, it throws a URIError for bytes that are not UTF-8. */
export function decodeUtf8(bytes: Uint8Array): string {
  if (typeof TextDecoder !== "undefined") return new TextDecoder().decode(bytes);
  const escaped = Array.from(bytes, (byte) => `%${byte.toString(16).padStart(2, "0")}`);
  return decodeURIComponent(escaped.join(""));
}
