import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { encodeGossip } from './encodeGossip.ts';
import { encodeEnvelope } from './gossipEnvelope.ts';
import type { GossipMessage } from './gossipMessage.ts';
import { readGossip } from './readGossip.ts';

const uint64 = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });
const number = fc.maxSafeNat();
const bytes = fc.uint8Array({ maxLength: 40 });
const list = fc.array(bytes, { maxLength: 4 });
const pkiId = bytes.map((id) => Buffer.from(id).toString('hex'));
const text = fc.string({ unit: 'grapheme', maxLength: 20 });
const timestamp = fc.record({ incarnation: uint64, sequence: uint64 });
const payload = fc.record({ number, block: bytes, privateData: list });
const kind = <Kind extends string>(name: Kind) => fc.constant(name);

const message: fc.Arbitrary<GossipMessage> = fc.record({
  nonce: uint64,
  channel: text,
  tag: fc.nat(5),
  content: fc.oneof(
    fc.record({ kind: kind('alive'), pkiId, endpoint: text, timestamp, identity: bytes }),
    fc.record({ kind: kind('membershipResponse'), alive: list, dead: list }),
    fc.record({ kind: kind('block'), payload: fc.option(payload) }),
    fc.record({ kind: kind('digest'), nonce: uint64, pull: fc.nat(3), digests: list }),
    fc.record({ kind: kind('update'), nonce: uint64, pull: fc.nat(3), data: list }),
    fc.record({
      kind: kind('stateInfo'),
      pkiId,
      timestamp,
      channelMac: bytes,
      properties: fc.option(
        fc.record({
          ledgerHeight: number,
          leftChannel: fc.boolean(),
          chaincodes: fc.array(fc.record({ name: text, version: text }), { maxLength: 3 }),
        }),
      ),
    }),
    fc.record({ kind: kind('stateRequest'), first: number, last: number }),
    fc.record({ kind: kind('stateResponse'), payloads: fc.array(payload, { maxLength: 3 }) }),
    fc.record({ kind: kind('leadership'), pkiId, timestamp, isDeclaration: fc.boolean() }),
  ),
});

describe('gossip messages', () => {
  test('decodes an encoded gossip message unchanged', () => {
    fc.assert(
      fc.property(message, bytes, (original, signature) => {
        const encoded = encodeEnvelope({ payload: encodeGossip(original), signature, secret: null });
        expect(readGossip(encoded)?.message).toEqual(original);
      }),
    );
  });

  test('decodes or refuses any mutated gossip message, and throws no other error', () => {
    fc.assert(
      fc.property(message, fc.nat(), fc.nat(255), fc.nat(), (original, at, byte, length) => {
        const encoded = encodeEnvelope({ payload: encodeGossip(original), signature: new Uint8Array(0), secret: null });
        const changed = Uint8Array.from(encoded).subarray(0, encoded.length - (length % 3));
        changed[at % changed.length] = byte;
        expect(() => readGossip(changed)).not.toThrow();
      }),
    );
  });
});
