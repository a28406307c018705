import { expect, test } from 'vitest';
import { answerOf, candidateOf, observationOf, signalsOf } from '#test/kit/trace/exampleObservation.ts';
import { logLine, reportOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { english } from '#trace/texts/render.ts';
import { causeOf } from '../causes/findCause.ts';
import { isoOf } from '../signals/time.ts';
import { unrefutedGuesses, withoutRefutedGuess, withoutRuledOut } from './possibleCauses.ts';

const NO_PEERS = 'failed to find any endorsing peers for org(s): B';
const REFUSED = 'dial tcp 10.0.0.1:7051: connect: connection refused';
const ALL = 'chaincode_unknown chaincode_missing other peers_unknown';

function causeFor(message: string, sketch: Sketch, fields: object = {}) {
  const network = { definitions: () => [], ...sketch.network };
  const signals = signalsOf(stubTimeline({ ...sketch, network }));
  const errors = [100_000, 130_000].map((at) => logLine(at, message, fields));
  return withoutRuledOut(signals, causeOf(message)!, errors, 'basic');
}

const defined = (name: string, at: number) => ({
  network: { definitions: () => [{ at: isoOf(at), value: { name } }] },
});
const LOST = { reports: [reportOf(95_000, 'A/p', 'peer_unreachable', { other: 'B/p' })] };
const NEVER = reportOf(95_000, 'A/p', 'peer_unreachable', { other: 'B/p' }, 'never_responded');

test.for<[string, Sketch, string]>([
  ['nothing is known', {}, ALL],
  ['the chaincode is defined', defined('basic', 0), 'chaincode_missing other peers_unknown'],
  ['another chaincode is defined', defined('other', 0), ALL],
  ['it was defined only later', defined('basic', 99_000), ALL],
  ['the gateway has lost the only peer of the organisation', LOST, 'other'],
  ['the organisation has another peer', { ...LOST, network: { nodes: [{ id: 'B/q' }] } }, ALL],
  ['the errors outlast the peer’s return', { ...LOST, contacts: { 'B/p': [110_000] } }, ALL],
  ['the peer has never responded', { reports: [NEVER] }, ALL],
])('lists the reasons for missing endorsers that remain if %s', ([, sketch, kinds]) => {
  const { alternatives } = causeFor(NO_PEERS, sketch);
  expect(alternatives.map(({ kind = 'other' }) => kind).join(' ')).toBe(kinds);
});

test('explains an error only by the remaining reason, and by the record that decides', () => {
  const { cause, remedy } = causeFor(NO_PEERS, LOST);
  expect(english(cause)).toMatch(
    /^A required peer is down or cut off\. The gateway could not reach \S*p at that time\.$/,
  );
  expect(english(remedy)).not.toContain('querycommitted');
});

test.for<[string, string, string, Sketch, object, boolean]>([
  [
    'its process ran throughout',
    'node_down',
    REFUSED,
    { starts: { q: [0] }, life: { q: [140_000] } },
    { other: 'q' },
    false,
  ],
  ['its log ends before', 'node_down', REFUSED, { starts: { q: [0] } }, { other: 'q' }, true],
  [
    'the error does not name it',
    'node_down',
    REFUSED,
    { starts: { 'A/p': [0] }, life: { 'A/p': [140_000] } },
    {},
    true,
  ],
  [
    'it has committed a block',
    'channel_not_joined',
    'channel c not found',
    { starts: { 'A/p': [0] }, blocks: [[5, { 'A/p': 5 }]] },
    {},
    false,
  ],
  [
    'it has started since',
    'channel_not_joined',
    'channel c not found',
    { starts: { 'A/p': [0, 9] }, blocks: [[5, { 'A/p': 5 }]] },
    {},
    true,
  ],
])('whether a reason that blames a node remains if %s', ([, kind, message, sketch, fields, remains]) => {
  expect(causeFor(message, sketch, fields).alternatives.some((one) => one.kind === kind)).toBe(remains);
});

test('a guess loses the suspects that kept running, and a clue loses only its guess', () => {
  const signals = signalsOf(stubTimeline({ starts: { p: [0] }, life: { p: [200_000] } }));
  const observed = observationOf('transactions_failing', [], { from: 100_000, to: 120_000 });
  const [one, both] = [['p'], ['p', 'q']].map((suspects) => candidateOf('node_down', { suspects }));
  expect(unrefutedGuesses(signals, observed, [one!, both!])).toMatchObject([{ suspects: ['q'] }]);
  const clue = answerOf('message', 1);
  expect(withoutRefutedGuess(signals, observed, { ...clue, suspicion: one! })).toEqual(clue);
});
