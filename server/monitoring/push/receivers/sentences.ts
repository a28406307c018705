const CLOSING: Readonly<Record<string, string>> = { '“': '”', '(': ')', '（': '）', '`': '`' };
const SENTENCE_END = /[.!?](?=\s)|[。！？]/y;
const HAN = /\p{Script=Han}/gu;
/** A Chinese word has about two characters. */
const CHARACTERS_PER_WORD = 2;

/** Splits a text after its full stops, except within quotes, brackets and commands. Joined, the sentences give the text again. */
export function sentencesIn(text: string): string[] {
  const sentences: string[] = [];
  let [start, closing] = [0, ''];
  for (let at = 0; at < text.length; at++) {
    SENTENCE_END.lastIndex = at;
    if (closing !== '') {
      closing = text[at] === closing ? '' : closing;
    } else if (SENTENCE_END.test(text)) {
      sentences.push(text.slice(start, at + 1));
      start = at + 1;
    } else {
      closing = CLOSING[text[at]!] ?? '';
    }
  }
  return text.slice(start).trim() === '' ? sentences : [...sentences, text.slice(start)];
}

export function wordCount(text: string): number {
  const others = text
    .replaceAll(HAN, ' ')
    .split(/\s+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word));
  return others.length + Math.ceil((text.match(HAN)?.length ?? 0) / CHARACTERS_PER_WORD);
}
