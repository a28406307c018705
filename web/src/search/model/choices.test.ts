import { expect, test } from 'vitest';
import { choicesOf, statesNamed } from './choices.ts';
import { readPasted } from '../../shared/model/pasted.ts';

const KNOWN = {
  channels: [
    { channel: 'mychannel', height: 13 },
    { channel: 'other', height: 5 },
    { channel: '', height: 99 },
  ],
  nodes: [
    { id: 'Org1MSP/peer0.org1.example.com', kind: 'peer', msp: 'Org1MSP' },
    { id: 'Org2MSP/peer0.org2.example.com', kind: 'peer', msp: 'Org2MSP' },
    { id: 'OrdererMSP/orderer1.example.com', kind: 'orderer', msp: 'OrdererMSP' },
  ],
} as const;

const choices = (text: string) => choicesOf(text, readPasted(text), KNOWN);

test.each([
  ['4', ['mychannel 4', 'other 4']],
  ['block 12', ['mychannel 12']],
  ['[other] Committed block [3] with 1 transaction(s)', ['other 3']],
  ['13', []],
])('offers only blocks that exist for %s', (text, expected) => {
  expect(choices(text).blocks.map(({ channel, number }) => `${channel} ${number}`)).toEqual(expected);
});

test('offers the nodes and organisations that match a name', () => {
  expect(choices('org2')).toEqual({
    blocks: [],
    nodes: ['Org2MSP/peer0.org2.example.com'],
    organizations: ['Org2MSP'],
  });
  expect(choices('org:Org2MSP')).toEqual({ blocks: [], nodes: [], organizations: [] });
});

test.each([
  ['failed', ['invalid', 'rejected', 'lost']],
  ['In progress', ['in_progress']],
  ['valid', ['valid']],
  ['asset7', []],
  ['', []],
])('the word %j names the states %j', (text, states) => {
  expect(statesNamed(text)).toEqual(states);
});
