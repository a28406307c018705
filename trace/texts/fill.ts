import { getOrMake } from '#base/getOrMake.ts';

/** Puts values into the words of a template. With `dropsSpaces`, a space between a Chinese value and a Chinese word is removed. */
export function fill(template: string, values: Readonly<Record<string, string | number>>, dropsSpaces = false): string {
  const parts = partsOf(template);
  let before = parts[0] as string;
  let text = before;
  for (let at = 1; at < parts.length; at += 2) {
    const value = String(values[parts[at] as string]);
    const after = parts[at + 1] as string;
    const isSpaced = dropsSpaces && (before.endsWith(' ') || after.startsWith(' '));
    text = isSpaced ? append(append(text, value), after) : text + value + after;
    before = after;
  }
  return text;
}

/** Chinese texts set off names and numbers by spaces, but not Chinese words. */
function append(text: string, next: string): string {
  if (text.endsWith(' ') && isChinese(text.at(-2)) && isChinese(next[0])) {
    return text.slice(0, -1) + next;
  }
  // Drop a leading space only between two Chinese characters. A space on its own is decided when the next value is appended.
  const isBetweenChinese = next.length > 1 && next.startsWith(' ') && isChinese(text.at(-1)) && isChinese(next[1]);
  return isBetweenChinese ? text + next.slice(1) : text + next;
}

const isChinese = (character: string | undefined): boolean =>
  character === undefined ||
  (character >= '\u4e00' && character <= '\u9fff') ||
  character === '（' ||
  character === '）';

/** Templates are few, so each is split once. */
const PARTS = new Map<string, readonly string[]>();

/** The text before the first value, its name, the text after it, the next name … */
function partsOf(template: string): readonly string[] {
  return getOrMake(PARTS, template, () => template.split(/\{(\w+)\}/));
}
