import { expect, test } from 'vitest';
import { CHANNEL, O2, P01, P02, P11, TX_ID } from '#test/kit/trace/exampleNetwork.ts';
import { committed, delivered, forwarded, orderedRecords, P21, received } from '#test/kit/trace/gossipRecords.ts';
import type { FtlFields, StoredRecord } from '../record/record.ts';
import { assemble } from '#test/kit/trace/assemble.ts';

const changed = ({ id, record }: StoredRecord, fields: Partial<FtlFields>): StoredRecord => ({
  id,
  record: { ...record, ftl: { ...record.ftl, ...fields } },
});
const hash = { commit_hash: 'aa' };

/** The records of the second endorser's delivery are lost. */
const traceWith = (other: Partial<FtlFields>) =>
  assemble(
    [
      ...orderedRecords(),
      delivered(505, O2, P11),
      changed(committed(515, P11), { ...hash, role: 'committer' }),
      ...forwarded(516, P11, P01).map((one) => changed(one, { method: 'committer' })),
      received(517, P11, P01, 'committer'),
      ...[P01, P21].map((peer) => changed(committed(520, peer), { ...hash, role: 'endorser', sender: P11.full })),
      delivered(505, O2, P02),
      changed(committed(525, P02), { ...hash, ...other }),
    ],
    { channel: CHANNEL, txId: TX_ID },
  );

test('shows the roles and the path of a block from the committer to its endorsers, without a finding', () => {
  const { edges, commits, findings } = traceWith({});
  expect(commits.map(({ role }) => role)).toEqual(['committer', 'endorser', 'endorser', undefined]);
  expect(edges.filter(({ point }) => point === 'gossip')).toMatchObject([
    { from: P11.full.id, to: P01.full.id, method: 'committer', source: 'record' },
    { from: P11.full.id, to: P21.full.id, method: 'committer', source: 'derived' },
  ]);
  expect(findings).toEqual([]);
});

test('does not count endorsers as independent when a committer and another peer disagree', () => {
  const { findings } = traceWith({ commit_hash: 'bb', txs: [{ id: TX_ID, code: 'MVCC_READ_CONFLICT' }] });
  const note = expect.stringMatching(/Not validated independently on \S*peer0\.org1\S* and \S*peer2\.org1/);
  expect(Object.fromEntries(findings.map(({ code, message }) => [code, message]))).toMatchObject({
    codes_diverge: note,
    block_hash_diverges: note,
  });
});
