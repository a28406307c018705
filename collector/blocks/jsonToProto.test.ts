import { expect, it } from 'vitest';
import { encodeFromJson } from '#fabric/channel/json/protolator.ts';
import { protoOf } from './jsonToProto.ts';

const config = (value: object | null) => ({
  channel_group: { values: { New: { value } }, groups: { New: { values: { New: { value } } } } },
});

it('keeps the options of BFT', () => {
  const json = { type: 'BFT', metadata: { leader_rotation: 'ROTATION_ON', decisions_per_leader: '3' } };
  expect(protoOf('orderer.ConsensusType', json)).toEqual(encodeFromJson('orderer.ConsensusType', json));
});

it('omits unknown fields and configuration values', () => {
  expect(protoOf('common.Config', { ...config({ a: 1 }), more: 1 })).toEqual(protoOf('common.Config', config(null)));
});

it('accepts a nested message as an object or in Base64', () => {
  const identity = { mspid: 'Org1MSP' };
  const base64 = Buffer.from(encodeFromJson('msp.SerializedIdentity', identity)).toString('base64');
  const expected = encodeFromJson('common.SignatureHeader', { creator: identity });
  expect(protoOf('common.SignatureHeader', { creator: base64 })).toEqual(expected);
  expect(protoOf('protos.Endorsement', { endorser: identity })).toEqual(expected);
});
