import { expect, test } from 'vitest';
import { render } from '#trace/texts/render.ts';
import { readMessage } from '../signals/readMessage.ts';
import type { Report } from '../signals/reports.ts';
import { newMessages } from './newMessages.ts';
import type { Scene } from '../harm/scene.ts';
import type { Signals } from '../observations/signals.ts';

const ODD = 'the index 17 is odd';
const line = (second: number, message = ODD, more: Partial<Report> = {}) => ({
  ...readMessage(message),
  at: second * 1000,
  node: 'a',
  kind: 'unrecognised',
  channel: null,
  other: null,
  record: `${second}`,
  ...more,
});
const call = (second: number, message: string) => ({
  at: second * 1000,
  isSampled: true,
  summary: { channel: 'c', creator: null, participants: [], state: 'rejected', block: null, findings: [] },
  submittedAfter: null,
  mismatches: [],
  errors: [{ ...line(second, message), by: 'a', called: null }],
});

/** The incident is at node `a` on channel `c`, from second 1000 to 1100. */
function ask(
  reports: readonly object[],
  {
    start = 0,
    sibling = [] as readonly object[],
    calls = [] as readonly object[],
    others = [] as readonly object[],
  } = {},
) {
  const starts = [{ at: start * 1000 }];
  const timeline = {
    reports,
    nodes: [{ starts: sibling }],
    names: { kindOf: () => 'peer' },
    channels: [],
    node: () => ({ starts, life: starts }),
    evidence: { network: { factsAt: () => [] } },
  };
  const scene = {
    from: 1_000_000,
    to: 1_100_000,
    channel: 'c',
    place: { nodes: ['a'] },
    involved: new Set(['a']),
    transactions: calls,
  };
  return newMessages({ timeline, transactions: [...calls, ...others] } as unknown as Signals)(
    scene as unknown as Scene,
  );
}
const scores = (...given: Parameters<typeof ask>) => ask(...given).map(({ score }) => Math.round(score * 100));
const steady = Array.from({ length: 10 }, (_, n) => line(400 + 60 * n));

test.for([
  ['a new unknown message at the place', [line(1000)], [51]],
  ['a reason', [line(1000, 'no space left on device')], [84]],
  ['a pure wrapper', [line(1000, 'failed, see attached details for more info')], []],
  ['a signal', [line(1000, ODD, { kind: 'stopped' })], []],
  ['a later fault elsewhere', [line(1061, ODD, { node: 'b' })], []],
  ['an ambiguous effect', [line(1000, 'no Raft leader')], [42]],
  ['a wrapper', [line(1000, 'context deadline exceeded')], [33]],
  ['a routine message', [line(1000, 'MVCC_READ_CONFLICT')], []],
  ['a chaincode’s error that harmed no call', [line(1000, 'chaincode response 500, no')], []],
  ['a message elsewhere', [line(1000, ODD, { node: 'b' })], [30]],
  ['a message about the place', [line(1000, ODD, { node: 'b', other: 'a' })], [51]],
  ['a message that a sibling logs too', [line(1000), line(1001, ODD, { node: 'b' })], [47]],
  ['another channel', [line(1000, ODD, { channel: 'd' })], []],
  ['probes and recoveries', [line(1000, ODD, { source: 'probe' }), line(1001, ODD, { isEnd: true })], []],
  ['a message just before', [line(995)], [51]],
  ['a message that stopped earlier', [line(994)], [33]],
  ['a message that stopped earlier elsewhere', [line(994, ODD, { node: 'b' })], []],
  ['a message within half a minute', [line(1030)], [51]],
  ['a late message', [line(1031)], [33]],
  ['messages outside the incident', [line(970), line(1102)], []],
  ['a steady message', [...steady, line(1000)], []],
  ['a slight rise', [...steady, line(1000, ODD, { count: 13 })], []],
  ['a surge', [...steady, line(1000, ODD, { count: 14 })], [55]],
  ['a message after a smaller burst', [line(500), line(1000), line(1001)], [52]],
  ['a message that was just as frequent before', [line(500), line(501), line(1000), line(1001)], []],
  ['a message that goes on', [line(969), line(971), line(1000)], []],
  ['two wordings of one reason', [line(1000, 'x: it broke'), line(1001, 'y: it broke')], [51]],
] as const)('scores %s', ([, reports, expected]) => {
  expect(scores(reports)).toEqual(expected);
});

test('discounts the messages of a start, unless the node exits with them', () => {
  expect(scores([line(1000)], { start: 991 })).toEqual([33]);
  expect(scores([line(1000)], { start: 990 })).toEqual([51]);
  expect(scores([line(1000, ODD, { kind: 'panic' })], { start: 991 })).toEqual([84]);
});

