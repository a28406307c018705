import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { SNAPSHOT_FILES } from '#node/ledger/snapshots/snapshotMetadata.ts';
import { readStateRecords } from '#node/ledger/snapshots/stateRecords.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import { deliveringOrderer } from '../kit/orderer/deliveringOrderer.ts';
import { MemoryChain } from '../kit/orderer/memoryChain.ts';
import type { InteropNetwork } from './interopNetwork.ts';
import { organizationOf } from './organizationOf.ts';
import { until } from './until.ts';

export const VALIDATOR = 'peer0.org1.example.com';
const LIMIT_MS = 120_000;

export interface ValidatingPeer extends AsyncDisposable {
  /** Returns the peer's copy of the block. */
  commit(block: Uint8Array): Promise<BlockView>;
  /** Like `commit`, but returns null once the peer has logged this refusal. */
  attempt(block: Uint8Array, refusal: RegExp): Promise<BlockView | null>;
  /** The peer's state after the last block, from a snapshot. */
  state(): Promise<VersionedEntry[]>;
}

/** Starts the peer with an empty ledger. No orderer lets a client compose its blocks, so the peer pulls them from the test. */
export async function validatingPeer(
  network: InteropNetwork,
  channelId: string,
  genesis: Uint8Array,
  maker = network.makerOf(VALIDATOR),
): Promise<ValidatingPeer> {
  await using stack = new AsyncDisposableStack();
  const { data } = network.folder.node(VALIDATOR);
  const chain = new MemoryChain(channelId, [genesis]);
  const { certificate, key } = network.folder.organization(network.ordering).node(network.orderer.host).tls;
  const tls = { certificate: readFileSync(certificate), key: readFileSync(key) };
  stack.use(await deliveringOrderer(chain, `127.0.0.1:${network.orderer.port}`, tls));
  rmSync(data, { recursive: true, force: true });
  stack.defer(() => network.stopNode(VALIDATOR, 'SIGKILL'));
  await network.replaceNode(VALIDATOR, maker);
  const admin = network.peerOf(VALIDATOR);
  writeFileSync(network.file('genesis.block'), genesis);
  await admin.run('channel', 'join', '-b', network.file('genesis.block'));

  const org1 = network.organization('Org1');
  const tlsRoots = readFileSync(network.folder.organization(org1).tlsCaCertificate);
  const client = stack.adopt(connect({ address: `127.0.0.1:${org1.peers[0]!.port}`, tlsRoots }), (one) => one.close());
  const signer = organizationOf(network, 'Org1').client;
  const request = { client, service: 'peer', signer, channelId, signal: AbortSignal.timeout(LIMIT_MS) } as const;
  const stored = deliverBlocks({ ...request, from: 1 })[Symbol.asyncIterator]();
  const resources = stack.move();
  const commit = async (block: Uint8Array): Promise<BlockView> => {
    chain.add(block);
    const { value } = await stored.next().catch((cause: unknown) => {
      throw new Error(network.log(VALIDATOR).slice(-4000), { cause });
    });
    return value as BlockView;
  };
  return {
    commit,
    async attempt(block, refusal) {
      const { length } = network.log(VALIDATOR);
      const hasRefused = () => refusal.test(network.log(VALIDATOR).slice(length));
      const outcome: { block: BlockView | null } = { block: null };
      // A peer that refuses a block may exit, which ends the stream.
      commit(block).then(
        (one) => (outcome.block = one ?? null),
        () => {},
      );
      await until(
        'the peer commits or refuses the block',
        () => outcome.block !== null || hasRefused(),
        LIMIT_MS,
      ).catch((cause: unknown) => {
        throw new Error(network.log(VALIDATOR).slice(length, length + 4000), { cause });
      });
      return outcome.block;
    },
    async state() {
      await admin.run('snapshot', 'submitrequest', '-c', channelId, ...network.peerFlag(VALIDATOR));
      const folder = join(data, 'snapshots/completed', channelId, String(chain.height - 1));
      await until('the snapshot is complete', () => existsSync(folder));
      const files = [SNAPSHOT_FILES.publicState, SNAPSHOT_FILES.privateHashes].filter(([name]) =>
        existsSync(join(folder, name)),
      );
      return (await Promise.all(files.map((names) => Array.fromAsync(readStateRecords(folder, names))))).flat();
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
