/** Words with the space after them. Chinese text may break after each character. */
const WORDS = /[\p{Script=Han}\u3000-\u303F\uFF00-\uFF60]\s*|[^\s\p{Script=Han}\u3000-\u303F\uFF00-\uFF60]+\s*/gu;

/** Breaks a text into lines that are at most `most` wide, between words where possible. */
export function wrapText(text: string, most: number, widthOf: (text: string) => number): string[] {
  const lines: string[] = [];
  let line = '';
  let width = 0;
  const add = (part: string) => {
    const wide = widthOf(part);
    if (line !== '' && width + widthOf(part.trimEnd()) > most) {
      lines.push(line.trimEnd());
      [line, width] = ['', 0];
    }
    line += part;
    width += wide;
  };
  const fits = (part: string) => widthOf(part.trimEnd()) <= most;
  for (const [word] of text.trim().matchAll(WORDS)) {
    // A name that is too long breaks after its punctuation, and only then anywhere.
    const parts = fits(word) ? [word] : word.split(/(?<=[.@_/])/);
    parts.flatMap((part) => (fits(part) ? part : Array.from(part))).forEach(add);
  }
  return line === '' ? lines : [...lines, line.trimEnd()];
}
