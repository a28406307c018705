import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { ConsensusFields } from '#node/tracing/tracer.ts';
import { FtlFields } from '#trace/record/record.ts';
import { encodeSignatureMessage } from '../core/digests.ts';
import { NO_NODE } from '../core/messages.ts';
import type { BftEvent, ComplaintReason, Request } from '../core/nodeTypes.ts';
import { encodeViewMetadata } from '../core/wire.ts';
import { BftRecords } from './bftRecords.ts';

const BLOCK = BlockView.fromBytes(
  readFileSync(new URL('../../../../../test/vectors/fabric-incidents-bft/blocks/trade_10.block', import.meta.url)),
);
const NONE = new Uint8Array();
/** As in a channel that was migrated: the sequence differs from the block's number. */
const SLOT = { view: 0, seq: 4 };
const REQUEST: Request = { id: 'ab'.repeat(32), bytes: NONE, isolated: false, verificationSequence: 0 };
const DIGESTS = ['0a'.repeat(32), '0b'.repeat(32)] as const;

let written: ConsensusFields[];
let problems: string[];
let records: BftRecords;

function start(node: number, decisionsPerLeader = 0): void {
  records = new BftRecords(
    {
      bftRecord: (_channel, fields) => {
        FtlFields.parse({ version: 1, ...fields });
        written.push(fields);
      },
      nodeEvent: ({ event, other }, stage) => void problems.push([event, other?.seat, stage].filter(Boolean).join(' ')),
      leaderConsensus: () => {},
    },
    'c',
    node,
    BLOCK.number,
  );
  const members = [1, 2, 3, 4].map((id) => ({ id, endpoint: `orderer${id}:7050` }));
  records.configure(members, { decisionsPerLeader, requestForwardTimeout: 2000 });
  records.event({ type: 'leaderChanged', ...SLOT, leader: 1, previous: NO_NODE, cause: 'start' });
  members.forEach(({ id }) => records.heard(id, 'commit'));
  [written, problems] = [[], []];
}

beforeEach(() => {
  vi.useFakeTimers();
  [written, problems] = [[], []];
});
afterEach(() => {
  records.close();
  vi.useRealTimers();
});

const proposal = {
  header: NONE,
  payload: NONE,
  metadata: encodeViewMetadata({
    viewId: 0,
    latestSequence: SLOT.seq,
    decisionsInView: 0,
    blackList: [],
    prevCommitSignatureDigest: NONE,
  }),
  verificationSequence: 0,
};
const proposed = (leader: number, view = 0): BftEvent => ({
  type: 'proposed',
  ...SLOT,
  view,
  leader,
  digest: DIGESTS[0],
  proposal,
  requestIds: [REQUEST.id],
  receivedAt: 0,
});
const decided = (leader: number): BftEvent => ({
  type: 'decided',
  ...SLOT,
  leader,
  signers: [],
  decision: { proposal, signatures: [] },
});
const complained = (reason: ComplaintReason, more: object = {}): BftEvent => ({
  type: 'complained',
  ...SLOT,
  leader: 1,
  reason,
  request: null,
  leaderActive: false,
  decisionsSince: 0,
  overtaken: false,
  waitedMs: 5000,
  silentMs: 2000,
  ...more,
});

function agree(leader: number): void {
  records.event(proposed(leader));
  vi.advanceTimersByTime(3);
  records.event({ type: 'prepared', ...SLOT, digest: DIGESTS[0], voters: [] });
  vi.advanceTimersByTime(5);
  records.event(decided(leader));
  vi.advanceTimersByTime(7);
  records.written(BLOCK, 6000);
}

