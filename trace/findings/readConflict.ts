import type { Reason } from '../assemble/outcome/reason.ts';
import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import { HIDDEN_VALUE } from '../texts/hiddenValue.ts';
import { joined, LIST_COMMA } from '../texts/phrases.ts';
import { templateRules } from '../texts/templateRules.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';
import { distinct, quoted } from './wording.ts';

const TEXTS = defineTexts('readConflict', {
  keysRead: ['Keys read: {keys}{more}.', '读取的键：{keys}{more}。'],
  andMore: [' and more', ' 等'],
  fetchThatBlock: ['To see its ID, fetch that block from a peer.', '要查看其 ID，请从节点获取该区块。'],
  fetchTheBlock: ['To see its ID, fetch the block from a peer.', '要查看其 ID，请从节点获取该区块。'],
});

/** These texts tell of another transaction's write, so each needs a rule in `limited`. */
const WRITES = defineTexts('readConflict', {
  peerReported: ['A peer reported: “{reason}”.', '一个节点报告：“{reason}”。'],
  writer: ['Transaction {txId} wrote {key} in block {number}.', '交易 {txId} 在区块 {number} 中写入了 {key}。'],
  hiddenWriter: ['That transaction wrote {key} in block {number}.', '该交易在区块 {number} 中写入了 {key}。'],
  writerAt: [
    'The transaction at position {index} in block {number} wrote {key}.',
    '区块 {number} 中位置 {index} 的交易写入了 {key}。',
  ],
  writerInSameBlock: [
    'An earlier transaction in block {number} wrote {key}.',
    '区块 {number} 中较早的一笔交易写入了 {key}。',
  ],
});

const MAX_KEYS = 3;

/** The transaction that changed the keys, the keys that this transaction read, and the reason that a peer reported. */
export function conflictDetails(half: TraceWithoutFindings): {
  readonly sentences: readonly Text[];
  readonly records: string[];
} {
  const { reasons, readWriteSets, validationRecords } = half;
  // Leave out the chaincode's definition, which every transaction reads and which does not explain the conflict.
  const own = readWriteSets.filter(({ namespace }) => namespace !== '_lifecycle');
  const keys = distinct(own.flatMap(({ reads }) => reads.map(({ key }) => key)));
  const reason = firstReason(reasons);
  return {
    sentences: [...winnerOf(half), ...(keys.length === 0 ? [] : [readKeys(keys)]), ...peerReported(reason)],
    records: distinct(validationRecords),
  };
}

const readKeys = (keys: readonly string[]): Text =>
  TEXTS.keysRead({
    keys: joined(
      keys.slice(0, MAX_KEYS).map((key) => ({ key })),
      LIST_COMMA,
    ),
    more: keys.length > MAX_KEYS ? TEXTS.andMore() : '',
  });

/** Always picks the same reason, whatever the order of the records. */
export const firstReason = (reasons: readonly Reason[]): Reason | undefined =>
  reasons.toSorted((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : a.record < b.record ? -1 : 1))[0];

export const peerReported = (reason: Reason | undefined): Text[] =>
  reason === undefined ? [] : [WRITES.peerReported({ reason: quoted(reason.text, reason.peer) })];

/** What a viewer may learn of a conflicting write. Without an ID, the writer is unknown. */
export interface WriteAccess {
  readonly seesWriter: (txId: string) => boolean;
  readonly seesKey: (txId?: string) => boolean;
}

const withKeyOf = <Values>(values: Values, access: WriteAccess, txId?: string): Values =>
  access.seesKey(txId) ? values : { ...values, key: HIDDEN_VALUE };

const limited = templateRules<typeof WRITES, WriteAccess>(WRITES, {
  // A peer's report may name any key.
  peerReported: (values, access) => (access.seesKey() ? WRITES.peerReported(values) : ''),
  writer(values, access) {
    const txId = values.txId as string;
    const { key, number } = withKeyOf(values, access, txId);
    return access.seesWriter(txId) ? WRITES.writer({ txId, key, number }) : WRITES.hiddenWriter({ key, number });
  },
  hiddenWriter: (values, access) => WRITES.hiddenWriter(withKeyOf(values, access)),
  writerAt: (values, access) => WRITES.writerAt(withKeyOf(values, access)),
  writerInSameBlock: (values, access) => WRITES.writerInSameBlock(withKeyOf(values, access)),
});

/** A value of a finding's text, without the parts of a conflicting write that the viewer may not see. */
export const writeSeenWith = (access: WriteAccess, value: TextValue): TextValue => limited(value, access) ?? value;

const firstConflict = ({ conflicts }: TraceWithoutFindings) =>
  conflicts.toSorted((a, b) => (a.record < b.record ? -1 : 1))[0];

/** The conflicting writes. The one that a peer reported comes first, and the finding names it. */
export function conflictingWritesOf(half: TraceWithoutFindings): TraceWithoutFindings['writers'][number][] {
  const conflict = firstConflict(half);
  const reported = half.writers.find(({ key, namespace }) => key === conflict?.key && namespace === conflict.namespace);
  return reported === undefined ? [...half.writers] : [reported, ...half.writers.filter((one) => one !== reported)];
}

/** The conflicting transaction, by its ID if a collected block contains it, otherwise by its position. */
function winnerOf(half: TraceWithoutFindings): Text[] {
  const [conflict, [writer]] = [firstConflict(half), conflictingWritesOf(half)];
  if (writer !== undefined) {
    const { txId, key, block: number } = writer;
    return [
      WRITES.writer({
        txId,
        key: { key },
        number,
      }),
    ];
  }
  if (conflict?.key === undefined) {
    return [];
  }
  const { key, committed } = conflict;
  if (committed !== undefined) {
    const [number = '', index = ''] = committed.split(':');
    return [WRITES.writerAt({ number, index, key: { key } }), TEXTS.fetchThatBlock()];
  }
  return conflict.same_block === true
    ? [
        WRITES.writerInSameBlock({
          number: `${half.block?.number}`,
          key: { key },
        }),
        TEXTS.fetchTheBlock(),
      ]
    : [];
}
