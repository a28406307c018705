import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, expect, it } from 'vitest';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { BlockPipeline } from '#node/commit/blockPipeline.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import type { CheckpointResult } from '#node/ledger/state/checkpointSchedule.ts';
import { privateNamespace } from '#fabric/state/namespaces.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { VirtualClock } from '../kit/gossip/virtualClock.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { until } from '../kit/until.ts';
import { commitAll, recordedChain, stateOf, testLedger } from './commitBlocks.ts';
import { CHANNEL, MAJORITY, ownChannel, put, transaction } from './commitNetwork.ts';
import { hashed, rwsetOf } from './privateDataBlocks.ts';

const CHILD = join(import.meta.dirname, '../kit/blocks/checkpointingChild.ts');
const SECRET = [{ tx: 0, collections: [{ namespace: 'basic', collection: 'few', rwset: rwsetOf('secret') }] }];
const secret = (ledger: PeerLedger) => ledger.state.get(privateNamespace('basic', 'few'), 'secret');

const secretWrite = () =>
  transaction([{ ...put('s'), reads: [{ key: 's', version: null }], collections: [hashed('few', 'secret')] }]);

/** Creates a ledger with a fake clock, whose checkpoint includes blocks 0 and 1. */
async function running(blockToLive = 0) {
  const channel = await ownChannel({ state: 'memory' }, [
    { name: 'basic', policy: MAJORITY, collections: [{ name: 'few', blockToLive }] },
  ]);
  await channel.ledger.close();
  const [clock, results, copy] = [new VirtualClock(), [] as CheckpointResult[], temporaryFolder()];
  const options = { folder: channel.folder, channelId: CHANNEL, state: 'memory' } as const;
  const onCheckpoint = (_: string, result: CheckpointResult) => results.push(result);
  const ledger = await PeerLedger.open({ ...options, checkpoints: { clock, onCheckpoint } });
  const pipeline = await BlockPipeline.open({}, { ledger });
  const commit = (envelopes: Uint8Array[], privateData: typeof SECRET = []) =>
    pipeline.commit({ view: BlockView.fromBytes(channel.maker.next(envelopes)), privateData });
  return {
    ledger,
    clock,
    checkpoints: join(channel.folder, 'ftlStateCheckpoint'),
    put: (key: string) => commit([transaction([put(key)])]),
    /** The second transaction conflicts with the first. */
    putSecret: (data: typeof SECRET) => commit([secretWrite(), secretWrite()], data),
    async checkpoint() {
      await clock.run(MINUTE_MS);
      await until(() => results.length > 0);
      return results.pop();
    },
    /** Opens the files as a kill would leave them. */
    async crashed() {
      cpSync(channel.folder, copy.path, { recursive: true });
      const replayed: number[] = [];
      const onRecovery = ({ block }: { readonly block: number }) => replayed.push(block);
      return Object.assign(await PeerLedger.open({ ...options, folder: copy.path, onRecovery }), { replayed });
    },
    async [Symbol.asyncDispose]() {
      await ledger.close();
      copy.remove();
      await channel[Symbol.asyncDispose]();
    },
  };
}

describe('checkpoints of a state in memory', () => {
  it('a killed process replays only the blocks after the last checkpoint, and reaches the same state', async () => {
    using folder = temporaryFolder();
    const child = spawn(process.execPath, [CHILD, folder.path], { stdio: ['ignore', 'pipe', 'inherit'] });
    const ended = once(child, 'close');
    let checkpoint = -1;
    for await (const line of createInterface(child.stdout)) {
      checkpoint = Number(line);
      if (!(checkpoint < 8)) {
        break;
      }
    }
    child.kill('SIGKILL');
    await ended;
    expect(checkpoint).toBeGreaterThanOrEqual(8);

    const { channel: channelId, blocks } = recordedChain('v3.1.5');
    const replayed: number[] = [];
    const onRecovery = ({ block }: { readonly block: number }) => replayed.push(block);
    await using ledger = await PeerLedger.open({ folder: folder.path, channelId, state: 'memory', onRecovery });
    expect(replayed.filter((block) => block <= checkpoint)).toEqual([]);
    await using undisturbed = await testLedger();
    await commitAll(undisturbed.pipeline, blocks.slice(0, ledger.height));
    expect(await stateOf(ledger)).toEqual(await stateOf(undisturbed.ledger));
  }, 120_000);

  it('writes a checkpoint a minute after a change, and none while nothing changes', async () => {
    await using peer = await running();
    expect(peer.clock.pending).toBe(0);
    await peer.put('a');
    await peer.put('b');
    expect(await peer.checkpoint()).toMatchObject({ block: 3 });
    expect(peer.clock.pending).toBe(0);
    await peer.put('c');
    await using again = await peer.crashed();
    expect(again.replayed).toEqual([4]);
    expect(await stateOf(again)).toEqual(await stateOf(peer.ledger));
  });

  it('retries a failed checkpoint while commits continue', async () => {
    await using peer = await running();
    const obstacle = join(peer.checkpoints, `${CHANNEL}.new`);
    mkdirSync(obstacle);
    await peer.put('a');
    expect(await peer.checkpoint()).toHaveProperty('error');
    await peer.put('b');
    rmdirSync(obstacle);
    expect(await peer.checkpoint()).toMatchObject({ block: 3 });
  });

  it('loses no private data that arrived after the checkpoint for an earlier block', async () => {
    await using peer = await running();
    const { transactions } = await peer.putSecret(SECRET.map(({ collections }) => ({ tx: 1, collections })));
    expect(transactions.map(({ codeName }) => codeName)).toEqual(['VALID', 'MVCC_READ_CONFLICT']);
    await peer.checkpoint();
    await peer.ledger.reconcile([{ block: 2, data: SECRET }], []);
    await using again = await peer.crashed();
    expect(await secret(again)).not.toBeNull();
    expect(await stateOf(again)).toEqual(await stateOf(peer.ledger));
    await peer.checkpoint();
    expect(readdirSync(peer.checkpoints)).toEqual([CHANNEL]);
  });

  it('does not restore private data that has expired since the checkpoint', async () => {
    await using peer = await running(1);
    await peer.putSecret(SECRET);
    await peer.checkpoint();
    // The private data store removes expired data with every hundredth block.
    while (peer.ledger.height <= 100) {
      await peer.put('a');
    }
    await using again = await peer.crashed();
    expect(await secret(again)).toBeNull();
    expect(await stateOf(again)).toEqual(await stateOf(peer.ledger));
  });
});
