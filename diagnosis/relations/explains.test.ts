import { expect, test } from 'vitest';
import { callOf, harmWith, stub, timelineOf, times } from '#test/kit/trace/exampleHarm.ts';
import { exampleOutage, observationOf as fault } from '#test/kit/trace/exampleObservation.ts';
import { O1, P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import type { Harm } from '../harm/harm.ts';
import { readMessage } from '../signals/readMessage.ts';
import { beganWith, type Dependence, explains, isRefutedBy } from './explains.ts';
import type { Observation } from '../observations/observation.ts';

const timeline = timelineOf([callOf(600_000)]);
const harmIn = (place: Partial<Harm['place']>, fields?: Partial<Harm>) =>
  fault('transactions_slow', [], { type: 'harm', harm: harmWith([], place, fields), nodes: place.nodes ?? [] });
const BEHIND = fault('peer_behind', [P01]);
const DATABASE = fault('state_database_unavailable', [P01]);
const FLAPPING = fault('leader_flapping', [O1], { element: { part: 'supervisor' } });
const ENDORSING = harmIn({ stage: 'endorse', nodes: [P01.id], chaincode: 'basic' });
const chaincode = (name: string) => fault('chaincode_unavailable', [P01], { element: { chaincode: name } });
const absent = ({ msp }: typeof P01) => fault('organization_absent', [], { element: { organization: msp } });

test.for<[string, Observation, Observation, Dependence]>([
  ['a peer’s commits on its state database', DATABASE, BEHIND, 'needs'],
  ['a state database on the commits', BEHIND, DATABASE, null],
  ['commits on another channel’s fault', { ...DATABASE, channel: 'other' }, BEHIND, null],
  ['commits on a fault of all channels', { ...DATABASE, channel: null }, BEHIND, 'needs'],
  ['commits on a peer with private data', fault('node_down', [P02]), BEHIND, 'may_need'],
  ['commits on the far end of a link', fault('node_cut_off', [O1], { affectedNodes: [P01.id] }), BEHIND, 'needs'],
  ['commits on the channel’s configuration', fault('misconfiguration'), BEHIND, 'may_need'],
  ['commits on the peer’s settings', fault('misconfiguration', [P01]), BEHIND, 'needs'],
  ['commits on a storm of conflicts', fault('conflict_storm'), BEHIND, null],
  ['endorsement on its chaincode', chaincode('basic'), ENDORSING, 'needs'],
  ['endorsement on a chaincode that it may call', chaincode('prices'), ENDORSING, 'may_need'],
  ['endorsement on the quorum', fault('quorum_lost'), ENDORSING, null],
  ['endorsement at no single peer on a peer', fault('node_down', [P02]), harmIn({ stage: 'endorse' }), 'may_need'],
  ['endorsement at no single peer on an orderer', fault('node_down', [O1]), harmIn({ stage: 'endorse' }), null],
  ['submission on the quorum', fault('quorum_lost'), harmIn({ stage: 'order' }), 'needs'],
  ['a leader on a peer', fault('node_down', [P02]), fault('no_leader'), null],
  ['a leader on a state database', DATABASE, fault('no_leader'), null],
  ['a quorum on a peer', fault('node_down', [P02]), fault('leader_flapping'), null],
  ['an orderer’s blocks on a peer', fault('node_down', [P02]), fault('peer_behind', [O1]), null],
  ['validation on a peer', DATABASE, harmIn({ stage: 'commit' }, { effect: 'invalid' }), null],
  [
    'scattered conflicts on a peer',
    DATABASE,
    harmIn({ stage: 'commit' }, { effect: 'invalid', outcome: 'MVCC_READ_CONFLICT' }),
    'may_need',
  ],
  ['a refused timestamp on a link', fault('node_cut_off', [P01]), { ...ENDORSING, kind: 'clock_skew' }, null],
  ['an organisation on its peer', DATABASE, absent(P01), 'may_need'],
  ['an organisation on another’s peer', DATABASE, absent(P02), null],
  [
    'commits on a link that has failed without harm',
    fault('node_cut_off', [P01], { severity: 'warning' }),
    BEHIND,
    'may_need',
  ],
  ['differing results on a dead peer', fault('node_down', [P01]), fault('endorsements_differ', [P01]), null],
  ['a proved error on a dead peer', fault('node_down', [P01]), fault('repeated_error', [P01]), null],
  ['a proved error on a diverged ledger', fault('ledgers_diverge', [P01]), fault('repeated_error', [P01]), 'needs'],
  ['a pause on flapping leaders', FLAPPING, fault('node_frozen', [O1]), 'needs'],
  ['a crash on flapping leaders', FLAPPING, fault('node_down', [O1]), null],
  [
    'a chaincode on a database that failed after its recovery',
    { ...DATABASE, from: 20_000 },
    { ...chaincode('basic'), to: 10_000 },
    null,
  ],
  ['a slow peer on the load', fault('overload'), fault('node_slow', [P01]), 'needs'],
  ['a dead peer on the load', fault('overload'), fault('node_down', [P01]), null],
  ['a proved cut on a setting that may be unrelated', fault('misconfiguration'), fault('node_cut_off', [P01]), null],
  ['a harm on a fault that ended 30 s earlier', { ...DATABASE, to: 30_000 }, ENDORSING, 'needs'],
  ['a harm on a fault that ended 31 s earlier', { ...DATABASE, to: 29_000 }, ENDORSING, null],
  ['a lag on a fault that ended while the peer backs off', { ...DATABASE, to: 1000 }, BEHIND, 'needs'],
])('judges the dependence of %s', ([, root, symptom, dependence]) => {
  expect(explains(timeline, root, symptom)).toBe(dependence);
});

test.for<[Dependence, number[]]>([
  ['needs', [-30, -11, -10, 30, 31, 80]],
  ['may_need', [-10, 30]],
  [null, []],
])('limits when a symptom may begin if its dependence is %s', ([dependence, seconds]) => {
  const mayBegin = (second: number) => beganWith(DATABASE, { from: second * 1000, to: null }, dependence);
  expect([-31, -30, -11, -10, 30, 31, 80, 81].filter(mayBegin)).toEqual(seconds);
});

/** Twelve rejected calls, of which the first `count` have this error. */
function rejected(count: number, message: string): Harm {
  const transactions = times(12, (at) =>
    callOf(at, undefined, { errors: at < count ? [stub(readMessage(message))] : [] }),
  );
  return harmWith([], { stage: 'endorse' }, { effect: 'rejected', transactions });
}
const fitting = (count: number): Observation => ({ ...DATABASE, fit: ({ at }) => (at < count ? 'by_cause' : null) });

test.for<[string, Harm, Observation, boolean]>([
  ['most calls give another reason', rejected(12, 'plugin missing'), fitting(2), true],
  ['a quarter of the calls give its reason', rejected(12, 'plugin missing'), fitting(3), false],
  ['only a third of the calls give any reason', rejected(4, 'plugin missing'), DATABASE, false],
  ['the calls only timed out', rejected(12, 'context deadline exceeded'), DATABASE, false],
  ['it claims no cause', rejected(12, 'plugin missing'), BEHIND, false],
  [
    'it was brief, and the calls went on failing',
    rejected(0, ''),
    { ...DATABASE, to: -20_000, ifHarmless: 'drop' },
    true,
  ],
  [
    'it was brief, and the calls failed just after it',
    rejected(0, ''),
    { ...DATABASE, to: -19_989, ifHarmless: 'drop' },
    false,
  ],
])('decides whether a harm refutes a fault if %s', ([, harm, root, isRefuted]) => {
  expect(isRefutedBy(harm, root)).toBe(isRefuted);
});

const outage = (fields: object = {}) => exampleOutage(P01.id, fields, { starts: [1], signals: [] });

test.for<[string, Observation, Observation, Dependence]>([
  [
    'a lost quorum 10 s after a harm',
    fault('quorum_lost', [], { from: 11_000 }),
    { ...harmIn({ stage: 'order' }), to: 1000 },
    'needs',
  ],
  [
    'a later lost quorum',
    fault('quorum_lost', [], { from: 11_001 }),
    { ...harmIn({ stage: 'order' }), to: 1000 },
    null,
  ],
  ['a database that is noticed late', { ...DATABASE, from: 11_001 }, { ...BEHIND, to: 1000 }, 'needs'],
  ['an outage and the node’s lag', outage(), BEHIND, 'needs'],
  ['a brief restart and the node’s lag', outage({ ifHarmless: 'drop' }), BEHIND, null],
  ['two outages of one node', outage(), outage({ kind: 'peer_behind' }), null],
  [
    'a chaincode that fails 5 s after an outage',
    outage(),
    { ...chaincode('basic'), from: 65_000, to: 70_000 },
    'needs',
  ],
  ['a chaincode that fails later', outage(), { ...chaincode('basic'), from: 65_001, to: 70_000 }, null],
  ['a limit and a dead peer', fault('limit_reached', [P01]), fault('node_down', [P01]), null],
])('judges the dependence for %s', ([, root, symptom, dependence]) => {
  expect(explains(timeline, root, symptom)).toBe(dependence);
});

test('a function that is slow everywhere is not the harm of a peer that is slow for all functions', () => {
  const slowPeer = fault('transactions_slow', [P01], { type: 'harm', fact: stub({ harm: harmWith([]) }) });
  const isRefuted = (name: string | null) => isRefutedBy(harmWith([], {}, { function: name }), slowPeer);
  expect(['Scan', null].map(isRefuted)).toEqual([true, false]);
});
