import { type FieldName, FIELDS } from './fields.ts';

/*
 * The language of the search box and of `ftl traces`: words and `key:value` tokens, in any order, values with spaces in "quotes".
 *
 *   channel:mychannel state:invalid -code:MVCC_READ_CONFLICT org:Org2MSP,Org3MSP duration:>2s chaincode:basic.CreateAsset since:1h be8ab01d
 *
 * A minus excludes a value. Values are separated by commas, or the token is repeated: any of them may match. A quote within quotes is
 * written twice.
 */

export interface Token {
  /** Null for a plain word. */
  readonly key: string | null;
  readonly value: string;
  readonly isNegated?: true;
  /** A quoted value may contain commas. */
  readonly isQuoted?: true;
}

/** The fields that have a filter, by rank. */
export const FILTERS = FIELDS.flatMap(([name, field]) =>
  field.filter === undefined ? [] : [{ name, field, filter: field.filter }],
).toSorted((a, b) => (a.filter.rank ?? Number.MAX_VALUE) - (b.filter.rank ?? Number.MAX_VALUE));

/** The keys of the filters, and their fields. It has no prototype, because `constructor:` is not a filter. */
export const ALIASES: Readonly<Record<string, FieldName>> = Object.assign(
  Object.create(null) as object,
  Object.fromEntries(FILTERS.flatMap(({ name, filter }) => filter.keys.map((key) => [key, name]))),
);

/** The keys that the page suggests. */
export const QUERY_KEYS = FILTERS.flatMap(({ filter }) => (filter.rank === undefined ? [] : [filter.keys[0]]));

const KEY = Object.keys(ALIASES).join('|');
/** `state: failed block: 12`, but not a log line that holds `block: 12`. */
const ONLY_FILTERS = new RegExp(
  String.raw`^\s*(?:-?(?:${KEY}):\s*(?:"[^"]*"|(?!-?(?:${KEY}):)[^\s"]+)(?:\s+|$))+$`,
  'i',
);
const SPACES: readonly (readonly [RegExp, string])[] = [
  [/\b(state|outcome):\s*in progress\b/gi, '$1:in_progress'],
  [/\b(since|from|until|to):\s*(\d{4}-\d\d-\d\d) +(\d\d:\d\d)/gi, '$1:$2T$3'],
  [
    /\b(duration|took|since|from|until|to):\s*([<>]=?)?\s*(\d+(?:\.\d+)?)\s*([uµm]?s|m|min|h|d|w)(?: ago)?(?=\s|$)/gi,
    '$1:$2$3$4',
  ],
  [/(?<!\S)(\p{L}[\p{L}\d_.]*) *([<>]=?) *(?=-?\d)/gu, '$1$2'],
];
const FULL_WIDTH_FILTER = new RegExp(String.raw`(?<!\S)[-－]?[a-zａ-ｚ]+[:：]\S+`, 'gi');
/** The signs that have a meaning in a filter, letters and digits. Others can be part of a name. */
const FULL_WIDTH_SIGN = /[０-９Ａ-Ｚａ-ｚ：，－＜＞．]/g;

/** Filters in the form that the page writes. People also type full-width signs, a space after the colon, and spaces in times and durations. */
function usualForm(text: string): string {
  const parts = text.split('"').map((part, index) => {
    if (index % 2 === 1) {
      return part;
    }
    const halfWidth = part.replaceAll(FULL_WIDTH_FILTER, (filter) => {
      const written = filter.replaceAll(FULL_WIDTH_SIGN, (sign) => sign.normalize('NFKC'));
      return ALIASES[/^-?([a-z]+):/i.exec(written)?.[1]?.toLowerCase() ?? ''] === undefined ? filter : written;
    });
    return SPACES.reduce((written, [spaced, joined]) => written.replaceAll(spaced, joined), halfWidth);
  });
  const isSearch = ONLY_FILTERS.test(parts.join('"'));
  return parts.map((part, index) => (isSearch && index % 2 === 0 ? part.replaceAll(/:\s+/g, ':') : part)).join('"');
}

