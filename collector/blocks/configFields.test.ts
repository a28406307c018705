import { expect, test } from 'vitest';
import { encodeFromJson } from '#fabric/channel/json/protolator.ts';
import { differingFields } from './configFields.ts';

const raft = (ticks: number) =>
  encodeFromJson('orderer.ConsensusType', { type: 'etcdraft', metadata: { options: { election_tick: ticks } } });
const msp = (...roots: string[]) =>
  encodeFromJson('msp.MSPConfig', { type: 0, config: { root_certs: roots.map((one) => one.repeat(400)) } });

test('names the option that differs', () => {
  expect(differingFields('ConsensusType', raft(10), raft(2))).toEqual([
    'metadata.options.election_tick=10',
    'metadata.options.election_tick=2',
  ]);
});

test('shows a removed certificate as a hash', () => {
  expect(differingFields('MSP', msp('A', 'B'), msp('B'))).toEqual([
    expect.stringMatching(/^config.root_certs=#\w{8}$/),
    '',
  ]);
});

test('returns nothing for a value that cannot be decoded', () => {
  expect(differingFields('MSP', msp(), Uint8Array.of(255))).toEqual([]);
});