test('writes one record for a block at a follower, with proposer, view, signers and phases', () => {
  start(2);
  agree(1);
  expect(written).toMatchObject([
    {
      stage: 'written',
      block: { number: 10 },
      consensus: { node: 2, leader: 1, view: 0 },
      durations_us: { prepare: 3000, commit: 5000, write: 7000 },
    },
  ]);
  const signers = BLOCK.signatures.map(({ consenterId }) => consenterId!).toSorted((a, b) => a - b);
  expect(written[0]!.signers?.map(({ consenter }) => consenter)).toEqual(signers);
  expect(written[0]!.txs).toBeUndefined();
});

test('lists the transactions at the proposer only when the block is written', () => {
  start(1);
  agree(1);
  expect(written.map(({ stage, block, txs }) => [stage, block?.number, txs?.length])).toEqual([
    ['created', 10, undefined],
    ['written', 10, BLOCK.envelopes.length],
  ]);
});

test('records neither proposer nor phases for a block that was pulled', () => {
  start(2);
  records.event(proposed(1));
  records.written(BLOCK, 6000);
  expect(written.map(({ consensus, durations_us }) => [consensus, durations_us])).toEqual([
    [{ node: 2, view: 0 }, undefined],
  ]);
});

test('credits the former leader with a proposal that a view change carried over', () => {
  start(2);
  records.event(proposed(1));
  records.event(proposed(2, 1));
  records.event(decided(NO_NODE));
  records.written(BLOCK, 6000);
  expect(written.map(({ stage, consensus }) => [stage, consensus])).toEqual([
    ['written', { node: 2, leader: 1, view: 0 }],
  ]);
});

test('records the complaint about a silent leader and the view change, and has no leader in between', () => {
  start(3);
  records.event(complained('heartbeatTimeout'));
  records.event({ type: 'viewChangeBegun', nextView: 1, leader: 1, nextLeader: 2, complainers: [4, 2, 3] });
  vi.advanceTimersByTime(40);
  records.event({ type: 'leaderChanged', ...SLOT, view: 1, leader: 2, previous: 1, cause: 'viewChange' });
  records.event({ type: 'viewChangeEnded', ...SLOT, view: 1, leader: 2, inFlight: false, bySync: false });
  expect(written).toEqual([
    { point: 'leader.complaint', stage: 'heartbeat', duration_us: 2e6, consensus: { node: 3, leader: 1, view: 0 } },
    {
      point: 'leader.consensus',
      stage: 'view_change',
      duration_us: 40_000,
      consensus: { node: 3, leader: 2, view: 1, complainers: [2, 3, 4] },
    },
  ]);
  expect(problems).toEqual(['no_leader began', 'no_leader ended']);
});

test('records a leader rotation only when a complaint follows it', () => {
  start(4, 3);
  for (const leader of [2, 3]) {
    records.event({ type: 'leaderChanged', ...SLOT, leader, previous: leader - 1, cause: 'rotation' });
  }
  expect(written).toEqual([]);
  records.event(complained('heartbeatTimeout', { leader: 3 }));
  expect(written.map(({ stage, consensus }) => [stage, consensus?.leader, consensus?.rotation])).toEqual([
    ['rotation', 3, 3],
    ['heartbeat', 3, 3],
  ]);
});

/** The consenters in the returned set answer every probe. */
function answering(...ids: readonly number[]): Set<number> {
  const running = new Set(ids);
  records.watchConsenters((id) => running.has(id) && queueMicrotask(() => records.heard(id, 'stateTransferResponse')));
  return running;
}

test('reports a consenter of an idle channel as unreachable 5 seconds after an unanswered probe', async () => {
  start(2);
  const running = answering(1, 3, 4);
  await vi.advanceTimersByTimeAsync(120_000);
  running.delete(4);
  await vi.advanceTimersByTimeAsync(7000);
  expect(problems).toEqual([]);
  await vi.advanceTimersByTimeAsync(1000);
  expect(problems).toEqual(['consenter_unreachable c/4 began']);
  running.add(4);
  await vi.advanceTimersByTimeAsync(1000);
  expect(problems.slice(1)).toEqual(['consenter_unreachable c/4 ended']);
});

