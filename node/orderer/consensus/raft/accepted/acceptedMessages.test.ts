import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { unpackSingleOrderer } from '#test/kit/orderer/singleOrdererVector.ts';
import { type TemporaryFolder, temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { AcceptedMessages } from './acceptedMessages.ts';
import type { AcceptedOptions, HandedMessage } from './acceptedTypes.ts';
import { PendingLog } from './pendingLog.ts';

const [CONFIG, CONFIG_UPDATE, TRANSACTION] = [1, 2, 3];

function envelopeOf(type: number, txId: string, data: Uint8Array = new Uint8Array(100)): EnvelopeView {
  const channelHeader = new WireWriter().number(1, type).string(5, txId).finish();
  const header = new WireWriter().element(1, channelHeader).finish();
  const payload = new WireWriter().element(1, header).element(2, data).finish();
  return EnvelopeView.fromBytes(new WireWriter().element(1, payload).string(2, `signature of ${txId}`).finish());
}

const tx = (id: string): EnvelopeView => envelopeOf(TRANSACTION, id);

/** The configuration that an orderer makes of a client's update, with sequence 1 and an empty channel group. */
function config(update: string, signer: string): EnvelopeView {
  const data = new WireWriter()
    .element(1, Uint8Array.of(8, 1, 18, 0))
    .element(2, envelopeOf(CONFIG_UPDATE, update).bytes);
  return envelopeOf(CONFIG, `${update} by ${signer}`, data.finish());
}

let folder: TemporaryFolder;
let blocks: BlockView[];
let sequence: number;
let forbidden: Set<string>;
let handed: HandedMessage[];
let events: string[];
let isReachable: boolean;
let accepted: AcceptedMessages;
let opened: AcceptedMessages[];

const idOf = (envelope: EnvelopeView): string => envelope.channelHeader.txId;
const takeHanded = (): string[] => handed.splice(0).map(({ envelope }) => idOf(envelope));

function check(envelope: EnvelopeView): Promise<number> {
  return forbidden.has(idOf(envelope))
    ? Promise.reject(new OrdererError('permission_denied', 'denied'))
    : Promise.resolve(sequence);
}

/** Opens the queue. An earlier one is not closed, as in a crash. */
async function open(options: Partial<AcceptedOptions> = {}): Promise<void> {
  const orderer = { batchTimeoutMs: 1000, batchSize: { maxMessageCount: 10, preferredMaxBytes: 1 << 20 } };
  accepted = await AcceptedMessages.open(
    { folder: folder.path, durability: 'written', raftIndex: 0, term: 1, ...options },
    {
      support: {
        get height() {
          return blocks.length;
        },
        get bundle() {
          return { sequence, orderer } as ChannelBundle;
        },
        block: (number) => Promise.resolve(blocks[number] ?? null),
        processNormal: check,
        processConfig: async (envelope) => ({ envelope, sequence: await check(envelope) }),
      },
      handOver: (message) => {
        handed.push(message);
        return isReachable ? Promise.resolve() : Promise.reject(new Error('unreachable'));
      },
      dropped: ({ envelope }, { message }) => events.push(`dropped ${idOf(envelope)}: ${message}`),
      duplicated: (envelope, number) => events.push(`duplicate of ${idOf(envelope)} in block ${number}`),
    },
  );
  opened.push(accepted);
}

async function accept(...ids: string[]): Promise<void> {
  await Promise.all(ids.map((id) => accepted.accept(tx(id), 'normal', sequence)));
}

function write(...envelopes: EnvelopeView[]): void {
  const block = BlockView.create({ number: blocks.length, previousHash: new Uint8Array(0) }, envelopes);
  blocks.push(block);
  accepted.blockWritten(block);
}

async function tick(ms: number, isBehind = false): Promise<void> {
  accepted.tick(ms, isBehind);
  await accepted.flush();
  await turn();
}

beforeEach(async () => {
  folder = temporaryFolder();
  [blocks, handed, events, opened, sequence, forbidden, isReachable] = [[], [], [], [], 0, new Set(), true];
  await open({ segmentBytes: 1000 });
  accepted.leaderReady(2, 1);
});
afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all(opened.map((one) => one.close()));
  folder.remove();
});

