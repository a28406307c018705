import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BlockMaker } from '../kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope } from '../kit/channel/signedChannel.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { bytesSize, writeBytes } from '#fabric/protos/blockEncoder.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { commitAll, hex, recordedChain, stateOf, type TestLedger, testLedger } from './commitBlocks.ts';
import { CHANNEL, codesOf, define, MAJORITY, org1, org2, orderers, put, transaction } from './commitNetwork.ts';

/** A mutation of some bytes, with its position as a fraction of the length. */
const mutation = fc.record({
  at: fc.double({ min: 0, max: 1, noNaN: true, maxExcluded: true }),
  kind: fc.constantFrom('flip', 'cut', 'insert', 'repeat', 'zero', 'length'),
  byte: fc.integer({ min: 0, max: 255 }),
  count: fc.integer({ min: 1, max: 40 }),
});
type Mutation = typeof mutation extends fc.Arbitrary<infer T> ? T : never;

function mutated(bytes: Uint8Array, { at, kind, byte, count }: Mutation): Uint8Array {
  const position = Math.floor(at * bytes.length);
  const [head, tail] = [bytes.subarray(0, position), bytes.subarray(position)];
  switch (kind) {
    case 'flip':
      return Buffer.concat([head, Uint8Array.of((tail[0] as number) ^ (byte || 1)), tail.subarray(1)]);
    case 'cut':
      return Buffer.concat([head, tail.subarray(count)]);
    case 'insert':
      return Buffer.concat([head, new Uint8Array(count).fill(byte), tail]);
    case 'repeat':
      return Buffer.concat([head, tail.subarray(0, count), tail]);
    case 'zero':
      return Buffer.concat([head, new Uint8Array(Math.min(count, tail.length)), tail.subarray(count)]);
    default:
      // Insert a length prefix of 2 GB or more.
      return Buffer.concat([head, Uint8Array.of(0xff, 0xff, 0xff, 0xff, 0x0f), tail.subarray(1)]);
  }
}

/** Decodes a block. Returns null if the decoder refuses it with the only error that it may throw. */
function decoded(bytes: Uint8Array): BlockView | null {
  try {
    return BlockView.fromBytes(bytes);
  } catch (error) {
    if (error instanceof ProtoError) {
      return null;
    }
    throw error;
  }
}

describe('mutated blocks of a real network', () => {
  const chain = recordedChain('v3.1.5');
  const height = 67;
  let test: TestLedger;
  beforeAll(async () => {
    test = await testLedger();
    await commitAll(test.pipeline, chain.blocks.slice(0, height));
  });
  afterAll(() => test[Symbol.asyncDispose]());

  // Block `height` changes the configuration, and the block after it holds ordinary transactions.
  it.each([height, height + 1, 0, height - 1])(
    'fails with a typed error, and leaves the ledger unchanged (block %i)',
    async (number) => {
      const before = [test.ledger.height, hex(test.ledger.commitHash), hex(test.ledger.blocks.lastHash)];
      const bytes = chain.blocks[number] as Uint8Array;
      const original = BlockView.fromBytes(bytes);
      await fc.assert(
        fc.asyncProperty(fc.array(mutation, { minLength: 1, maxLength: 3 }), async (mutations) => {
          const view = decoded(mutations.reduce(mutated, bytes));
          if (view === null) {
            return;
          }
          // Only header, data and signatures are protected. Skip mutations of other parts, which leave the block valid.
          fc.pre(
            hex(view.hash) !== hex(original.hash) ||
              hex(view.computedDataHash) !== hex(original.computedDataHash) ||
              hex(view.metadata[0] ?? null) !== hex(original.metadata[0] ?? null),
          );
          const outcome = await test.pipeline.commit({ view }).then(
            ({ number: committed }) => committed,
            (error: unknown) => error,
          );
          expect(outcome).toBeInstanceOf(CommitError);
          expect([test.ledger.height, hex(test.ledger.commitHash), hex(test.ledger.blocks.lastHash)]).toEqual(before);
        }),
        { numRuns: 250 },
      );
    },
  );
});

describe('mutated transactions in a correctly signed block', () => {
  it('marks a mutated transaction invalid, without changing the state or affecting other transactions', async () => {
    await using test = await testLedger({ channelId: CHANNEL });
    const maker = new BlockMaker(orderers.node);
    const setup = [
      [genesisEnvelope(CHANNEL, channelConfig([org1, org2], orderers))],
      [define({ name: 'basic', policy: MAJORITY })],
    ];
    await commitAll(
      test.pipeline,
      setup.map((data) => maker.next(data)),
    );
    let count = 0;
    await fc.assert(
      fc.asyncProperty(fc.array(mutation, { minLength: 1, maxLength: 3 }), async (mutations) => {
        const key = `key${count++}`;
        const whole = EnvelopeView.fromBytes(transaction([put(key)]));
        const { payloadBytes, signature } = whole;
        const payload = mutations.reduce(mutated, payloadBytes);
        fc.pre(payload.length > 0 && Buffer.compare(payload, payloadBytes) !== 0);
        // Try the old signature and a fresh one, so that the checks after the creator's signature are reached too.
        const unsigned = envelopeOf(payload, signature);
        const signed = envelopeOf(payload, org1.client.signSync(payload));
        const [block] = await commitAll(test.pipeline, [
          maker.next([transaction([put(`${key}-before`)]), unsigned, signed, transaction([put(`${key}-behind`)])]),
        ]);
        const codes = codesOf(block as never);
        expect([codes[0], codes[3]]).toEqual(['VALID', 'VALID']);
        expect(codes[1]).not.toBe('VALID');
        // A signer may change a field that no rule checks, which gives another valid transaction. Otherwise nothing is written.
        const written = await test.ledger.state.get('basic', key);
        expect(codes[2] === 'VALID' || written === null).toBe(true);
      }),
      { numRuns: 150 },
    );
    expect((await stateOf(test.ledger)).length).toBeGreaterThan(200);
  });
});

function envelopeOf(payload: Uint8Array, signature: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(2 + bytesSize(payload) + bytesSize(signature));
  bytes[0] = 0x0a;
  const at = writeBytes(bytes, 1, payload);
  bytes[at] = 0x12;
  writeBytes(bytes, at + 1, signature);
  return bytes;
}
