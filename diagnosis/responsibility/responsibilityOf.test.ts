import { describe, expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { type ExampleNode, O1, ORDERERS, P01, P02, PEERS } from '#test/kit/trace/exampleNetwork.ts';
import { observationOf } from '#test/kit/trace/exampleObservation.ts';
import { FAULTS } from '#test/kit/trace/faults.ts';
import { type Effects, type FaultScenario, on, recordsOf } from '#test/kit/trace/faultScenario.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { english } from '#trace/texts/render.ts';
import { responsibilityText } from '../basics/responsibility.ts';
import { responsibilityOf } from './responsibilityOf.ts';

const VIEWS = {
  all: [...PEERS, ...ORDERERS],
  Org1: PEERS.filter(({ msp }) => msp === P01.msp),
  Org2: PEERS.filter(({ msp }) => msp === P02.msp),
  blocks: [],
} satisfies Record<string, readonly ExampleNode[]>;

/** The first incident that FTL derives from the blocks and from the logs of one view. */
async function seenBy(view: keyof typeof VIEWS, scenario: FaultScenario) {
  const names = new Set([undefined, ...VIEWS[view].map(({ name }) => name)]);
  const records = recordsOf(scenario).filter(({ record }) => names.has(record['service.node.name']));
  const [incident] = (await incidentsOf(records)).incidents;
  const { responsibility, title, remedy, place } = incident!;
  const texts = { title: english(title), remedy: english(remedy) };
  return { whose: english(responsibilityText(responsibility!)), ...texts, place };
}

const CALL_ORDERING = /^Call the operator of the ordering service, and send them this incident’s report\./;

test.each([
  ['a slow state database', 'all', 'our node (Org2MSP)', /^(?!Call)/],
  ['a slow link', 'all', 'most likely our connection (Org2MSP)', /^Check the latency/],
  ['delays without a cause', 'all', 'most likely our node (Org2MSP)', /^Read the logs/],
  ['a slow leader', 'all', 'most likely the ordering service', /^(?!Call)/],
  ['a slow leader', 'Org1', 'most likely the ordering service', CALL_ORDERING],
  ['clients that submit late', 'all', 'most likely our application (Org2MSP)', /^Read the logs of the clients/],
  ['a function with oversized transactions', 'Org1', 'most likely our application (Org1MSP)', /^(?!Call)/],
  ['failures without a cause', 'Org2', 'most likely our application (Org2MSP)', /^(?!Call)/],
  ['failures without a cause', 'Org1', 'most likely another member (Org2MSP)', /^Call Org2MSP, [^.]*report\.$/],
  ['an organisation that drops out', 'Org1', 'most likely another member (Org2MSP)', /^Call Org2MSP, [^.]*report\.$/],
  ['an organisation that drops out', 'blocks', 'cannot tell', /^Read the logs of the peers and clients of Org2MSP/],
] as const)('%s, with the logs of %s, is the problem of %s', async (fault, view, whose, remedy) => {
  expect(await seenBy(view, FAULTS[fault]!)).toMatchObject({ whose, remedy: expect.stringMatching(remedy) });
});

test.each<[string, FaultScenario['fault'], RegExp, string]>([
  ['falls behind without an error', ({ second }) => ({ deliver: on(P01, 92 - second) }), /behind/, 'cannot tell'],
  [
    'falls behind with slow simulations',
    ({ second }) => ({ deliver: on(P01, 92 - second), simulate: on(P01, 4) }),
    /behind/,
    'our node (Org1MSP)',
  ],
  ['falls behind with slow commits', () => ({ state: on(P01, 25) }), /behind|database/, 'our node (Org1MSP)'],
])('tells the node from its connection only by evidence if one of two peers %s', async (_, fault, title, whose) => {
  expect(await seenBy('Org1', { fault })).toMatchObject({
    title: expect.stringMatching(title),
    whose: expect.stringContaining(whose),
  });
});

test.each([
  [['A/p'], 'unknown'],
  [['A/p', 'A/q'], 'own_connection'],
])('blocks that are late without a cause on %j of two peers have the side %s', (nodes, side) => {
  const timeline = stubTimeline({ life: { 'A/p': [0], 'A/q': [0] } });
  const assumed = observationOf('transactions_slow', [], { nodes, channel: 'c', harm: stub({ step: 'deliver' }) });
  expect(responsibilityOf(stub({ timeline, assumed, transactions: [], harmed: [] }), false).side).toBe(side);
});

describe('while a member’s peers get no blocks', () => {
  const TIMEOUT = { status: undefined, error: 'submit timeout expired while broadcasting to ordering service' };
  const unanswered: Effects = { order: Infinity, accept: 5, response: TIMEOUT };

  const firewall: FaultScenario['fault'] = ({ second, gateway }) =>
    gateway.msp === P01.msp ? unanswered : { deliver: ({ msp }) => (msp === P01.msp ? 92 - second : 0) };

  test('suspects its own connection if no orderer responds', async () => {
    expect(await seenBy('Org1', { until: 85, fault: () => unanswered })).toMatchObject({
      whose: 'most likely our connection (Org1MSP)',
      title: expect.stringContaining('Most likely: Our peers cannot reach the ordering service'),
      remedy: expect.stringMatching(/^Check the firewall.* from peer0.org1.* to orderer\d.*If they work, call/),
      place: { party: null, nodes: [] },
    });
  });

  test('blames the ordering service if one orderer responds that it has no leader', async () => {
    const response = { status: 503, error: 'SERVICE_UNAVAILABLE: no Raft leader' };
    const fault: FaultScenario['fault'] = ({ orderer }) =>
      orderer === O1 ? { order: Infinity, response } : unanswered;
    expect(await seenBy('Org1', { until: 85, fault })).toMatchObject({
      whose: expect.stringMatching(/the ordering service$/),
      remedy: expect.stringMatching(CALL_ORDERING),
    });
  });

  test('cannot tell if the orderers accept its transactions, and begins with what it can test itself', async () => {
    expect(await seenBy('Org1', FAULTS['a standstill']!)).toMatchObject({
      whose: 'cannot tell',
      remedy: expect.stringMatching(/^Test whether peer0.org1.* can reach the orderers\. If so, call/),
      place: { party: null },
    });
  });

  test('still suspects its connection once the other members’ blocks have arrived', async () => {
    expect(await seenBy('Org1', { fault: firewall })).toMatchObject({
      whose: 'most likely our connection (Org1MSP)',
    });
  });
});
