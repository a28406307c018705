import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { common, orderer } from '@hyperledger/fabric-protos';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { BlockView } from '#node/protos/blockView.ts';
import { EnvelopeView } from '#node/protos/envelopeView.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { OrdererError } from '../../ordererError.ts';
import type { ConsenterSupport } from '../consenter.ts';
import { PendingLog } from '../raft/accepted/pendingLog.ts';
import { SingleConsenter } from './singleConsenter.ts';

function envelope(name: string): EnvelopeView {
  const message = new common.Envelope();
  message.setPayload(Buffer.from(name));
  return EnvelopeView.fromBytes(message.serializeBinary());
}
const nameOf = ({ payloadBytes }: EnvelopeView) => Buffer.from(payloadBytes).toString();

const opened: SingleConsenter[] = [];
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-chain-'));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all(opened.splice(0).map((consenter) => consenter.halt()));
  rmSync(folder, { recursive: true, force: true });
});

/** A channel whose configuration has sequence 5, and whose blocks take two messages. */
async function chain(
  more: Partial<ConsenterSupport> = {},
  { before = new orderer.etcdraft.BlockMetadata(), log = '' } = {},
) {
  const done: string[] = [];
  let next = 7;
  const create = (kind: string, some: readonly EnvelopeView[]) =>
    ({ number: next++, text: `${kind} ${some.map(nameOf).join(' ')}` }) as unknown as BlockView;
  const write = async (block: BlockView, metadata: Uint8Array) => {
    const { consenterIdsList, nextConsenterId, raftIndex } =
      orderer.etcdraft.BlockMetadata.deserializeBinary(metadata).toObject();
    const { text } = block as unknown as { readonly text: string };
    done.push(`${block.number} ${text}: ${consenterIdsList.join()} ${nextConsenterId} ${raftIndex}`);
    return true;
  };
  const batchSize = { maxMessageCount: 2, preferredMaxBytes: 1000, absoluteMaxBytes: 1000 };
  const support = {
    channelId: 'c',
    height: 7,
    bundle: { sequence: 5, orderer: { batchSize, batchTimeoutMs: 60_000, raftMetadata: () => null } },
    consenterMetadata: before.serializeBinary(),
    processNormal: async (one: EnvelopeView) => {
      done.push(`check ${nameOf(one)}`);
      return 5;
    },
    processConfig: async (one: EnvelopeView) => ({ envelope: envelope(`${nameOf(one)} again`) }),
    createBlock: (some: readonly EnvelopeView[]) => create('block', some),
    createConfigBlock: async (one: EnvelopeView) => create('config', [one]),
    writeBlock: write,
    ...more,
  } as unknown as ConsenterSupport;
  const tracer = { leaderConsensus: () => {}, orderBlock: () => {} } as unknown as Tracer;
  const options = { folder: log, pending: log === '' ? 'none' : 'written', retryMs: 1 } as const;
  const consenter = await SingleConsenter.open(options, { support, tracer, metrics: null });
  opened.push(consenter);
  return { consenter, done };
}

test('a chain takes messages between its start and its end', async () => {
  const { consenter } = await chain();
  const state = () => [consenter.failure, consenter.status.status];
  expect(state()).toEqual(['chain is not started', 'active']);
  await expect(consenter.order(envelope('a'), 5)).rejects.toMatchObject({ code: 'unavailable' });
  consenter.start();
  expect(state()).toEqual([null, 'active']);
  await consenter.waitReady();
  await consenter.halt();
  consenter.start();
  expect(state()).toEqual(['chain is stopped', 'inactive']);
  await expect(consenter.waitReady()).rejects.toThrow('chain is stopped');
  const { consenter: unused } = await chain();
  await unused.halt();
  expect([unused.failure, unused.status.status]).toEqual(['chain is stopped', 'inactive']);
});

test('messages go into blocks in their order, a configuration into its own', async () => {
  const { consenter, done } = await chain();
  consenter.start();
  await Promise.all([
    ...['a', 'b', 'c'].map((name) => consenter.order(envelope(name), 5)),
    consenter.configure(envelope('d'), 5),
    consenter.configure(envelope('e'), 4),
    consenter.order(envelope('f'), 4),
  ]);
  await consenter.halt();
  expect(done).toEqual([
    '7 block a b: 1 2 2',
    '8 block c: 1 2 3',
    '9 config d: 1 2 4',
    '10 config e again: 1 2 5',
    'check f',
    '11 block f: 1 2 6',
  ]);
});

