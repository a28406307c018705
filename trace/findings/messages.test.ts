import { expect, test } from 'vitest';
import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import type { BlockSummary } from '../block.ts';
import type { Edge } from '../trace.ts';
import type { FindingCode } from './codes.ts';
import { chineseMessage } from '#test/kit/trace/chineseMessage.ts';
import { findingsWith, gap, healthy } from '#test/kit/trace/traceWithoutFindings.ts';

const [A, B, C] = ['Org1MSP/a.example', 'Org1MSP/b.example', 'Org2MSP/c.example'] as const;
const [O1, O2, O3] = ['OrdererMSP/o1.example', 'OrdererMSP/o2.example', 'OrdererMSP/o3.example'] as const;
const time = (seconds: number) => `2026-11-21T00:20:${String(seconds).padStart(2, '0')}.000000Z`;

const edge = (point: Edge['point'], to: string, more: Partial<Edge> = {}): Edge => ({
  seq: 1,
  point,
  from: null,
  to,
  at: time(10),
  respondedAt: null,
  durationUs: null,
  status: null,
  block: null,
  source: 'record',
  records: [`${point} ${to}`],
  ...more,
});
const endorsed = (to: string) => edge('endorse', to, { status: 200 });
const sent = (to: string, more: Partial<Edge> = {}) => edge('broadcast', to, more);

/** A transaction that is in no block and whose outcome is unknown. */
const open = (...edges: Edge[]): Partial<TraceWithoutFindings> => ({
  state: 'unknown',
  code: null,
  block: null,
  commits: [],
  startedAt: time(10),
  edges,
});
const lost = (...edges: Edge[]): Partial<TraceWithoutFindings> => ({ ...open(...edges), isAbsenceProved: true });

const invalid = (code: string, more: Partial<TraceWithoutFindings> = {}): Partial<TraceWithoutFindings> => ({
  state: 'invalid',
  code,
  readWriteSets: [],
  ...more,
});
const reason = (text: string, peer: string | null = A) => ({ peer, text, record: text });

const committed = (peer: string, seconds: number) => ({
  peer,
  at: time(seconds),
  code: 'VALID',
  delayUs: 0,
  records: [peer],
});
const later = (number: number, more: Partial<BlockSummary> = {}): BlockSummary => ({
  channel: 'mychannel',
  number,
  hash: null,
  previousHash: null,
  dataHash: null,
  hashes: [],
  txCount: null,
  txs: [],
  commits: [],
  firstSeenAt: null,
  ...more,
});
const told = (peer: string, at: string) => ({ peer, at, commitHash: null });

const codeBy = (code: string, id: string | null, isSilent?: true) => ({
  code,
  peer: id === null ? null : ({ id, kind: 'peer', msp: null } as const),
  record: `${code} ${id}`,
  ...(isSilent && { isSilent }),
});
const hashBy = (hash: string, peer: string | null) =>
  ({ kind: 'hash', hash, peer, record: `${hash} ${peer}` }) as const;
const UNREACHABLE = 'connection error: desc = "transport: error while dialing"';
const NEVER = 'no collected block contains it.';
const WOULD = 'To see its outcome, fetch the blocks after 00:20:10.000 from a peer.';
const ONLY: Partial<TraceWithoutFindings> = {
  state: 'unknown',
  code: null,
  block: null,
  duplicates: [{ block: 9, code: 'DUPLICATE_TXID' }],
};

