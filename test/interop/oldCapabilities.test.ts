import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { legacyChain, titledCodes } from '../kit/blocks/legacyChain.ts';
import { packBlocks } from '../kit/blocks/packedBlocks.ts';
import { deliveringOrderer } from '../kit/orderer/deliveringOrderer.ts';
import { MemoryChain } from '../kit/orderer/memoryChain.ts';
import { chainInfo } from './channel.ts';
import { GoTools } from './goTools.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { organizationOf } from './organizationOf.ts';
import { until } from './until.ts';

const CHANNEL = 'upgraded';
const [THEIRS, OURS] = ['peer0.org1.example.com', 'peer1.org1.example.com'];

async function storedBlocks(network: InteropNetwork, host: string, height: number): Promise<BlockView[]> {
  const admin = network.peerOf(host);
  await until(`${host} has all blocks`, async () => (await chainInfo(admin, CHANNEL)).height === height).catch(
    (cause) => {
      throw new Error(network.log(host).slice(-4000), { cause });
    },
  );
  const org1 = network.organization('Org1');
  const { port } = org1.peers.find((one) => one.host === host)!;
  const tlsRoots = readFileSync(network.folder.organization(org1).tlsCaCertificate);
  const client = connect({ address: `127.0.0.1:${port}`, tlsRoots });
  const request = {
    client,
    service: 'peer',
    signer: organizationOf(network, 'Org1').client,
    channelId: CHANNEL,
  } as const;
  try {
    const signal = new AbortController().signal;
    return await Array.fromAsync(deliverBlocks({ ...request, signal, from: 0, to: height - 1 }));
  } finally {
    client.close();
  }
}

const hashes = (chain: readonly BlockView[]) => chain.slice(1).map(({ commitHash }) => hex(commitHash!));

// No orderer lets a client compose its blocks, so both peers pull them from a Deliver service of the test.
it.each((await GoTools.all()).map((tools) => [tools.release, tools] as const))(
  "gives a Go peer's validation codes and commit hashes under each capability from none to V2_0 (%s)",
  async (_release, tools) => {
    await using network = await InteropNetwork.start(tools, {
      material: 'ours',
      nodes: { [THEIRS]: 'go' },
      unused: ['orderer.example.com', 'peer0.org2.example.com'],
      organizations: { Org1: 2, Org2: 1 },
    });
    const { host, port } = network.orderer;
    const [org1, org2, orderers] = ['Org1', 'Org2', 'Orderer'].map((name) => organizationOf(network, name));
    const ordererAddress = `127.0.0.1:${port}`;
    const blocks = await legacyChain({
      channelId: CHANNEL,
      org1: org1!,
      org2: org2!,
      orderers: orderers!,
      ordererAddress,
    });
    const { certificate, key } = network.folder.organization(network.ordering).node(host).tls;
    const tls = { certificate: readFileSync(certificate), key: readFileSync(key) };
    await using _ = await deliveringOrderer(new MemoryChain(CHANNEL, blocks), ordererAddress, tls);
    writeFileSync(network.file('genesis.block'), blocks[0]!);
    for (const one of [THEIRS, OURS]) {
      await network.peerOf(one).run('channel', 'join', '-b', network.file('genesis.block'));
    }

    const theirs = await storedBlocks(network, THEIRS, blocks.length);
    // This is how `test/vectors/old-capabilities/crafted.br` is made.
    if (process.env['TEST_RECORD_TO'] !== undefined) {
      writeFileSync(process.env['TEST_RECORD_TO'], brotliCompressSync(packBlocks(theirs.map(({ bytes }) => bytes))));
    }
    const ours = await storedBlocks(network, OURS, blocks.length);
    expect(titledCodes(ours)).toEqual(titledCodes(theirs));
    expect(hashes(ours)).toEqual(hashes(theirs));
  },
);