test('a message that waits for others gets a block of its own after the batch timeout', async () => {
  const sizes = { batchSize: { maxMessageCount: 2, preferredMaxBytes: 1000, absoluteMaxBytes: 1000 } };
  const bundle = { sequence: 5, orderer: { ...sizes, batchTimeoutMs: 1, raftMetadata: () => null } };
  const { consenter, done } = await chain({ bundle } as unknown as Partial<ConsenterSupport>);
  consenter.start();
  await consenter.order(envelope('a'), 5);
  await vi.waitFor(() => expect(done).toEqual(['7 block a: 1 2 1']), { timeout: 20_000, interval: 1 });
});

test('the numbers of the last block are carried on', async () => {
  const before = new orderer.etcdraft.BlockMetadata();
  before.setConsenterIdsList([3]);
  before.setNextConsenterId(9);
  before.setRaftIndex(40);
  const { consenter, done } = await chain({}, { before });
  consenter.start();
  await consenter.order(envelope('a'), 5);
  await consenter.halt();
  expect(done).toEqual(['7 block a: 3 9 41']);
});

test('a message that the configuration forbids by now is left out', async () => {
  const { consenter, done } = await chain({
    processNormal: () => Promise.reject(new OrdererError('permission_denied', 'not any more')),
  });
  consenter.start();
  await Promise.all([consenter.order(envelope('a'), 4), consenter.order(envelope('b'), 5)]);
  await consenter.halt();
  expect(done).toEqual(['7 block b: 1 2 2']);
});

test('what nobody expected ends the chain, and says so', async () => {
  const { consenter } = await chain({ processNormal: () => Promise.reject(new TypeError('a bug')) });
  consenter.start();
  await consenter.order(envelope('a'), 4);
  await expect.poll(() => consenter.failure).toBe('the chain stopped: a bug');
  await expect(consenter.order(envelope('b'), 5)).rejects.toThrow('the chain stopped: a bug');
});

test('nothing is taken while a block cannot be written', async () => {
  let isFull = true;
  const written: number[] = [];
  const writeBlock = async ({ number }: BlockView) => {
    if (isFull) {
      throw new Error('no space left');
    }
    written.push(number);
    return true;
  };
  const { consenter } = await chain({ writeBlock });
  consenter.start();
  await Promise.all(['a', 'b'].map((name) => consenter.order(envelope(name), 5)));
  await expect.poll(() => consenter.failure).toBe('failed to write block 7: no space left');
  await expect(consenter.order(envelope('c'), 5)).rejects.toMatchObject({ code: 'unavailable' });
  isFull = false;
  await expect.poll(() => consenter.failure).toBeNull();
  await consenter.order(envelope('d'), 5);
  await consenter.halt();
  expect(written).toEqual([7, 8]);
});

test('with a log, what was taken is ordered after the next start', async () => {
  const { consenter } = await chain({ writeBlock: () => Promise.reject(new Error('no space left')) }, { log: folder });
  consenter.start();
  await Promise.all(['a', 'b', 'c'].map((name) => consenter.order(envelope(name), 5)));
  await consenter.halt();
  const { consenter: next, done } = await chain({}, { log: folder });
  next.start();
  await next.order(envelope('d'), 5);
  await next.halt();
  expect(done).toEqual(['7 block a b: 1 2 2', '8 block c d: 1 2 4']);
});

test('a message that cannot be stored is refused', async () => {
  const { consenter, done } = await chain({}, { log: folder });
  vi.spyOn(PendingLog.prototype, 'append').mockRejectedValueOnce(new Error('no space left'));
  consenter.start();
  await expect(consenter.order(envelope('a'), 5)).rejects.toThrow('failed to store the message: no space left');
  await consenter.order(envelope('b'), 5);
  await consenter.halt();
  expect(done).toEqual(['7 block b: 1 2 2']);
});
