import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { KeyEntry, KeyGap } from './keyHistory.ts';

const TEXTS = defineTexts('valueCheck', {
  latest: [
    'The value matches the last known write of the key, by transaction {tx} in block {block}.',
    '该值与此键最后一次已知写入一致：区块 {block} 中的交易 {tx}。',
  ],
  earlier: [
    'The value matches an earlier version, which transaction {tx} wrote in block {block}. The key was written again later.',
    '该值与较早的版本一致：区块 {block} 中的交易 {tx} 写入了该版本。此后该键又被写入。',
  ],
  none: ['The value matches no version of the key.', '该值与此键的任何版本都不一致。'],
  unknown: [
    'The value matches no version that FTL can check, but FTL cannot check all versions.',
    '该值与 FTL 能核对的版本都不一致，但 FTL 无法核对全部版本。',
  ],
  gaps: ['The history of the key has gaps.', '该键的历史有缺口。'],
  unrecorded: [
    'An earlier release of FTL collected block {block}, and did not record the hashes of values. Run ftl import on the channel’s blocks again.',
    '区块 {block} 由 FTL 的早期版本收集，当时未记录值的哈希。请对该通道的区块重新运行 ftl import。',
  ],
  failed: [
    'Transaction {tx} in block {block} tried to write this value, but is invalid.',
    '区块 {block} 中的交易 {tx} 试图写入该值，但该交易无效。',
  ],
  unvalidated: [
    'Transaction {tx} in block {block} has this value, but its validation code is unknown.',
    '区块 {block} 中的交易 {tx} 含有该值，但其验证码未知。',
  ],
  without_newline: [
    'Without its trailing newline, the value would match the version of block {block}.',
    '去掉末尾的换行符后，该值将与区块 {block} 的版本一致。',
  ],
  with_newline: [
    'With a trailing newline, the value would match the version of block {block}.',
    '在末尾加上换行符后，该值将与区块 {block} 的版本一致。',
  ],
  without_bom: [
    'Without its byte order mark, the value would match the version of block {block}.',
    '去掉字节顺序标记（BOM）后，该值将与区块 {block} 的版本一致。',
  ],
  without_bom_and_newline: [
    'Without its byte order mark and its trailing newline, the value would match the version of block {block}.',
    '去掉字节顺序标记（BOM）和末尾的换行符后，该值将与区块 {block} 的版本一致。',
  ],
});

type Entry = Pick<KeyEntry, 'txId' | 'block' | 'index' | 'outcome' | 'action' | 'valueHash'>;
type Variant = 'without_newline' | 'with_newline' | 'without_bom' | 'without_bom_and_newline';

export interface ValueCheck {
  /** The SHA-256 of the given bytes. */
  readonly valueHash: string;
  /** `unknown`: no version matches, but some versions or their hashes are missing. */
  readonly result: 'latest' | 'earlier' | 'none' | 'unknown';
  /** The transactions that wrote the value or tried to, the latest first. */
  readonly matches: readonly Pick<Entry, 'txId' | 'block' | 'index' | 'outcome'>[];
  /** A change that editors and shells make, without which the value would match a version. */
  readonly wouldMatch: Variant | null;
  /** The result in words, and then its details. */
  readonly texts: readonly Text[];
}

/**
 * Compares a private value with the hashes in the whole history of its key, whose latest entry comes first.
 * @param sha256Hex a parameter, because Node and the browser have different implementations
 */
export function checkValue(
  value: Uint8Array,
  { items, gaps }: { readonly items: readonly Entry[]; readonly gaps: readonly Pick<KeyGap, 'kind'>[] },
  sha256Hex: (bytes: Uint8Array) => string,
): ValueCheck {
  const valueHash = sha256Hex(value);
  const matches = items
    .filter((entry) => entry.valueHash === valueHash)
    .map(({ txId, block, index, outcome }) => ({ txId, block, index, outcome }));
  const versions = items.filter(({ outcome, action }) => outcome === 'applied' && action === 'write');
  const version = versions.find((entry) => entry.valueHash === valueHash);
  if (version !== undefined) {
    const result = version === versions[0] ? 'latest' : 'earlier';
    return { valueHash, result, matches, wouldMatch: null, texts: [TEXTS[result](placeOf(version))] };
  }
  const unrecorded = versions.find((entry) => entry.valueHash === undefined);
  const doubts = [
    ...(unrecorded ? [TEXTS.unrecorded({ block: `${unrecorded.block}` })] : []),
    ...(gaps.some(({ kind }) => kind !== 'attempts') ? [TEXTS.gaps()] : []),
  ];
  const [near] = variantsOf(value).flatMap(([variant, bytes]) => {
    const hash = sha256Hex(bytes);
    const found = versions.find((entry) => entry.valueHash === hash);
    return found ? [{ variant, text: TEXTS[variant]({ block: `${found.block}` }) }] : [];
  });
  const attempt = matches
    .slice(0, 1)
    .map((one) => TEXTS[one.outcome === 'failed' ? 'failed' : 'unvalidated'](placeOf(one)));
  const result = doubts.length > 0 ? 'unknown' : 'none';
  const texts = [TEXTS[result](), ...(near ? [near.text] : []), ...attempt, ...doubts];
  return { valueHash, result, matches, wouldMatch: near?.variant ?? null, texts };
}

const placeOf = ({ txId, block }: Pick<Entry, 'txId' | 'block'>) => ({ tx: txId.slice(0, 8), block: `${block}` });

const [CR, LF] = [0x0d, 0x0a];
const BYTE_ORDER_MARK = [0xef, 0xbb, 0xbf];

/** The first variant that matches is reported, so the smaller changes come first. */
function variantsOf(value: Uint8Array): (readonly [Variant, Uint8Array])[] {
  const start = BYTE_ORDER_MARK.every((byte, n) => value[n] === byte) ? BYTE_ORDER_MARK.length : 0;
  const end = value.length - (value.at(-1) === LF ? (value.at(-2) === CR ? 2 : 1) : 0);
  const longer = new Uint8Array(value.length + 1).fill(LF, -1);
  longer.set(value);
  return [
    ['without_newline', value.subarray(0, end)],
    ['without_bom', value.subarray(start)],
    ['without_bom_and_newline', value.subarray(start, end)],
    ['with_newline', longer],
  ];
}
