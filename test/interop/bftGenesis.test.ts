import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { createNetwork } from '#localnet/createNetwork.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { bftReleases } from './bftReleases.ts';
import { remakeGenesis, writeConfigtx } from './goMaterial.ts';

const parent = temporaryFolder();
afterAll(() => parent.remove());

const bft = await bftReleases();
const BATCH = { timeout: '200ms', maxMessageCount: 10 };
const hex = (bytes?: Uint8Array): string => Buffer.from(bytes ?? []).toString('hex');

/** Returns the ordering configuration without the organisations, whose policies `configtx.yaml` chooses freely. */
function orderingOf(folder: NetworkFolder): unknown {
  const root = ChannelBundle.fromBlock(BlockView.fromBytes(readFileSync(folder.genesisBlock('c')))).config.channelGroup;
  return [root, root?.groups.get('Orderer')].map((group) => ({
    groups: new Set(group?.groups.keys()),
    values: new Map(Array.from(group?.values ?? [], ([key, one]) => [key, { ...one, value: hex(one.value) }])),
    policies: new Map(
      Array.from(group?.policies ?? [], ([key, { modPolicy, policy }]) => [
        key,
        [modPolicy, policy?.type, hex(policy?.value)],
      ]),
    ),
  }));
}

it.each(bft.cases.flatMap(([release, tools]) => [4, 7].map((orderers) => [release, orderers, tools] as const)))(
  'writes the same BFT configuration as configtxgen %s with its default options and %i orderers',
  bft.options,
  async (release, orderers, tools) => {
    const folder = new NetworkFolder(join(parent.path, `${release}-${orderers}`));
    const channels = [{ name: 'c', consensus: 'bft', batch: BATCH }];
    const layout = await createNetwork(folder.path, JSON.stringify({ orderers, channels }));
    const ours = orderingOf(folder);
    writeConfigtx(folder, layout, { bft: true });
    const file = join(folder.path, 'configtx.yaml');
    const configtx = parse(readFileSync(file, 'utf8'));
    delete configtx.Profiles.c.Orderer.SmartBFT;
    writeFileSync(file, stringify(configtx));
    await remakeGenesis(tools, folder, layout);
    expect(ours).toEqual(orderingOf(folder));
  },
);
