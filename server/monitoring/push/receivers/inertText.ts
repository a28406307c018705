const LOOKALIKES: Readonly<Record<string, string>> = { '@': '＠', '<': '＜', '>': '＞', '://': '[:]//' };
const WORD = /[\p{L}\p{M}\p{N}_.-]+/gu;
const DECIMAL = /^\d+\.\d+$/;

/**
 * Clients write the names and errors that an alert quotes. Returns the text as one line without @-mentions or links. Chat and mail programs
 * also link bare host names, so a zero-width space follows their dots.
 * @param nodes host names that stay as they are, for copying
 */
export function inertText(text: string, nodes: readonly string[]): string {
  return text
    .replaceAll(/[\p{Cf}\p{Cs}]/gu, '')
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .replaceAll(/[@<>]|:\/\//g, (sign) => LOOKALIKES[sign]!)
    .replaceAll(WORD, (word) => {
      const bare = word.replace(/\.$/, '');
      return nodes.includes(bare) || DECIMAL.test(bare) ? word : word.replaceAll(/\.(?!$)/g, '.\u200b');
    })
    .trim();
}