test('does not probe a consenter whose votes arrive, and measures its silence from its last vote', async () => {
  start(2);
  const asked: number[] = [];
  records.watchConsenters((id) => asked.push(id));
  for (let second = 0; second < 6; second++) {
    await vi.advanceTimersByTimeAsync(1000);
    [1, 3].forEach((id) => records.heard(id, 'commit'));
  }
  expect(new Set(asked)).toEqual(new Set([4]));
  expect(problems).toEqual(['consenter_unreachable c/4 began']);
});

test('does not treat a state response as the return of a leader whose heartbeats have stopped', () => {
  start(2);
  records.event(complained('heartbeatTimeout'));
  records.heard(1, 'stateTransferResponse');
  expect(problems).toEqual(['no_leader began']);
  records.heard(1, 'heartBeat');
  expect(problems).toEqual(['no_leader began', 'no_leader ended']);
});

test.for([
  ['orders later requests', true, { leaderActive: true, decisionsSince: 2, overtaken: true }],
  ['sends only heartbeats', true, { leaderActive: true }],
  ['has a backlog', false, { leaderActive: true, decisionsSince: 2 }],
  ['is silent', false, { leaderActive: false }],
] as const)('reports an overdue request as misbehaviour of a leader that %s: %s', ([, isReported, leader]) => {
  start(2);
  records.event({ type: 'requestForwarded', view: 0, leader: 1, request: REQUEST });
  records.event(complained('requestTimeout', { request: REQUEST, ...leader }));
  const stages = written.filter(({ tx_id }) => tx_id === REQUEST.id).map(({ stage }) => stage);
  expect(stages).toEqual(['overdue', 'complained']);
  const report = { kind: 'request_not_ordered', suspect: 1, number: 10, tx_id: REQUEST.id, waited_us: 5e6 };
  expect(written.flatMap(({ misbehaviour }) => misbehaviour ?? [])).toMatchObject(isReported ? [report] : []);
});

const signed = (byte: number) => ({
  signer: 4,
  value: Uint8Array.of(byte),
  msg: encodeSignatureMessage({
    ordererBlockMetadata: Uint8Array.of(1),
    identifierHeader: Uint8Array.of(2),
    blockHeader: Uint8Array.of(byte),
  }),
});

test('limits the records that a lying consenter can cause, and still records the proof against it', () => {
  start(2);
  for (let seq = 0; seq < 3100; seq++) {
    const slot = { view: 0, seq, leader: 1, signature: { signer: 4, msg: Uint8Array.of(0xff), value: NONE } };
    records.event({ type: 'digestMismatch', ...slot, from: 4, expected: DIGESTS[0], received: 'no digest' });
    records.event(complained('invalidProposal'));
    records.event({ type: 'requestForwarded', view: 0, leader: 1, request: { ...REQUEST, id: `${seq}` } });
  }
  expect(Object.entries(Object.groupBy(written, ({ point }) => point)).map(([key, all]) => [key, all.length])).toEqual([
    ['consensus.misbehaviour', 20],
    ['leader.complaint', 20],
    ['order.forward', 3000],
  ]);
  records.event({ type: 'conflictingCommits', ...SLOT, signer: 4, signatures: [signed(3), signed(4)] });
  expect(written.at(-1)?.misbehaviour?.commits).toEqual([
    { message: 'AQID', signature: 'Aw==' },
    { message: 'AQIE', signature: 'BA==' },
  ]);
});

test('reports no consenter as unreachable while it is stopped by its own fault', async () => {
  start(2);
  answering(1, 3);
  records.stopped('ENOSPC');
  await vi.advanceTimersByTimeAsync(7000);
  expect(problems).toEqual(['disk_full began']);
  records.resumed();
  await vi.advanceTimersByTimeAsync(7000);
  expect(problems.slice(1)).toEqual(['disk_full ended', 'consenter_unreachable c/4 began']);
});
