import { hash } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { OptionKey } from '#app/config/options.ts';
import type { SOURCES } from '#app/config/options/collectorOptions.ts';
import type { RunningNetwork } from '#app/runningNetwork.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { freePorts } from '#localnet/ports.ts';
import { ownLine } from '#test/kit/collector/collectorRig.ts';
import { startLoadedService } from '#test/kit/collector/loadedService.ts';
import { filebeatEvents, LumberjackClient } from '#test/kit/collector/lumberjackClient.ts';
import { certificateOf, keyOf, profileOf, walletEntry, writeAt } from '#test/kit/collector/profileFiles.ts';
import { standInContainer } from '#test/kit/collector/standInContainer.ts';
import { BLOCKS, standInPeer, user } from '#test/kit/collector/standInPeer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';

interface Feed {
  readonly settings: Readonly<Partial<Record<OptionKey, unknown>>>;
  /** Offers the transaction with this number, which counts from 1, and returns its ID. */
  offer(number: number): string | Promise<string>;
}

/** The number of the line that each log has before FTL starts. It is far above the numbers of the load's lines. */
const OLD_LINE = 1_000_000;
const txIdOfLine = (seq: number): string => hash('sha256', String(seq));

function lineFeed(settings: Feed['settings'], write: (line: string, at?: Date) => void): Feed {
  write(ownLine(OLD_LINE), new Date(Date.now() - 60_000));
  return { settings, offer: (number) => (write(ownLine(OLD_LINE + number)), txIdOfLine(OLD_LINE + number)) };
}

function blockFeed(settings: Feed['settings'], add: (block: Uint8Array, number: number) => unknown): Feed {
  return {
    settings: { ...settings, contents: '*', contentsMask: 'Owner' },
    offer(number) {
      add(BLOCKS[number]!, number);
      return BlockView.fromBytes(BLOCKS[number]!).envelopes[0]!.channelHeader.txId;
    },
  };
}

/** The type demands an entry for each source. Null is for a source that this file cannot move. */
const FEEDS: Readonly<Record<(typeof SOURCES)[number], ((folder: string) => Feed | Promise<Feed>) | null>> = {
  logs: (folder) =>
    lineFeed({ logs: [join(folder, 'own.log')] }, (line) => appendFileSync(join(folder, 'own.log'), line)),
  blocks(folder) {
    const add = (block: Uint8Array, number: number) => writeAt(join(folder, `blocks/mychannel_${number}.block`), block);
    add(BLOCKS[0]!, 0);
    return blockFeed({ blocks: join(folder, 'blocks') }, add);
  },
  async deliver(folder) {
    const { chain, server } = await standInPeer(1);
    writeAt(join(folder, 'msp/signcerts/user.pem'), certificateOf(user));
    writeAt(join(folder, 'msp/keystore/user.pem'), keyOf(user));
    const deliver = [{ address: server.address, mspId: 'Org1MSP', msp: join(folder, 'msp') }];
    return blockFeed({ deliver }, (block) => chain.add(block));
  },
  async profile(folder) {
    const { chain, server } = await standInPeer(1);
    const profile = writeAt(join(folder, 'profile.json'), profileOf({ peer0: { url: `grpc://${server.address}` } }));
    const wallet = writeAt(join(folder, 'user.id'), walletEntry(user));
    return blockFeed({ profile, wallet }, (block) => chain.add(block));
  },
  async docker() {
    const container = await standInContainer();
    vi.stubEnv('DOCKER_HOST', `tcp://127.0.0.1:${container.port}`);
    return lineFeed({ docker: true }, container.write);
  },
  async kubernetes(folder) {
    const container = await standInContainer();
    const cluster = { server: `http://127.0.0.1:${container.port}`, 'insecure-skip-tls-verify': true };
    const config = {
      clusters: [{ name: 'test', cluster }],
      users: [{ name: 'test', user: {} }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
      'current-context': 'test',
    };
    vi.stubEnv('KUBECONFIG', writeAt(join(folder, 'kubeconfig'), config));
    return lineFeed({ kubernetes: true }, container.write);
  },
  async beats() {
    const [port] = (await freePorts(1)) as [number];
    return {
      settings: { beats: `tcp://127.0.0.1:${port}` },
      async offer(number) {
        const client = await LumberjackClient.connect({ port });
        await client.send(filebeatEvents(Buffer.from(ownLine(OLD_LINE + number)), `/logs/${number}.log`));
        client.cut();
        return txIdOfLine(OLD_LINE + number);
      },
    };
  },
  // It needs Elasticsearch.
  inbox: null,
  // A collector with this source stays in the main thread.
  otlp: null,
};

const has = async ({ store }: RunningNetwork, txId: string) => (await store.find(txId)).length > 0;

it('reads each source in the collector thread and after the return, and still skips what came before `from: end`', async () => {
  const own = temporaryFolder();
  onTestFinished(own.remove);
  onTestFinished(() => void vi.unstubAllEnvs());
  const feeds = new Map<string, Feed>();
  for (const [name, open] of Object.entries(FEEDS)) {
    if (open !== null) {
      feeds.set(name, await open(own.path));
    }
  }
  // Each source has a network of its own. All of them also follow the log with the load, because only busy networks move.
  const ftl = await startLoadedService((folder) => {
    const networks = Array.from(feeds, ([name, { settings }]) => [
      name,
      { ...settings, logs: [join(folder, 'peer0.log'), settings.logs ?? []].flat() },
    ]);
    return `store: sqlite:${folder}/ftl.db\nfrom: end\nnetworks: ${JSON.stringify(Object.fromEntries(networks))}\n`;
  });
  const networks = ftl.service.networks();
  const those = async (fits: (network: RunningNetwork, name: string) => unknown) => {
    const fitting = await Promise.all(networks.map(({ network, name }) => network && fits(network, name!)));
    return networks.filter((_, at) => fitting[at]).map(({ name }) => name);
  };
  const all = [...feeds.keys()];
  async function expectEachToRead(number: number): Promise<void> {
    const offered = new Map<string, string>();
    for (const [name, feed] of feeds) {
      offered.set(name, await feed.offer(number));
    }
    await expect.poll(() => those((network, name) => has(network, offered.get(name)!))).toEqual(all);
  }
  const inMainThread = () => those(({ collector }) => collector?.isMovable);

  // The first heartbeat of a collector follows its search for the ends of the logs.
  await expect.poll(() => those(async ({ store }) => (await store.checkpoints(HEARTBEAT_PREFIX)).size)).toEqual(all);
  ftl.setLoad('high');
  await expect.poll(async () => (ftl.write(1), await ftl.threads.balance(), inMainThread())).toEqual([]);
  await expectEachToRead(1);
  expect([ftl.workers.size, await inMainThread()]).toEqual([2, []]);

  ftl.setLoad('low');
  await expect.poll(inMainThread).toEqual(all);
  await expectEachToRead(2);
  expect(await those((network) => has(network, txIdOfLine(OLD_LINE)))).toEqual([]);
  expect(ftl.log.filter(({ level }) => level >= 50)).toEqual([]);
});
