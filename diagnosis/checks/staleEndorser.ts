import { partOf } from '#trace/record/resultParts.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { commonValues } from '../basics/statistics.ts';
import { MIN_COMPARED } from '../harm/place.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Timeline } from '../signals/timeline.ts';
import { checkOf } from './candidate.ts';

const TEXTS = defineTexts('incident.staleEndorser', {
  title: ['{node} endorses on an outdated ledger', '{node} 基于过时的账本背书'],
  ended: ['{node} endorsed on an outdated ledger', '{node} 曾基于过时的账本背书'],
  reason: [
    'In nearly all failed calls, {node} read older versions of the keys than the other endorser.',
    '在几乎所有失败的调用中，{node} 读到的键版本都比另一个背书节点的旧。',
  ],
  test: [
    'Compare the height of {node} with that of the other peers (`peer channel getinfo`), and check its connection to the orderers.',
    '请比较 {node} 与其他节点的区块高度（`peer channel getinfo`），并检查它到排序节点的连接。',
  ],
});

/** A gateway logs the block from which each endorser read a key. A deleted or missing key has the block 0, which says nothing about age. */
function outdatedReaders({ names }: Timeline, { mismatches }: ReadTransaction): string[] {
  return mismatches.flatMap(({ initial, invoked, difference }) => {
    const [first, second] = [Number(difference.initial), Number(difference.invoked)];
    const isComparable = partOf(difference.type) === 'read' && first > 0 && second > 0 && first !== second;
    return isComparable ? names.of(first < second ? initial : invoked) : [];
  });
}

/** Any peer is a block behind now and then. If it is always the same peer, it most likely gets no blocks. */
export const staleEndorser = checkOf('harm', ({ fact: { harm }, to }, { timeline }) => {
  const calls = harm.transactions.filter(({ isSampled }) => isSampled);
  const [id] = calls.length < MIN_COMPARED ? [] : commonValues(calls, (call) => outdatedReaders(timeline, call));
  if (id === undefined) {
    return null;
  }
  const values = { node: { node: id } };
  const name = (to === null ? TEXTS.title : TEXTS.ended)(values);
  return { name, suspects: [id], reasons: [TEXTS.reason(values)], test: TEXTS.test(values) };
});
