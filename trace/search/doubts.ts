import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import { fieldWordsOf, readFieldMatch } from './contentsMatch.ts';
import { operatorOf } from './operators.ts';
import { suggestion } from './suggestion.ts';

const TEXTS = defineTexts('searchDoubts', {
  operator: [
    '“{word}” was searched for as a word. To combine conditions, write AND, OR and NOT in capitals, as in state:valid AND NOT (org:Org2 OR org:Org3)',
    '“{word}”被当作普通词搜索。如需组合条件，请使用大写的 AND、OR 和 NOT，例如 state:valid AND NOT (org:Org2 OR org:Org3)',
  ],
  comparison: [
    '“{word}” was not read as a comparison. Write each comparison without spaces, as in Owner=Zoe, Owner!=Zoe, Value>=1000 or Value:10..20',
    '“{word}”未被识别为比较。每个比较条件中请勿加空格，例如 Owner=Zoe、Owner!=Zoe、Value>=1000 或 Value:10..20',
  ],
  noNumber: [
    '“{word}” was searched for as a word. Compare with a plain number, as in Value>=1000',
    '“{word}”被当作普通词搜索。请与纯数字比较，例如 Value>=1000',
  ],
  negation: [
    '“{word}” was searched for as it is written, and excludes nothing. To exclude something, write NOT and a space before it',
    '“{word}”按原样搜索，未排除任何内容。如需排除，请在其前面写 NOT 和一个空格',
  ],
  number: [
    'in “{word}”, the space, comma or dot was not read as a thousands separator. If you mean one large number, write only its digits',
    '“{word}”中的空格、逗号或点号未被当作千位分隔符。如果这是一个较大的数，请只写数字',
  ],
  filter: [
    '“{word}” tests a field of the contents. To use the filter instead, write {meant}',
    '“{word}”检查的是交易内容中的字段。如需使用筛选条件，请写成 {meant}',
  ],
});

/** Words of other query languages and of everyday speech that this language does not have. */
const CONNECTIVE = /^(?:nor|neither|either|xor|unless|minus|和|与|除了|除外)$|\S(?:&&|\|\|)|(?:&&|\|\|)\S/i;
const COMPARING_WORD = /^(?:is|isn['’]t|in|like|between|contains|equals?|eq|ne|[gl]te?|than|(?:不?等|[大小])于)$/i;
/** `=`, `Owner!=`, `=Zoe`, `5<Size`, `Size=>x`, `Owner=!Zoe`, `Owner~=Zoe` */
const LOOSE_SIGN =
  /^[=<>≠≤≥]|^!=|(?:[<>≠≤≥]|!=)$|^[\d.]+[<>≤≥]|^[\p{L}\d_.]+(?:=[<>](?!-?[\d,.'_]+$)|[=:]!(?!=)|[~^/]=)/u;
/** `Size=1,500` is a list of two values, `Size>1.500` is below 2, and `Size=1 500` has the word 500. */
const SPLIT_NUMBER = /(?<![<>])[=:≠]-?\d{1,3}(?:,\d{3})+$|[<>≤≥]=?-?[1-9]\d{0,2}\.\d{3}$|\d \d{3}[\d,.]*$/;

/** Detects signs as in `Size=>1,5`. Some saved rules have an invalid value after them, and refusing those would block FTL's start. */
export const hasUnusualSign = (word: string): boolean => /=[<>]|<>|!=|[≠≦≧⩽⩾]/.test(word.normalize('NFKC'));

/**
 * Says which words outside the filters are probably read differently than intended. They are not refused, because keys and contents can
 * contain anything.
 */
export function doubtsAbout(words: readonly string[]): Text[] {
  return words.flatMap((word, n) => {
    const plain = word.normalize('NFKC');
    const isField = fieldWordsOf(word).length > 0;
    const number = [plain, `${plain} ${words[n + 1]}`].find((one) => isField && SPLIT_NUMBER.test(one));
    const meant = isField && /[=≠]|<>/.test(plain) ? suggestion(plain.replace(/!==|<>|≠/, '!=')) : null;
    const doubt = [
      (operatorOf(word, true) !== undefined || CONNECTIVE.test(plain)) && TEXTS.operator({ word }),
      (COMPARING_WORD.test(plain) || LOOSE_SIGN.test(plain)) && TEXTS.comparison({ word }),
      isField && hasUnusualSign(word) && readFieldMatch(word) === null && TEXTS.noNumber({ word }),
      /^[-!]\p{L}/u.test(plain) && TEXTS.negation({ word }),
      number !== undefined && TEXTS.number({ word: number }),
      meant !== null && TEXTS.filter({ word, meant }),
    ].find((one) => one !== false);
    return doubt ?? [];
  });
}
