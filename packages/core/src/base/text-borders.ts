/**
 * The lengths of a text's borders: the shorter texts with which it both begins and ends. Uses the table of Knuth, Morris
 * and Pratt, because comparing the two ends for each length would take quadratic time.
 */
export function listBorders(text: string): number[] {
  // For the first `end` characters of the text: the length of their longest border.
  const table = [0, 0];
  const longestBorder = (end: number): number => table[end] ?? 0;
  for (let end = 1; end < text.length; end++) {
    let length = longestBorder(end);
    while (length > 0 && text[length] !== text[end]) length = longestBorder(length);
    table.push(text[length] === text[end] ? length + 1 : 0);
  }
  const lengths: number[] = [];
  for (let length = longestBorder(text.length); length > 0; length = longestBorder(length))
    lengths.push(length);
  return lengths;
}
