import { defineTexts } from '#trace/texts/templates.ts';
import type { Check } from '../../hypotheses/check.ts';
import type { Hypothesis } from '../../hypotheses/hypothesis.ts';
import { seenAt } from '../../signals/seen.ts';
import { durationValue, overlaps, runsBy, SECOND } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { ReadTransaction } from '../../signals/readTransaction.ts';

const TEXTS = defineTexts('incident.storm', {
  title: ['Conflicts on the key {key} of {chaincode}', '链码 {chaincode} 的键 {key} 上发生大量冲突'],
  titleWithoutKey: ['Conflicts in {chaincode}', '链码 {chaincode} 中发生大量冲突'],
  cause: [
    'For {time}, transactions read the key {key}, which another transaction changed before they were committed (MVCC_READ_CONFLICT).',
    '{time} 内有多笔交易读取了键 {key}，而该键在它们提交之前已被另一笔交易修改（MVCC_READ_CONFLICT）。',
  ],
  causeWithoutKey: [
    'For {time}, transactions read a key that another transaction changed before they were committed (MVCC_READ_CONFLICT). Collect their blocks to see the key.',
    '{time} 内有多笔交易读取的键在它们提交之前已被另一笔交易修改（MVCC_READ_CONFLICT）。请收集其区块以查看是哪个键。',
  ],
  remedy: [
    'A key can change only once in a block. Send updates of the same key in sequence, or split its value across several keys. Retry the invalid transactions as new ones.',
    '一个键在一个区块中只能修改一次。请依次发送对同一个键的更新，或将其拆分为多个键。请将无效的交易作为新交易重试。',
  ],
  first: ['The first conflict, in block {block}', '第一次冲突，位于区块 {block}'],
  last: ['The last conflict, in block {block}', '最后一次冲突，位于区块 {block}'],
  someChaincode: ['a chaincode', '某个链码'],
});

/** A storm has this many conflicts within `CALM_MS`, and ends after that long without one. */
const MIN_CONFLICTS = 10;
const CALM_MS = 10 * SECOND;

export const conflictStorm: Check = ({ timeline, transactions }) => {
  const all = transactions.filter(({ summary }) => summary.code === 'MVCC_READ_CONFLICT').flatMap(conflictsOf);
  const storms = runsBy(all, ['subject'], (a, b) => b.at - a.at > CALM_MS)
    .filter((run) => run.some(({ at }, index) => (run[index + MIN_CONFLICTS - 1]?.at ?? Infinity) - at <= CALM_MS))
    .map((run) => Object.assign({ run, from: run[0]!.at, to: run.at(-1)!.at }, run[0]))
    .toSorted((a, b) => b.run.length - a.run.length || (a.subject < b.subject ? -1 : 1));
  // Conflicts of transactions that change several keys count as one storm, on the most frequent key.
  const taken = new Set<ReadTransaction>();
  return storms.flatMap((one) => {
    const conflicts = one.run.map(({ call }) => call).filter((conflict) => !taken.has(conflict));
    const isRest = one.key === null && storms.some((other) => other.key !== null && overlaps(one, other));
    if (conflicts.length < MIN_CONFLICTS || isRest) {
      return [];
    }
    conflicts.forEach((conflict) => taken.add(conflict));
    return storm(timeline, one.subject, conflicts);
  });
};

function conflictsOf(call: ReadTransaction) {
  const { at, summary, conflictKeys } = call;
  return (conflictKeys.length > 0 ? conflictKeys : [{ namespace: summary.chaincode ?? '', key: null }])
    .filter(({ namespace }) => namespace !== '_lifecycle')
    .map(({ namespace, key }) => ({ at, key, call, subject: JSON.stringify([summary.channel, namespace, key]) }));
}

const seen = ({ at, summary }: ReadTransaction, write: typeof TEXTS.first) =>
  seenAt(at, null, write({ block: summary.block?.number ?? '?' }));

function storm(timeline: Timeline, subject: string, conflicts: readonly ReadTransaction[]): Hypothesis {
  const [channel, namespace, name] = JSON.parse(subject) as [string, string, string | null];
  const [first, last] = [conflicts[0]!, conflicts.at(-1)!];
  const chaincode = namespace === '' ? TEXTS.someChaincode() : namespace;
  // The texts give no number, because a limited account counts only the transactions that it sees.
  const values = { chaincode, time: durationValue(Math.max(SECOND, last.at - first.at)) };
  const own = new Set(conflicts);
  const end = last.at + (last.summary.durationUs ?? 0) / 1000;
  return {
    kind: 'conflict_storm',
    area: 'chaincode',
    severity: 'warning',
    channel: channel === '' ? null : channel,
    nodes: [],
    subject,
    from: first.at,
    to: timeline.at - end > CALM_MS ? end : null,
    title: name === null ? TEXTS.titleWithoutKey(values) : TEXTS.title({ ...values, key: { key: name } }),
    cause: name === null ? TEXTS.causeWithoutKey(values) : TEXTS.cause({ ...values, key: { key: name } }),
    remedy: TEXTS.remedy(),
    evidence: [seen(first, TEXTS.first), seen(last, TEXTS.last)],
    fit: (transaction) => (own.has(transaction) ? 'by_cause' : null),
  };
}
