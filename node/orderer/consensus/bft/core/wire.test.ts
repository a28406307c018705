import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { GO_BFT } from '#test/kit/orderer/goBftExchange.ts';
import type { Commit, NewView, PrePrepare, ViewDataMessage } from './messages.ts';
import {
  decodeMessage,
  decodeViewData,
  decodeViewMetadata,
  encodeMessage,
  encodeViewData,
  encodeViewMetadata,
} from './wire.ts';

const NONE = new Uint8Array(0);
const fromGo = (type: string): Uint8Array => GO_BFT.messages.get(type) as Uint8Array;
const isSame = (one: Uint8Array, other: Uint8Array): boolean => Buffer.compare(one, other) === 0;
const inField = (field: number, write: (writer: WireWriter) => unknown): Uint8Array =>
  new WireWriter().message(field, write).finish();

/** Null after a ProtoError. */
function encodedAgain(bytes: Uint8Array): Uint8Array | null {
  try {
    return encodeMessage(decodeMessage(bytes));
  } catch (error) {
    if (error instanceof ProtoError) {
      return null;
    }
    throw error;
  }
}

describe("SmartBFT's messages from Go", () => {
  it("decodes and re-encodes all ten types of Go's messages to the same bytes", () => {
    expect(GO_BFT.messages.size).toBe(10);
    for (const [type, bytes] of GO_BFT.messages) {
      const message = decodeMessage(bytes);
      expect([message.type, isSame(encodeMessage(message), bytes)]).toEqual([type, true]);
    }
  });

  it("decodes the fields of Go's messages under the right names", () => {
    const { view, seq, proposal, prevCommitSignatures } = decodeMessage(fromGo('prePrepare')) as PrePrepare;
    const metadata = decodeViewMetadata(proposal.metadata);
    expect([view, seq, prevCommitSignatures.length]).toEqual([3, 3, 4]);
    expect(metadata).toMatchObject({ viewId: 3, latestSequence: 3, decisionsInView: 2, blackList: [] });
    expect(encodeViewMetadata(metadata)).toEqual(proposal.metadata);
    expect(decodeMessage(fromGo('heartBeat'))).toEqual({ type: 'heartBeat', view: 0, seq: 1 });
    expect(decodeMessage(fromGo('stateTransferResponse'))).toMatchObject({ viewNum: 3, sequence: 5 });
    expect((decodeMessage(fromGo('newView')) as NewView).signedViewData).toHaveLength(4);
  });

  it('keeps the verification sequence -1 of the genesis block in view data', () => {
    const { rawViewData } = decodeMessage(fromGo('viewData')) as ViewDataMessage;
    const viewData = decodeViewData(rawViewData);
    expect(viewData).toMatchObject({
      nextView: 1,
      lastDecision: { verificationSequence: -1 },
      inFlightProposal: { verificationSequence: 0 },
      inFlightPrepared: false,
    });
    expect(isSame(encodeViewData(viewData), rawViewData)).toBe(true);
  });
});

describe('a lock', () => {
  it('encodes a lock as a prepare that needs no answer, with one field that Go does not know', () => {
    const lock = { type: 'lock', view: 1, seq: 2, digest: 'ab' } as const;
    const expected = inField(2, (one) => one.number(1, 1).number(2, 2).string(3, 'ab').bool(4, true).bool(100, true));
    expect([...encodeMessage(lock)]).toEqual([...expected]);
    expect(decodeMessage(expected)).toEqual(lock);
  });
});

describe('a blacklist', () => {
  it('writes a blacklist packed, and reads it packed or unpacked', () => {
    const metadata = { ...decodeViewMetadata(NONE), blackList: [3, 300] };
    expect([...encodeViewMetadata(metadata)]).toEqual([0x22, 3, 3, 0xac, 2]);
    expect(decodeViewMetadata(Uint8Array.of(0x20, 7, 0x22, 3, 3, 0xac, 2)).blackList).toEqual([7, 3, 300]);
  });
});

describe('a message of a lying consenter', () => {
  it.each([
    ['no content', NONE, 'it is of no known type'],
    ['a pre-prepare without a proposal', inField(1, (one) => one.number(1, 1)), 'PrePrepare: it has no proposal'],
    ['a commit without a signature', inField(3, (one) => one.number(1, 1)), 'Commit: it has no signature'],
    ['a view of 2^53', inField(7, (one) => one.number(1, 2n ** 53n)), 'a number exceeds 9007199254740991'],
    ['a view of 2^64 - 1', inField(4, (one) => one.number(1, 2n ** 64n - 1n)), 'a number exceeds'],
    ['a long digest', inField(2, (one) => one.string(3, 'a'.repeat(1025))), 'a text exceeds 1024 bytes'],
    ['a digest that is not UTF-8', inField(2, (one) => one.bytes(3, Uint8Array.of(0xff))), 'UTF-8'],
    ['a length of 4 GB', Uint8Array.of(0x0a, 0xff, 0xff, 0xff, 0xff, 0x0f), 'unexpected end of data'],
    [
      'a million empty entries',
      inField(6, (one) => one.raw(Buffer.alloc(2_000_000, Uint8Array.of(0x12, 0)))),
      'a list exceeds 1000 entries',
    ],
  ])('refuses a message that has %s', (_, bytes, reason) => {
    expect(() => decodeMessage(bytes)).toThrow(reason);
  });

  it("does not keep a message's padding in memory", () => {
    const padded = new WireWriter().raw(fromGo('commit')).bytes(99, new Uint8Array(1_000_000)).finish();
    const { signature } = decodeMessage(padded) as Commit;
    expect(signature.msg.buffer.byteLength).toBe(signature.msg.length);
    expect(signature.value.buffer.byteLength).toBe(signature.value.length);
  });

  it('reads a message as Go does: repeated parts are merged, and the last type wins', () => {
    const [view, seq] = [inField(7, (one) => one.number(1, 5)), inField(7, (one) => one.number(2, 6))];
    const other = inField(9, () => {});
    expect(decodeMessage(Buffer.concat([view, seq]))).toEqual({ type: 'heartBeat', view: 5, seq: 6 });
    expect(decodeMessage(Buffer.concat([view, other, seq]))).toEqual({ type: 'heartBeat', view: 0, seq: 6 });
  });

  it('throws ProtoError or returns a message that can be encoded again, whichever bytes are changed', () => {
    const changes = fc.array(fc.tuple(fc.nat(120), fc.nat(255)), { minLength: 1, maxLength: 4 });
    const types = fc.constantFrom('prePrepare', 'prepare', 'commit', 'heartBeat', 'viewChange');
    fc.assert(
      fc.property(types, changes, (type, some) => {
        const bytes = fromGo(type).slice();
        some.forEach(([at, value]) => (bytes[at % bytes.length] = value));
        const encoded = encodedAgain(bytes);
        expect(encoded === null || isSame(encodeMessage(decodeMessage(encoded)), encoded)).toBe(true);
      }),
    );
  });
});
