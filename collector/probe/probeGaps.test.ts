import { expect, it } from 'vitest';
import type { ProbeAnswer, ProbedNode } from '#trace/record/probe.ts';
import { english } from '#trace/texts/render.ts';
import { type ChannelSearch, type GivenNode, probeGaps } from './probeGaps.ts';

const timed = (answers: ProbeAnswer[]): ProbedNode['answers'] =>
  answers.map((answer) => Object.assign({ at: 0, since: 0 }, answer));
const peer = (...answers: ProbeAnswer[]): GivenNode => ({
  kind: 'peer',
  answers: timed(answers),
  configError: undefined,
});
const LISTING = peer({ question: 'peers', channel: 'trade', outcome: 'ok' });
const DOWN = peer({ question: 'connect', outcome: 'failed', error: 'ECONNREFUSED' });
const NODE: ProbedNode = {
  id: 'A/peer0',
  kind: 'peer',
  msp: 'A',
  address: 'peer0:7051',
  channels: ['trade'],
  hasResponded: true,
  answers: [],
};

function gaps(search: Partial<ChannelSearch>, node: Partial<ProbedNode> = {}): string[] {
  const complete = { channel: 'trade', given: [LISTING], hasConfig: true, isTruncated: false, withoutAddress: [] };
  return probeGaps([{ ...NODE, ...node }], [{ ...complete, ...search }]).map(english);
}

it('says nothing if one given peer lists the peers, and a peer without an address is probed by its route', () => {
  expect(gaps({ given: [DOWN, LISTING], withoutAddress: [NODE.id] })).toEqual([]);
});

it.each<[string, Partial<ChannelSearch>]>([
  ['configuration (ECONNREFUSED)', { hasConfig: false, given: [DOWN] }],
  ['configuration (access denied)', { hasConfig: false, given: [{ ...peer(), configError: 'access denied' }] }],
  ['configuration (no answer yet)', { hasConfig: false, given: [peer()] }],
  ['lists them (not allowed)', { given: [peer({ question: 'peers', channel: 'trade', outcome: 'not_allowed' })] }],
  ['lists them (no answer yet)', { given: [peer({ question: 'peers', channel: 'other', outcome: 'ok' })] }],
  ['lists them (ECONNREFUSED)', { given: [DOWN] }],
  ['only the orderers and anchor peers of trade', { given: [{ ...peer(), kind: 'orderer' }] }],
  ['at most 200', { isTruncated: true }],
  ['A/peer1, because it advertises no address', { withoutAddress: ['A/peer1', 'A/peer1'] }],
])('says why it may miss nodes: %s', (words, search) => {
  expect(gaps(search)).toEqual([expect.stringContaining(words)]);
});

it('says that it knows no channel of a given node', () => {
  expect(gaps({}, { channels: [] })).toEqual([expect.stringContaining('no channel of peer0:7051')]);
});

it('says why it refuses an address, and names the option', () => {
  const answers = timed([
    { question: 'resolve', outcome: 'unknown', reason: 'forbidden_address', error: 'the reason' },
  ]);
  expect(gaps({}, { answers })).toEqual([expect.stringMatching(/A\/peer0.*the reason.*--probe-allow-address/)]);
});

it('says that FTL was too busy, instead of advising to check the given node', () => {
  const answers = timed([{ question: 'respond', outcome: 'unknown', starved: true }]);
  expect(gaps({ hasConfig: false, given: [{ ...peer(), isStarved: true }] }, { answers })).toEqual([
    expect.stringMatching(/^FTL’s own machine was too busy.*Check the load/),
  ]);
});