test.for<[FindingCode, Partial<TraceWithoutFindings>, message: string, inChinese?: string]>([
  // Endorsing.
  ['endorsement_failed', open(edge('endorse', A, { status: 500 })), 'a.example rejected the proposal with status 500.'],
  ['endorsement_failed', open(edge('endorse', A, { error: 'away' })), 'a.example rejected the proposal: “away”.'],
  [
    'endorsement_failed',
    { ...open(edge('endorse', A, { status: 500, error: 'access denied' })), claimedCreator: B },
    'a.example rejected the proposal with status 500: “access denied”. The transaction names b.example as its creator, but the signature or the certificate is invalid.',
    'a.example 拒绝了提案，状态 500：“access denied”。交易声明其创建者为 b.example，但签名或证书无效。',
  ],
  [
    'endorsements_differ',
    open(endorsed(A), edge('endorse', B, { status: 500 }), endorsed(C), edge('endorse', A, { status: 500 })),
    'Endorsers returned different results: a.example and c.example returned status 200; b.example returned status 500.',
  ],
  [
    'endorsements_differ',
    {
      differences: [
        { type: 'missing read', endorsers: [A, B], record: '1' },
        { type: 'missing write', namespace: 'prices', collection: 'bids', endorsers: [A, B], record: '2' },
        { type: 'write value mismatch', key: 'k', initial: '1', endorsers: [A, B], record: '3' },
        { type: 'write value mismatch', key: 'left out', endorsers: [A, B], record: '4' },
      ],
    },
    'Endorsers returned different results: missing read between a.example and b.example; missing write between a.example and b.example in prices/bids; a.example wrote “1” and b.example wrote no value for key k.',
  ],
  [
    'endorsements_differ',
    {
      differences: [{ type: 'write value mismatch', key: 'k', initial: '1', invoked: '2', endorsers: [], record: '1' }],
    },
    'Endorsers returned different results: the first endorser wrote “1” and the other wrote “2” for key k.',
  ],
  [
    'no_response',
    { ...open(edge('endorse', A, { at: null })), unanswered: [{ edge: 1, step: 'endorse' }] },
    'a.example was asked to endorse, but no response was recorded.',
  ],
  // Ordering.
  [
    'never_ordered',
    lost(endorsed(A), edge('endorse', B, { status: 500 }), edge('endorse', C, { status: 200, error: 'no' }), sent(O1)),
    `a.example endorsed it, and it was sent to o1.example, but ${NEVER}`,
  ],
  [
    'never_ordered',
    lost(endorsed(A), sent(O1, { status: null, error: 'connect ECONNREFUSED 127.0.0.1:7050' })),
    `a.example endorsed it, but it did not reach o1.example, and ${NEVER}`,
  ],
  [
    'never_ordered',
    lost(endorsed(A)),
    `a.example endorsed it, but no record shows that it was sent to the ordering service, and ${NEVER}`,
  ],
  [
    'rejected_by_orderer',
    open(sent(O1, { status: 400 }), sent(O2, { status: 418 }), sent(O3)),
    'o1.example rejected it with status 400 (bad request); o2.example rejected it with status 418. It was also sent to o3.example.',
  ],
  [
    'rejected_by_orderer',
    open(sent(O1, { status: 503 })),
    'o1.example rejected it with status 503 (service unavailable).',
  ],
  // What a client may do next.
  [
    'outcome_unknown',
    open(sent(O1, { status: 503 })),
    `o1.example rejected it. The client or gateway may have sent it to another orderer afterwards. ${WOULD}`,
  ],
  [
    'outcome_unknown',
    open(sent(O1, { status: 503 }), sent(O2, { error: UNREACHABLE })),
    `o1.example and o2.example did not accept it. The client or gateway may have sent it to another orderer afterwards. ${WOULD}`,
  ],
  [
    'outcome_unknown',
    open(sent(O1, { error: 'EOF' }), sent(O2, { error: UNREACHABLE })),
    `It was sent to o1.example, but no collected block contains it. The orderer’s response was lost: “EOF”. ${WOULD}`,
  ],
  ['outcome_unknown', open(sent(O1)), `It was sent to o1.example, but no collected block contains it. ${WOULD}`],
  [
    'outcome_unknown',
    open(edge('endorse', A, { status: 500, error: 'duplicate transaction found' })),
    `a.example already had the transaction on the ledger when the proposal arrived again. ${WOULD}`,
  ],
  ['outcome_unknown', open(endorsed(A)), `a.example endorsed it, but no collected block contains it. ${WOULD}`],
  [
    'outcome_unknown',
    open(edge('endorse', A, { status: 400 })),
    `a.example rejected the proposal. Other peers, whose logs were not collected, may have endorsed it. ${WOULD}`,
  ],
  [
    'outcome_unknown',
    open(edge('endorse', A)),
    `a.example ran it, but the log does not contain the response. It may have been a query, the peer may have rejected it, or the client may have submitted it. ${WOULD}`,
  ],
  [
    'outcome_unknown',
    lost(edge('endorse', A)),
    'a.example ran it, but the log does not contain the response. It may have been a query, or the peer may have rejected it. No block contains it. To see the response, collect the endorser’s log at level debug.',
  ],
  [
    'outcome_unknown',
    { ...open(edge('gateway', A)), startedAt: null },
    'No collected block contains it. To see its outcome, fetch the blocks from a peer.',
  ],
  [
    'outcome_unknown',
    {
      ...open(endorsed(A)),
      // The endorser had block 5 before the transaction, and block 6 is known.
      laterBlocks: [
        later(5, { commits: [told(A, time(9))] }),
        later(6, { txs: [{ id: 'other', type: null, code: null }] }),
        later(7, { commits: [told(A, time(11)), told(B, time(12)), told(C, time(13))] }),
      ],
    },
    'a.example endorsed it, but no collected block contains it. To see its outcome, fetch block 7 and later blocks from a peer. c.example committed block 7 2 s after a.example.',
    'a.example 已为该交易背书，但已收集的区块均不包含它。要查看其结果，请从节点获取区块 7 及其后的区块。c.example 比 a.example 晚 2 s 提交区块 7。',
  ],
  [
    'outcome_unknown',
    {
      ...open(endorsed(A)),
      laterBlocks: [later(7, { commits: [told(A, time(11)), told(B, '2026-11-21T00:20:12.999000Z')] })],
    },
    'a.example endorsed it, but no collected block contains it. To see its outcome, fetch block 7 and later blocks from a peer.',
  ],
  [
    'outcome_unknown',
    {
      ...open(endorsed(A), edge('gateway', B)),
      // One peer committed block 5 only as it ran the transaction. The other had it earlier, but did not run the transaction.
      laterBlocks: [later(5, { commits: [told(A, time(10)), told(B, time(9))] })],
    },
    'a.example endorsed it, but no collected block contains it. To see its outcome, fetch block 5 and later blocks from a peer.',
  ],
  [
    'outcome_unknown',
    {
      ...open({ ...endorsed(A), rawAt: time(30) }),
      laterBlocks: [later(5, { commits: [told(A, time(20))] }), later(6)],
    },
    'a.example endorsed it, but no collected block contains it. To see its outcome, fetch block 6 and later blocks from a peer.',
  ],
  [
    'outcome_unknown',
    lost(sent(O1)),
    'It was sent to o1.example, but no collected block contains it. The orderers’ logs may show why.',
  ],
  [
    'outcome_unknown',
    lost(edge('endorse', A, { status: 500, error: 'duplicate transaction found' })),
    'a.example already had the transaction on the ledger when the proposal arrived again. To see its outcome, fetch the earlier blocks from a peer.',
  ],
  [
    'outcome_unknown',
    { state: 'unknown', code: null },
    'It is in block 4, but its validation code was not collected. Fetch the block from a peer. An orderer’s copy contains no validation codes.',
  ],
  // Validation.
  [
    'mvcc_conflict',
    invalid('MVCC_READ_CONFLICT'),
    'It is invalid in block 4 because another transaction changed data that it had read.',
  ],
  [
    'mvcc_conflict',
    invalid('MVCC_READ_CONFLICT', {
      conflicts: [{ namespace: 'basic', key: 'k', record: '1' }],
      writers: [
        { namespace: 'other', key: 'k', txId: 'f001', block: 2, index: 0 },
        { namespace: 'basic', key: 'k', txId: 'f002', block: 3, index: 0 },
      ],
    }),
    'It is invalid in block 4 because another transaction changed data that it had read. Transaction f002 wrote k in block 3.',
  ],
  [
    'mvcc_conflict',
    invalid('MVCC_READ_CONFLICT', { conflicts: [{ namespace: 'basic', key: 'k', record: '1' }] }),
    'It is invalid in block 4 because another transaction changed data that it had read.',
  ],
  [
    // Among several reports, the one with the lowest record ID is used, so that the order of arrival does not matter.
    'mvcc_conflict',
    invalid('MVCC_READ_CONFLICT', {
      conflicts: ['3', '1', '2'].map((record) => ({ namespace: 'basic', key: `k${record}`, record, same_block: true })),
    }),
    'It is invalid in block 4 because another transaction changed data that it had read. An earlier transaction in block 4 wrote k1. To see its ID, fetch the block from a peer.',
  ],
  [
    'phantom_read',
    invalid('PHANTOM_READ_CONFLICT', { reasons: [reason('changed.')] }),
    'It is invalid in block 4 because another transaction changed the result of its range query. A peer reported: “changed.”.',
  ],
  ['invalid_transaction', invalid('BAD_PAYLOAD'), 'It is invalid in block 4 with validation code BAD_PAYLOAD.'],
  [
    'invalid_transaction',
    invalid('BAD_PAYLOAD', { reasons: [reason('z', null), reason('nil', null), reason('other', null)] }),
    'It is invalid in block 4 with validation code BAD_PAYLOAD. Reason: “nil”.',
  ],
  [
    'policy_failed',
    invalid('ENDORSEMENT_POLICY_FAILURE', { endorsers: [], policy: { ...healthy.policy, expression: null } }),
    'The endorsement policy was not satisfied in block 4. Its endorsers are unknown.',
  ],
  [
    'policy_failed',
    invalid('ENDORSEMENT_POLICY_FAILURE', { endorsers: [], reasons: [reason('not met (endorsed by Org1MSP)')] }),
    'The endorsement policy was not satisfied in block 4. Policy: MAJORITY Endorsement. A peer reported: “not met (endorsed by Org1MSP)”.',
  ],
  [
    'policy_failed',
    invalid('ENDORSEMENT_POLICY_FAILURE', {
      endorsers: [],
      policy: { ...healthy.policy, expression: null, plugin: 'coins2' },
    }),
    'It was refused in block 4. Its chaincode has the validation plugin coins2. Its endorsers are unknown.',
  ],
  [
    'duplicate_txid',
    {
      duplicates: [
        { block: 4, code: 'DUPLICATE_TXID' },
        { block: 9, code: 'DUPLICATE_TXID' },
      ],
    },
    'It was ordered 3 times: first in block 4, then in the same block, block 9. Only the first copy counts.',
    '该交易被排序了 3 次：首先在区块 4 中，然后在同一区块、区块 9 中。只有第一份有效。',
  ],
  [
    'duplicate_txid',
    ONLY,
    'The peers marked it as a duplicate in block 9. Only the first copy counts. The first copy was not collected. To see its outcome, fetch the blocks before block 9 from a peer.',
  ],
  // Commits.
  [
    'not_committed_by',
    { missing: [A], commits: [] },
    'Block 4 is missing on a.example. No commit of it has been recorded yet.',
  ],
  [
    'not_committed_by',
    { missing: [A, B], commits: [committed(C, 11)] },
    'Block 4 is missing on a.example and b.example. c.example committed it at 00:20:11.000.',
  ],
  [
    'not_committed_by',
    { missing: [A], commits: [committed(B, 11), committed(C, 12)] },
    'Block 4 is missing on a.example. 2 other peers committed it, the first at 00:20:11.000.',
  ],
  [
    'codes_diverge',
    {
      codeWitnesses: [
        codeBy('BAD_PAYLOAD', A),
        codeBy('BAD_PAYLOAD', null),
        codeBy('VALID', B),
        codeBy('VALID', C, true),
      ],
    },
    'Conflicting validation codes in block 4: BAD_PAYLOAD on a.example and in the collected block; VALID on b.example; not marked invalid on c.example.',
    '区块 4 中的验证码相互冲突：BAD_PAYLOAD（a.example，已收集的区块）；VALID（b.example）；c.example 未将其标记为无效。',
  ],
  [
    'codes_diverge',
    { codeWitnesses: [codeBy('VALID', A), codeBy('BAD_PAYLOAD', null)] },
    'Conflicting validation codes in block 4: BAD_PAYLOAD in the collected block; VALID on a.example.',
  ],
  [
    'block_hash_diverges',
    { hashWitnesses: [hashBy('b'.repeat(64), null), hashBy('a'.repeat(64), A), hashBy('a'.repeat(64), null)] },
    'Block 4 has conflicting block hashes: aaaaaaaaaaaaaaaa… (a.example) and bbbbbbbbbbbbbbbb… (collected block).',
  ],
  [
    'private_data_missing',
    {
      privateDataMissing: [
        { peer: A, collections: ['x/1', 'x/2'], record: '1' },
        { peer: B, collections: ['x/1', 'x/2'], record: '2' },
        { peer: C, collections: ['x/1'], record: '3' },
      ],
    },
    'a.example and b.example committed the block without the private data of x/1, x/2; c.example committed the block without the private data of x/1.',
  ],
  // Records and clocks.
  [
    'records_missing',
    { streamBreaks: [gap(7, { since: time(5), until: time(5), told: false }), gap(8, { to: 9 })] },
    'Record 7 of peer0.org1.example.com, written at 00:20:05.000, is missing; the node did not report that it dropped it. 2 records (numbers 8 to 9) of peer0.org1.example.com, written between 00:20:42.900 and 00:20:42.950, are missing; the node reported that it dropped them. The trace may be incomplete.',
    'peer0.org1.example.com 的记录 7 缺失，写入时间为 00:20:05.000；该节点未报告自己丢弃过这些记录。peer0.org1.example.com 的记录 8 至 9（共 2 条）缺失，写入时间为 00:20:42.900 至 00:20:42.950；该节点报告自己丢弃了这些记录。追踪可能不完整。',
  ],
  [
    'records_altered',
    { streamBreaks: [gap(7, { kind: 'altered', to: 8 })] },
    'Records 7 to 8 of peer0.org1.example.com (00:20:42.950) failed verification: the hash chain is broken.',
  ],
  [
    'records_unchecked',
    {
      uncheckedRecords: [
        { node: B, reason: 'rewritten', record: '1' },
        { node: A, reason: 'rewritten', record: '2' },
        { node: C, reason: 'disabled', record: '3' },
      ],
    },
    'Records of a.example and b.example were not checked for changes: a log shipper rewrote their lines, so their hashes cannot be verified. Records of c.example were not checked for changes: the check was turned off when they were read.',
  ],
  [
    'ambiguous_tx_id',
    { isAmbiguous: true },
    'Log lines that show only be8ab01d… may belong to this transaction or to another one with the same prefix, so FTL left them out.',
  ],
  [
    'ambiguous_tx_id',
    { isAmbiguous: true, ambiguousRecords: ['1'] },
    'One log line that shows only be8ab01d… may belong to this transaction or to another one with the same prefix, so FTL left it out.',
  ],
  [
    'time_zone_unknown',
    {
      zones: {
        offsets: new Map(),
        unknown: new Map([
          [B, 'IST'],
          [A, 'CST'],
          [C, 'CST'],
        ]),
        isMixed: true,
      },
    },
    'a.example, b.example and c.example print times in CST and IST, which can mean several time zones. The times are shown as printed. To resolve the offset, import another node’s log or the transaction’s block.',
  ],
  [
    'time_zone_unknown',
    { zones: { offsets: new Map(), unknown: new Map([[A, 'CST']]), isMixed: true } },
    'a.example prints times in CST, which can mean several time zones. The times are shown as printed. To resolve the offset, import another node’s log or the transaction’s block.',
  ],
  [
    // An offset that the time zone explains is not skew. Clocks with equal offsets are sorted by ID.
    'clock_skew',
    {
      clockOffsets: { [B]: 20_000, [C]: 20_000, [A]: 3_600_020_000 },
      zones: { offsets: new Map([[A, 3_600_000_000]]), unknown: new Map(), isMixed: false },
    },
    'Clock skew: a.example is at least 20 ms slow, b.example is at least 20 ms slow, c.example is at least 20 ms slow. The times shown are corrected.',
  ],
  [
    'slow_stage',
    {
      stages: { ...healthy.stages, endorse: { startedAt: time(10), endedAt: time(13), durationUs: 3_000_000 } },
      edges: [
        edge('endorse', A, { respondedAt: time(10), durationUs: 5000 }),
        edge('endorse', B, { at: time(13), respondedAt: time(13), durationUs: 4000 }),
      ],
    },
    'Endorsement took 3 s (threshold: 1 s). b.example did not receive the proposal until 3 s after the previous endorser had responded. a.example took 5 ms; b.example took 4 ms.',
  ],
])('words the message of %s from the evidence (%#)', ([code, changes, message, inChinese]) => {
  const found = findingsWith(changes).find((finding) => finding.code === code);
  expect(found?.message).toBe(message);
  const chinese = chineseMessage(found!, ['k', 'Endorsement']);
  expect(chinese).toBe(inChinese ?? chinese);
});

test('reports nothing while a transaction is in progress, and no missing block before it settles', () => {
  const changes = {
    missing: [A],
    stages: { ...healthy.stages, order: { ...healthy.stages.order, durationUs: 6_000_000 } },
  };
  const found = (more: Partial<TraceWithoutFindings>) => findingsWith({ ...changes, ...more }).map(({ code }) => code);
  expect(found({})).toEqual(['not_committed_by', 'slow_stage']);
  expect(found({ settlesAt: time(20) })).toEqual(['slow_stage']);
  expect(found({ state: 'in_progress' })).toEqual([]);
});

const severity = (...edges: Edge[]) =>
  findingsWith(open(...edges)).find(({ code }) => code === 'endorsement_failed')?.severity;

test('endorsement_failed is an error unless every rejection is for a duplicate transaction', () => {
  const again = edge('endorse', A, { status: 500, error: 'duplicate transaction found' });
  expect(severity(again)).toBe('warning');
  expect(severity(again, edge('endorse', B, { status: 500, error: 'no such asset' }))).toBe('error');
});