describe('the accepted messages', () => {
  it('hands accepted messages to the next leader after a crash, except those already in blocks', async () => {
    await accept('a', 'b', 'c', 'd');
    write(tx('other'), tx('b'));
    await tick(1);
    write(tx('c'));
    takeHanded();
    await open();
    expect([accepted.size, takeHanded()]).toEqual([2, []]);
    accepted.leaderReady(3, 2);
    expect(handed.map(({ late }) => late?.reason)).toEqual(['restart', 'restart']);
    expect(takeHanded()).toEqual(['a', 'd']);
  });

  it('does not hand messages over at once after a crash if the leader is unchanged, because it may still order them', async () => {
    await accept('a');
    await open();
    takeHanded();
    accepted.leaderReady(2, 1);
    write(tx('a'));
    expect([accepted.size, takeHanded()]).toEqual([0, []]);
  });

  it('keeps the second of two identical envelopes through a crash and the loss of the last block', async () => {
    await accept('a', 'a');
    write(tx('a'));
    await tick(1);
    blocks.pop();
    await open();
    write(tx('a'));
    expect(accepted.size).toBe(1);
  });

  it('keeps a message through a crash even if an identical envelope was in a block before the message was accepted', async () => {
    write(tx('a'));
    await accept('a');
    await open();
    expect(accepted.size).toBe(1);
  });

  it('recognises a configuration that the leader has signed again', async () => {
    await accepted.accept(config('update', 'follower'), 'config', 0);
    sequence = 1;
    forbidden.add('update by follower');
    write(config('update', 'leader'));
    await turn();
    expect([accepted.size, events]).toEqual([0, []]);
  });

  it('permanently drops messages that a new configuration forbids, and hands the others over under the new sequence', async () => {
    await accept('a', 'b');
    await accepted.accept(config('mine', 'follower'), 'config', 0);
    sequence = 1;
    forbidden = new Set(['a', 'mine by follower', 'late']);
    write(config('theirs', 'leader'));
    await accepted.accept(tx('late'), 'normal', 0);
    await turn();
    expect(events).toEqual(['dropped a: denied', 'dropped mine by follower: denied', 'dropped late: denied']);
    takeHanded();
    accepted.leaderReady(3, 2);
    expect(handed).toMatchObject([{ sequence: 2, configSequence: 1, attempt: 2 }]);
    await accepted.close();
    await open();
    expect(accepted.size).toBe(1);
  });

  it('probes an unreachable leader with one message per tick, and then sends all messages in order', async () => {
    isReachable = false;
    await accept('a', 'b');
    await turn();
    await accept('c');
    await tick(1);
    expect(takeHanded()).toEqual(['a', 'b', 'a']);
    isReachable = true;
    await tick(1);
    expect(handed.map(({ attempt }) => attempt)).toEqual([1, 1, 1]);
    expect(takeHanded()).toEqual(['a', 'b', 'c']);
  });

  it('does not treat messages as lost while this node cannot apply blocks, and reports a duplicate', async () => {
    await accept('a');
    await tick(1);
    await tick(60_000, true);
    expect(takeHanded()).toEqual(['a']);
    await tick(60_000);
    expect(takeHanded()).toEqual(['a']);
    write(tx('a'), tx('a'));
    expect(events).toEqual(['duplicate of a in block 0']);
  });

  it('applies backpressure when the queue is full, until a block makes room', async () => {
    const large = envelopeOf(TRANSACTION, 'large', new Uint8Array(8 << 20));
    await open({ durability: 'none' });
    accepted.leaderReady(2, 1);
    await Promise.all(Array.from({ length: 8 }, () => accepted.accept(large, 'normal', 0)));
    const room = accepted.waitForRoom().then(() => 'room');
    expect(await Promise.race([room, turn('full')])).toBe('full');
    write(large);
    expect(await room).toBe('room');
  });

  it('refuses a message that cannot be stored, and accepts the next message', async () => {
    vi.spyOn(PendingLog.prototype, 'append').mockRejectedValueOnce(new Error('ENOSPC'));
    await expect(accept('a')).rejects.toMatchObject({
      code: 'unavailable',
      message: 'failed to store the message: ENOSPC',
    });
    await accept('b');
    expect([accepted.size, takeHanded()]).toEqual([1, ['b']]);
  });

  it('deletes the files of accepted messages once the messages are in blocks', async () => {
    const ids = Array.from({ length: 30 }, (_, index) => `t${index}`);
    for (const id of ids) {
      await accept(id);
    }
    expect(readdirSync(folder.path).length).toBeGreaterThan(3);
    write(...ids.map(tx));
    await tick(1);
    expect(readdirSync(folder.path)).toHaveLength(1);
  });

  it('takes over the pending log of a release without Raft, and then no longer depends on raft_index', async () => {
    const { pending } = await unpackSingleOrderer(join(folder.path, 'old'));
    const options = { folder: join(folder.path, 'old/pending/mychannel') };
    await open({ ...options, raftIndex: 18 });
    await open({ ...options, raftIndex: 30 });
    accepted.leaderReady(1, 2);
    expect(takeHanded()).toEqual(pending);
  });
});