test('ranks the error of the harmed calls highest, even if it is routine', () => {
  const calls = [1000, 1001].map((second) => call(second, 'MVCC_READ_CONFLICT'));
  expect([scores([], { calls }), scores([], { calls: calls.slice(1) })]).toEqual([[90], [84]]);
});

test('gives the line, its count and its past, and explains it only in the suspicion', () => {
  const full = 'no space left on device';
  const [answer] = ask([line(500, full), line(1000, full), line(1000, full), line(1012, full, { count: 16 })]);
  expect(render(answer!.text).en).toMatch(/^a logged at least 15 .* counted 1 there in the preceding 10 min\.$/);
  expect(answer!.series![0]!.points.join(' ')).toBe('500000,1 1000000,1 1010000,14');
  expect(render(answer!.suspicion!.name!).en).toBe('The disk is full');
  expect(render(answer!.suspicion!.reasons[0]!).en).toMatch(/^A write failed/);
});

test('quotes an ambiguous error before what it can mean', () => {
  const message = 'timeout expired while executing transaction';
  const [answer] = ask([], { calls: [call(1000, message), call(1001, message)] });
  expect(render(answer!.suspicion!.reasons[0]!).en).toContain(`a reported “${message}”, which can mean: The chaincode`);
});

test('suspects nothing from a wrapper, and says nothing about a past that was not logged', () => {
  expect(ask([line(1000, 'context deadline exceeded')])[0]!.suspicion).toBeUndefined();
  expect(render(ask([line(1000)], { start: 941 })[0]!.text).en).toBe(`a logged “${ODD}”.`);
});

test('treats a warning of a start as new, unless an earlier start logged it too', () => {
  const starts = { start: 985, sibling: [{ at: 0 }] };
  expect([scores([line(986)], starts), scores([line(1, ODD, { node: 'b' }), line(986)], starts)]).toEqual([[51], [33]]);
});

test('quotes an unknown error of the place as a suspicion, and suspects no consequence elsewhere', () => {
  const { name, reasons } = ask([line(1000)])[0]!.suspicion!;
  expect([name, render(reasons[0]!).en]).toEqual([null, `a reported: “${ODD}”.`]);
  const others = [ODD, 'no Raft leader'].map((message) => line(1000, message, { node: 'b' }));
  expect(ask(others).map(({ suspicion }) => suspicion)).toEqual([undefined, undefined]);
});

test.for<[string, string, number, number, boolean]>([
  ['a reason while the harm ends too', 'no space left on device', 4, 1030, true],
  ['a reason that the harm outlasts', 'no space left on device', 4, 1031, false],
  ['five lines that the harm outlasts', 'no space left on device', 5, 1031, true],
  ['a failed check without its reason', 'remote error: tls: bad certificate', 4, 1001, false],
])('decides whether it suspects, from another node, %s', ([, message, count, lastCall, isSuspect]) => {
  const lines = Array.from({ length: count }, (_, n) => line(1000 - n, message, { node: 'b' })).toReversed();
  const answers = ask(lines, { calls: [{ ...call(lastCall, ODD), errors: [] }] });
  expect(answers.map(({ suspicion }) => suspicion !== undefined)).toEqual([isSuspect]);
});

test.for([
  'CommitStatus returned Canceled after 30001 ms: context canceled',
  'the odd step was cancelled',
  'Could not connect to Endpoint: b:7051, Metadata: : Could not acquire policy manager for channel c',
])('suspects nothing because of “%s”', (message) => {
  expect(ask([line(1000, message)]).filter(({ suspicion }) => suspicion)).toEqual([]);
});

test('does not conclude from NOT_FOUND that an orderer lacks the channel', () => {
  const [answer] = ask([line(1000, 'ERRO [BFTHeaderReceiver] [c][o:7050] Got bad status NOT_FOUND')]);
  expect(render(answer!.text).en).toMatch(/NOT_FOUND”\. FTL counted none there in the preceding 10 min\.$/);
  expect(answer!.suspicion?.name ?? null).toBeNull();
});

const quotes = (mine: object, theirs: object) =>
  ask([], { calls: [mine], others: [theirs] }).map(({ text }) => /odd|access denied/.exec(render(text).en)?.[0]);

test('does not offer the error with which only other calls failed', () => {
  const [own, other] = [call(1000, ODD), call(1001, 'access denied: channel [c] creator org [Org2MSP]')];
  expect([quotes(own, other), quotes(other, own)]).toEqual([['odd'], ['access denied']]);
});