/** Tokens in the order of the text. An open quote extends to the end. */
export function tokenise(text: string): Token[] {
  const tokens: Token[] = [];
  for (const match of usualForm(text).matchAll(
    /(?:(-?)([A-Za-z]+|\p{L}[\p{L}\d_.]*(?=:")):)?(?:"((?:[^"]|"")*)"?|(\S+))/gu,
  )) {
    const [all, minus, name, quoted, plain = ''] = match;
    const bare = /^(-?)([a-z]+):$/i.exec(plain);
    const key = (name ?? bare?.[2])?.toLowerCase() ?? null;
    const negated = (minus ?? bare?.[1]) === '-' ? ({ isNegated: true } as const) : {};
    if (name === undefined && key !== null && ALIASES[key] !== undefined) {
      tokens.push({ key, value: '', ...negated });
    } else if (name !== undefined && key !== null && (ALIASES[key] !== undefined || quoted !== undefined)) {
      const value = quoted?.replaceAll('""', '"') ?? plain;
      tokens.push({ key, value, ...negated, ...(quoted !== undefined && { isQuoted: true }) });
    } else {
      // IDs like `block:4:0` and addresses such as `localhost:7051` are plain words.
      const value = quoted?.replaceAll('""', '"') ?? all;
      if (value !== '') {
        tokens.push({ key: null, value });
      }
    }
  }
  return tokens;
}

/** What looks like the key of a filter but is none, with its colon. */
export const unknownKeys = (text: string): string[] =>
  [...text.matchAll(/(?:^|\s)-?([A-Za-z]+):\S/g)].flatMap(([, key = '']) =>
    ALIASES[key.toLowerCase()] === undefined ? [`${key}:`] : [],
  );

/** Whether the text names an organisation, perhaps by the beginning of its MSP ID. */
export const namesOrganization = (text: string): boolean =>
  tokenise(text).some(({ key }) =>
    FILTERS.some(({ name, field }) => name === ALIASES[key ?? ''] && field.value.type === 'organization'),
  );

/** The values of a token, of which any may match. */
export function valuesOf({ value, isQuoted }: Token): string[] {
  return isQuoted === true ? [value] : value.split(',').filter((one) => one !== '');
}

/** The values of a filter in the search text, under any of its names. */
export function tokenValues(text: string, key: string): string[] {
  const name = ALIASES[key];
  return tokenise(text)
    .filter((token) => token.key !== null && token.isNegated !== true && ALIASES[token.key] === name)
    .flatMap(valuesOf);
}

/** The last value of a filter in the search text, under any of its names. */
export function tokenValue(text: string, key: string): string | undefined {
  return tokenValues(text, key).at(-1);
}

/** The text with the filter set, or removed if there is no value. The rest of the text is unchanged. */
export function withToken(text: string, key: string, value: string | readonly string[] | null | undefined): string {
  const name = ALIASES[key];
  const kept = tokenise(text).filter(
    (token) => token.key === null || token.isNegated === true || ALIASES[token.key] !== name,
  );
  const values = [value ?? []].flat().filter((one) => one !== '');
  const written = values.some(needsQuotes)
    ? values.map((one) => `${key}:${quote(one)}`)
    : values.length === 0
      ? []
      : [`${key}:${values.join(',')}`];
  return [...kept.map(writeToken), ...written].join(' ');
}

export function writeToken({ key, value, isNegated, isQuoted }: Token): string {
  const written = isQuoted === true || /[\s"]/.test(value) || value === '' ? `"${value.replaceAll('"', '""')}"` : value;
  return key === null ? written : `${isNegated === true ? '-' : ''}${key}:${written}`;
}

const needsQuotes = (value: string) => /[\s",]/.test(value);
const quote = (value: string) => (needsQuotes(value) ? `"${value.replaceAll('"', '""')}"` : value);
