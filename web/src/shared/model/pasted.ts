import { POSSIBLE_TX_ID } from '../../../../trace/possibleTxId.ts';
import { ALIASES, isCombinedSearch, tokenise } from './query.ts';

/** The possible meanings of a pasted or typed text. */
export interface Pasted {
  /** Complete transaction IDs. Alone, one may also be the hash of a block. */
  readonly txIds: readonly string[];
  /** The beginning and the end of an ID, as pages and logs shorten it. */
  readonly shortIds: readonly { readonly start: string; readonly end: string }[];
  /** The channel is null if the text does not name it. */
  readonly blocks: readonly { readonly channel: string | null; readonly number: number }[];
  /** Hash of a block in lower-case hex. */
  readonly blockHash: string | null;
  /** The whole text, if it can be the beginning of an ID or a hash. */
  readonly idStart: string | null;
  /** Names of validation codes in a longer text. */
  readonly codes: readonly string[];
}

const NOTHING: Pasted = { txIds: [], shortIds: [], blocks: [], blockHash: null, idStart: null, codes: [] };

/** Zero-width characters, which pages and documents put into long words so that they can be wrapped. */
const INVISIBLE = /[\u00ad\u200b-\u200d\u2060\ufeff]/g;
/** A text with this many words besides its filters is a log line with `name:value` in it. */
const LINE_WORDS = 4;
const QUOTES = /^[\s"'`“”‘’«»<([{]+|[\s"'`“”‘’«»>)\]}.,;:]+$/g;
const FULL_ID = /^(?:0x)?([0-9a-f]{64})$/i;
const SHORT_ID = /^(?:0x)?([0-9a-f]{4,63})(?:…|\.{2,3})([0-9a-f]{2,63})$/i;
/** The first characters of an ID, as logs write them: `[be8ab01d]`, `be8ab01d...`. Without brackets or dots, the text is a search. */
const ID_START = /^(?:0x)?([0-9a-f]{8,63})…?$/i;
/** `peer channel getinfo` prints hashes in Base64. */
const BASE64_HASH = /^(?![0-9a-f]+$)[A-Za-z0-9+/]{43}=?$/i;
/** `1234`, or with separators, such as `1,234`. Not the `1` of `1,2`. */
const NUMBER = String.raw`(\d{1,3}(?:[,.'’\s]\d{3})+|\d{1,15})(?![,.]?\d)`;
const BLOCK = new RegExp(String.raw`^(?:block|区块|第)?\s*(?:number|no\.?|#|号)?\s*${NUMBER}\s*(?:个?区块|号)?$`, 'i');
/** `mychannel 12`, `mychannel/12`, `mychannel block 12` */
const BLOCK_OF_CHANNEL = new RegExp(String.raw`^([a-z][a-z0-9.-]*)[\s/:#]+(?:block\s*)?#?${NUMBER}$`);

/** IDs in a log line or an error message. */
const ID_WITHIN = new RegExp(POSSIBLE_TX_ID, 'gi');
/** Peers and orderers write `[mychannel][be8ab01d]`. */
const SHORT_WITHIN = /\[[\w.-]+\]\[([0-9a-f]{8})\]|\btx_?id[\s:="']{1,4}([0-9a-f]{8,63})(?![0-9a-f])/gi;
/** `[mychannel] Committed block [12]`, `Writing block [12] (Raft index: 15) to ledger channel=mychannel`. */
const BLOCK_WITHIN = /\bblock(?:\s+(?:number|no\.))?\s*[[#=:]?\s*(\d{1,3}(?:,\d{3})+|\d{1,15})\b(?!,\d)/gi;
const CHANNEL_WITHIN = /\bchannel(?:\s*[=:]\s*|\s+)["'[]?([a-z][a-z0-9.-]*)|^.*?\[([a-z][a-z0-9.-]*)\]\s/i;
const CODE_WITHIN = /\b[A-Z]{2,}(?:_[A-Z]+)+\b/g;

/** Works out what a text refers to, as far as possible without data. A text with filters is only a search. */
export function readPasted(written: string): Pasted {
  // IDs, numbers and channel names have no full-width characters, but people type them that way.
  const text = written.normalize('NFKC').replaceAll(INVISIBLE, '');
  if (isCombinedSearch(text)) {
    return NOTHING;
  }
  const tokens = tokenise(text);
  const [token, ...others] = tokens;
  const named =
    token?.key?.startsWith('tx') === true && others.length === 0 ? FULL_ID.exec(token.value)?.[1] : undefined;
  if (named !== undefined) {
    return { ...NOTHING, txIds: [named.toLowerCase()] };
  }
  const words = tokens.filter(({ key }) => key === null || ALIASES[key] === undefined);
  const isSearch = tokens.some((one) => !words.includes(one) && one.value !== '') && words.length < LINE_WORDS;
  const bare = text.trim().replaceAll(QUOTES, '');
  if (isSearch || bare === '') {
    return NOTHING;
  }
  // Terminals and documents break long IDs into lines.
  const full = FULL_ID.exec(bare.replaceAll(/\s+/g, ''))?.[1]?.toLowerCase();
  if (full !== undefined) {
    return { ...NOTHING, txIds: [full], blockHash: full };
  }
  const short = SHORT_ID.exec(bare);
  if (short !== null) {
    const [, start = '', end = ''] = short;
    return { ...NOTHING, shortIds: [{ start: start.toLowerCase(), end: end.toLowerCase() }] };
  }
  if (BASE64_HASH.test(bare)) {
    const bytes = Array.from(atob(bare), (one) => one.charCodeAt(0).toString(16).padStart(2, '0'));
    return { ...NOTHING, blockHash: bytes.join('') };
  }
  const block = BLOCK.exec(bare)?.[1];
  if (block !== undefined) {
    return { ...NOTHING, blocks: [{ channel: null, number: numberOf(block) }] };
  }
  const [, channel, ofChannel] = BLOCK_OF_CHANNEL.exec(bare) ?? [];
  if (channel !== undefined && ofChannel !== undefined && channel !== 'block') {
    return { ...NOTHING, blocks: [{ channel, number: numberOf(ofChannel) }] };
  }
  const start = ID_START.exec(bare)?.[1]?.toLowerCase();
  if (start !== undefined) {
    // Without brackets or dots around it, the text is already a search.
    return start === written.trim().toLowerCase()
      ? { ...NOTHING, idStart: start }
      : { ...NOTHING, shortIds: [{ start, end: '' }] };
  }
  // A single word can name transactions, as in `txID=…` or `[mychannel][be8ab01d]`. Other single words are searches.
  return /\s/.test(bare) ? readLine(text) : { ...NOTHING, ...idsOf(text) };
}

function idsOf(line: string): Pick<Pasted, 'txIds' | 'shortIds'> {
  const txIds = distinct(line.toLowerCase().match(ID_WITHIN) ?? []);
  const starts = distinct([...line.matchAll(SHORT_WITHIN)].map(([, one, other]) => (one ?? other ?? '').toLowerCase()));
  return {
    txIds,
    shortIds: starts.filter((start) => !txIds.some((id) => id.startsWith(start))).map((start) => ({ start, end: '' })),
  };
}

function readLine(line: string): Pasted {
  const [, named, bracketed] = CHANNEL_WITHIN.exec(line) ?? [];
  const numbers = distinct([...line.matchAll(BLOCK_WITHIN)].map(([, number]) => number ?? ''));
  return {
    ...idsOf(line),
    blocks: numbers.map((number) => ({ channel: named ?? bracketed ?? null, number: numberOf(number) })),
    blockHash: null,
    idStart: null,
    codes: distinct(line.match(CODE_WITHIN) ?? []),
  };
}

/** Returns the shortened ID if the text consists of nothing else, so that no other search can be meant. */
export function onlyShortId(text: string, { txIds, shortIds }: Pasted): Pasted['shortIds'][number] | null {
  const [short, ...others] = shortIds;
  const isAlone = txIds.length === 0 && others.length === 0 && (short?.end !== '' || !/\s/.test(text.trim()));
  return isAlone ? (short ?? null) : null;
}

/** The search text for a shortened ID. */
export const shortIdText = ({ start, end }: Pasted['shortIds'][number]): string =>
  [start.length < 8 ? `tx:${start}` : start, end].join(' ').trim();

const numberOf = (written: string): number => Number(written.replaceAll(/\D/g, ''));
const distinct = <T>(values: readonly T[]): T[] => [...new Set(values)];
