// Fabric's errors rarely name a setting, but they use its words and its value. So this compares words, and knows no single message.

/** Phrases that Fabric's errors spell out, and its settings abbreviate or call otherwise. */
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/maximum/g, 'max'],
  [/minimum/g, 'min'],
  [/receiv\w*/g, 'recv'],
  [/messages?/g, 'msg'],
  [/buffer\w*/g, 'buff'],
  [/connect\w*/g, 'conn'],
  [/private/g, 'pvt'],
  [/authentic\w*/g, 'auth'],
  [/certificates?/g, 'cert'],
  [/database/g, 'db'],
  [/read[ -]write/g, 'rw'],
  [/timed out|deadline exceeded/g, 'timeout'],
  [/larger than|too (?:large|big)/g, 'size'],
  [/block requests?/g, 'deliver'],
  [/start(?:ing|up)/g, 'start'],
  [/disabled|not enabled/g, 'enabled'],
  [/rate limit\w*/g, 'throttling rate'],
];
/** Words of names that no error would repeat. */
const FILLERS = new Set(['service', 'in', 'is', 'of', 'on', 'per', 'use']);
/** Words that many settings have, so that they count half. */
const WEAK = new Set(['max', 'min', 'size', 'total', 'time', 'num', 'count']);
/** Some names are in lower case even in the sample files. */
const COMPOUND_ENDS = /(?<=[a-z]{3})(?=timeout$|window$|interval$)/;
/** A number or a duration that is not part of an address, a time or an ID. */
const QUANTITIES = /(?<![\w.:/-])-?\d[\d.]*(?:(?:[nµm]?s|m|h)[\d.]*)*(?<!\.)(?![\w/]|[:-]\d)/g;
/**
 * Names with an inner capital, a digit or an underscore. An ordinary word may be in an error by chance, and so may CouchDB, which every error
 * of that server names.
 */
const KEYWORDS = /(?<![\w./-])(?=\w{6})(?!CouchDB\b)[A-Za-z]+[a-z][A-Z\d_]\w*(?![\w/-]|\.\w)/g;
const MAX_LENGTH = 2000;

const stemOf = (word: string): string => word.replace(/(?<=.{4})(?:ements?|ions?|ing|ers?|ed|es|e|s)$/, '');
const abbreviated = (text: string): string => SYNONYMS.reduce((all, [long, short]) => all.replace(long, short), text);
const atCapitals = (text: string): string => text.replaceAll(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})/g, ' ');
const wordsIn = (text: string): string[] => abbreviated(text.toLowerCase()).match(/[a-z]+/g) ?? [];

export const keywordsIn = (text: string | null | undefined): string[] => text?.match(KEYWORDS) ?? [];

export interface ErrorWords {
  readonly text: string;
  readonly stems: ReadonlySet<string>;
  readonly quantities: ReadonlySet<string>;
  readonly keywords: ReadonlySet<string>;
}

export function readErrorWords(message: string): ErrorWords {
  const text = message.slice(0, MAX_LENGTH);
  // The status that gRPC puts before an error is not in the node's own words.
  const own = text.replaceAll(/rpc error: code = \w+ desc =|^[A-Z]{4} \[[\w.]+\]/g, '');
  const stems = new Set([...wordsIn(own), ...wordsIn(atCapitals(own))].map(stemOf));
  return {
    text: text.toLowerCase(),
    stems,
    quantities: new Set(own.match(QUANTITIES)),
    keywords: new Set(keywordsIn(own)),
  };
}

const wordsOfName = (part: string): string[] => wordsIn(atCapitals(part)).flatMap((word) => word.split(COMPOUND_ENDS));

/** How strongly an error points to a setting. */
export interface Pointer {
  /**
   * `named`: the error has the setting's name, or its value together with words of its name. `worded`: it has nearly all words of the name.
   * `hinted`: it has half of them, or only a value that does not appear by chance.
   */
  readonly level: 'named' | 'worded' | 'hinted';
  /** Orders the settings to which one error points. */
  readonly strength: number;
  /** How many words of the name and of its sections the error has. */
  readonly words: number;
  readonly hasValue: boolean;
  /** The names such as `DefaultAuth` that are the value or items of its list, and that the error has as whole words. */
  readonly keywords: readonly string[];
}

/** @param value undefined if it is unknown */
export function pointerTo(error: ErrorWords, name: string, value?: string): Pointer | null {
  const parts = name.split('.');
  const all = wordsOfName(parts.at(-1)!);
  const has = (word: string) => error.stems.has(stemOf(word));
  // An error may write two words as one, as in "preauth".
  const isCovered = (word: string, at: number) => has(word) || has(all[at - 1] + word) || has(word + all[at + 1]);
  const own = all.map((word, at) => ({ word, isFound: isCovered(word, at) })).filter(({ word }) => !FILLERS.has(word));
  const weightOf = (some: typeof own) => some.reduce((sum, { word }) => sum + (WEAK.has(word) ? 0.5 : 1), 0);
  const found = own.filter(({ isFound }) => isFound);
  const share = own.length === 0 ? 0 : weightOf(found) / weightOf(own);
  const ofSections = [...new Set(parts.slice(1, -1).flatMap(wordsOfName))].filter(has).length;
  const isOfChaincode = parts[0] === 'chaincode' && has('chaincode');
  const words = found.length + ofSections + Number(isOfChaincode);

  const isVerbatim = error.text.includes(parts.slice(-2).join('.').toLowerCase());
  const isLocator = value !== undefined && /[\w.-]:\d+$|\/.+\//.test(value) && error.text.includes(value.toLowerCase());
  const hasValue = isLocator || (value !== undefined && error.quantities.has(value));
  const keywords = error.keywords.size > 0 ? keywordsIn(value).filter((one) => error.keywords.has(one)) : [];
  const hasKeyword = keywords.length > 0;
  const isDistinctive = isLocator || hasKeyword || (hasValue && /\d{4}|[a-zµ]/.test(value));
  const strength = share + ofSections / 4 + words / 20 + Number(hasValue || hasKeyword) + 2 * Number(isVerbatim);
  const match = { strength, words, hasValue, keywords };
  if (isVerbatim || (hasValue && words >= (isDistinctive && !isLocator ? 1 : 2) && (share >= 0.3 || ofSections >= 2))) {
    return { level: 'named', ...match };
  }
  if (share >= 0.75 && words >= 2) {
    return { level: 'worded', ...match };
  }
  return (share >= 0.5 && weightOf(found) >= 1) || isDistinctive ? { level: 'hinted', ...match } : null;
}
