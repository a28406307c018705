import { expect, it } from 'vitest';
import type { ChaincodeDefinition, ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { endorsersAnswer } from './endorsersAnswer.ts';

type Collection = NonNullable<ChaincodeDefinition['collections']>[number];

/** In these tests, each letter is an organisation or one of its peers. */
const configOf = (msps: string): ChannelConfig => ({
  sequence: 1,
  organizations: msps.split('').map((msp) => ({ msp, role: 'application' })),
});
const outOf = (n: number, msps: string) => ({
  expression: msps,
  rule: { n, rules: msps.split('').map((msp) => ({ principal: `${msp}.member` })) },
});

function collection(members: string, required: number, endorsement?: ReturnType<typeof outOf>, isOpen = false) {
  const policies = { members: outOf(1, members).rule, endorsement, member_only_read: true, member_only_write: !isOpen };
  return { name: 'terms', members: members.split(''), required_peer_count: required, policies };
}

/** Asks a peer of A. A peer in lower case lacks the chaincode, which any one organisation may endorse. */
function ask(alive: string, defined: Collection, config = configOf('ABC')) {
  const peers = alive.split('').map((one) => ({ msp: one.toUpperCase(), chaincodes: one < 'a' ? ['lots'] : [] }));
  const definition = { name: 'lots', sequence: 1, ...outOf(1, 'ABC'), collections: [defined] };
  return endorsersAnswer(definition, { msp: 'A', peers, config });
}

it('fails if the peer sees too few other members for requiredPeerCount, although the policy is satisfied', () => {
  expect(ask('AC', collection('AB', 1))).toEqual({
    chaincode: 'lots',
    outcome: 'failed',
    collections: [{ name: 'terms', outcome: 'failed', lacks: 'peers', required_peer_count: 1, member_peers: 1 }],
  });
});

it('does not count the peer of an organisation that has left the channel', () => {
  expect(ask('ABC', collection('AB', 1), configOf('AC')).collections).toMatchObject([{ lacks: 'peers' }]);
});

it.for<[string, string, Collection]>([
  ['its own policy needs a lost member', 'AC', collection('AB', 0, outOf(2, 'AB'))],
  ['its own policy needs a member that lacks the chaincode', 'AbC', collection('AB', 0, outOf(2, 'AB'))],
  ['anybody may write to it, and its only member is lost', 'AC', collection('B', 0, outOf(1, 'B'), true)],
])('fails for a collection if %s', ([, alive, defined]) => {
  expect(ask(alive, defined)).toMatchObject({ outcome: 'failed', collections: [{ lacks: 'endorsers' }] });
});

it.for<[string, string, Collection, number]>([
  ['each member is needed to receive the data', 'ABC', collection('AB', 1), 0],
  ['a peer without the chaincode receives the data', 'AbC', collection('AB', 1), 0],
  ['each member has two peers', 'AABBC', collection('AB', 1), 1],
  ['its policy always needs an organisation that is not a member', 'ABC', collection('A', 0, outOf(2, 'ABC')), 1],
])('gives a collection its own number of spare organisations if %s', ([, alive, defined, spare]) => {
  expect(ask(alive, defined)).toMatchObject({ outcome: 'ok', collections: [{ outcome: 'ok', spare }] });
});

it.for<[string, string, Collection]>([
  ['another organisation may have peers that it does not advertise', 'ABC', collection('B', 1, outOf(1, 'B'))],
  ['its only member has not installed the chaincode', 'AbC', collection('B', 0, outOf(1, 'B'), true)],
  ['only clients that name their endorsers could write', 'aC', collection('AB', 0)],
  ['an earlier release did not record its policy', 'ABC', { name: 'terms', members: ['A'], required_peer_count: 0 }],
])('does not judge a collection if %s', ([, alive, defined]) => {
  expect(ask(alive, defined)).toMatchObject({ outcome: 'ok', collections: [{ outcome: 'unknown' }] });
});

it('lists no collection that is as safe as the chaincode, or whose members have all left', () => {
  expect(ask('ABC', collection('ABC', 0))).toEqual({ chaincode: 'lots', outcome: 'ok', spare: 2 });
  expect(ask('AC', collection('B', 1), configOf('AC'))).toEqual({ chaincode: 'lots', outcome: 'ok', spare: 1 });
});

it('does not judge a chaincode that no peer has installed', () => {
  expect(ask('ac', collection('AB', 1))).toEqual({ chaincode: 'lots', outcome: 'unknown' });
});
