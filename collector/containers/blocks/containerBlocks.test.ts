import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { encodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { CollectorRig, range } from '#test/kit/collector/collectorRig.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import { MemoryPlatform } from '#test/kit/collector/memoryPlatform.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { sourceCompliance } from '../../source.compliance.ts';

const RECORDING = 'fabric-v2.5.9';
const CHAINS = '/var/hyperledger/production/ledgersData/chains/chains';
const FILE = `${CHAINS}/mychannel/blockfile_000000`;
const TRADE = 'fabric-incidents/blocks/trade_#.block';

const blockOf = (number: number, pattern = `${RECORDING}/blocks/mychannel_#.pb`) =>
  BlockView.fromBytes(readFileSync(vectorPath(pattern.replace('#', String(number)))));
const ledger = (from: number, to: number, pattern?: string) =>
  Buffer.concat(range(from, to).map((number) => encodeRecord(blockOf(number, pattern)).record));
const headersIn = ({ store }: CollectorRig) =>
  [...store.records.values()].flatMap(({ record: { ftl } }) =>
    ftl.point === 'block.header' ? Number(ftl.block?.number) : [],
  );
const logOf = (file: string) => gunzipSync(readFileSync(vectorPath(RECORDING, 'logs', file))).toString();

function connect(to: CollectorRig): MemoryPlatform {
  const made = new MemoryPlatform();
  to.options = { logs: [], docker: true };
  to.modules = { platform: made };
  return made;
}

let rig: CollectorRig;
let platform: MemoryPlatform;
beforeEach(() => {
  rig = new CollectorRig();
  platform = connect(rig);
});
afterEach(() => rig.remove());
const untilHeaders = (count: number) => rig.until(() => headersIn(rig).length >= count);
const found = () => rig.collector.status().inventories[0]?.nodes ?? [];

sourceCompliance('a ledger in a container', (own) => {
  const { files } = connect(own).add({ name: 'peer0' });
  return { offer: (_from, to) => void files.set(FILE, ledger(0, to)), stored: () => headersIn(own) };
});

sourceCompliance("a ledger in a container's volume", (own) => {
  Object.assign(connect(own), { localPath: (_: unknown, path: string) => Promise.resolve(own.path(path)) }).add({
    name: 'peer0',
  });
  mkdirSync(dirname(own.path(FILE)), { recursive: true });
  writeFileSync(own.path(FILE), '');
  return {
    offer: (from, to) => writeFileSync(own.path(FILE), ledger(from, to), { flag: 'a' }),
    stored: () => headersIn(own),
  };
});

it('follows a ledger with a half-written block, a second file and a channel that is added later, and does not copy unchanged files again', async () => {
  const { files } = platform.add({ name: 'peer0' }, { [FILE]: ledger(0, 3).subarray(0, -10) });
  await rig.start();
  await untilHeaders(2);
  files.set(FILE, ledger(0, 3)).set(FILE.replace(/0$/, '1'), ledger(3, 5));
  await untilHeaders(5);
  files.set(`${CHAINS}/trade/blockfile_000000`, ledger(0, 2, TRADE));
  await untilHeaders(7);
  await rig.collector.untilCaughtUp();
  expect(headersIn(rig)).toEqual([0, 1, 2, 3, 4, 0, 1]);
  expect(found()[0]?.channels).toEqual(['mychannel', 'trade']);
  const { stats } = platform;
  await rig.until(() => platform.stats > stats + 10);
  platform.copied.length = 0;
  platform.stats = 0;
  await rig.until(() => platform.stats > 10);
  expect(platform.copied).toEqual([]);
});

it('reports "no channel yet" for a new peer, but not for a peer whose ledger has vanished', async () => {
  const { files } = platform.add({ name: 'peer0' });
  await rig.start();
  await rig.until(() => found()[0]?.lacks.blocks !== undefined);
  files.set(FILE, ledger(0, 2));
  await untilHeaders(2);
  await rig.collector.untilCaughtUp();
  files.delete(FILE);
  await rig.until(() => found()[0]?.channels.length === 0);
  expect(found()[0]?.lacks.blocks).toBeUndefined();
});

it('does not retry the unreadable ledger of a stopped peer until the engine has reconnected', async () => {
  platform.kill(platform.add({ name: 'peer0' }, { [FILE]: ledger(0, 2) }));
  platform.add({ name: 'peer1' });
  const stat = platform.stat!;
  let refusals = 0;
  platform.stat = (container, path) =>
    container.name === 'peer0' ? Promise.reject(new Error(`refusal ${++refusals}`)) : stat(container, path);
  await rig.start();
  await rig.until(() => platform.stats > 5);
  expect(refusals).toBe(3);
  platform.fail(new Error('connection refused'));
  await rig.until(() => rig.collector.status().inventories[0]?.problems.length === 1);
  platform.stat = stat;
  platform.fail(null);
  await untilHeaders(2);
});

it.each([2, 9])('reads from block 0 again when a ledger of 4 blocks was recreated with %i blocks', async (count) => {
  const file = `${CHAINS}/trade/blockfile_000000`;
  const old = platform.add({ name: 'peer0' }, { [file]: ledger(0, 4, TRADE) });
  await rig.start();
  await untilHeaders(4);
  platform.remove(old);
  platform.add({ name: 'peer0', id: 'new' }, { [file]: ledger(0, count, TRADE.replace('/', '-v2.5/')) });
  await untilHeaders(4 + count);
  expect(headersIn(rig)).toEqual([...range(0, 4), ...range(0, count)]);
});

it('decodes the copy of another peer only if its validation codes differ', async () => {
  const block = blockOf(5);
  const differing = block.withMetadata(
    block.metadata.with(
      2,
      block.transactionsFilter.map(() => 11),
    ),
  );
  platform.add({ name: 'peer0' }, { [FILE]: ledger(0, 6) });
  platform.add({ name: 'peer1' }, { [FILE]: Buffer.concat([ledger(0, 5), encodeRecord(differing).record]) });
  await (await rig.start()).untilCaughtUp();
  expect(await rig.metric('ftl_collector_block_files_total')).toBe(7);
});

it('reads only the contents of earlier blocks again when contents are switched on', async () => {
  const { files } = platform.add({ name: 'peer0' }, { [FILE]: ledger(0, 17) });
  await (await rig.start()).untilCaughtUp();
  await rig.stop();
  rig.store.records.clear();
  files.set(FILE, ledger(0, 18));
  await (await rig.start({ contents: { chaincodes: ['*'], masks: [], maxValueBytes: 64 } })).untilCaughtUp();
  const contents = [...rig.store.records.values()].filter(({ record }) => record.ftl.point === 'block.contents');
  expect(new Set(contents.map(({ record }) => record.ftl.block?.number)).size).toBeGreaterThan(5);
  expect(headersIn(rig)).toEqual([17]);
});

async function tracesOf(store: TraceStore) {
  const { items } = await store.traces({ limit: 200 });
  // Compare only transactions in blocks, because only a collector that follows the logs can settle the others.
  return Promise.all(items.filter(({ block }) => block !== null).map((key) => store.trace(key)));
}
const nodeIdsOf = async (store: TraceStore) => (await store.nodes()).map(({ id }) => id).toSorted();

it("gives the same traces and nodes as Go Fabric's logs and blocks in files", async () => {
  for (const file of readdirSync(vectorPath(RECORDING, 'logs'))) {
    const name = file.replace('log.gz', 'example.com');
    const env = { CORE_PEER_ID: name, CORE_PEER_LOCALMSPID: `Org${/org(\d)/.exec(name)?.[1]}MSP` };
    // The orderer's settings are unknown, as if they were in a Secret.
    const spec = name.startsWith('peer') ? { name, env } : { name: 'ordering', command: ['orderer'] };
    platform.write(platform.add(spec, { [FILE]: ledger(0, 18) }), logOf(file));
  }
  const [store, imported] = [await openSqliteStore(rig.path('ftl.db')), await importedRecording(RECORDING)];
  onTestFinished(() => store.close().then(() => imported.close()));
  rig.modules = { platform, store };
  await (await rig.start()).untilCaughtUp();
  const ids = found().map(({ id }) => id);
  await rig.stop();
  const expected = await tracesOf(imported);
  expect(expected.length).toBeGreaterThan(15);
  expect(await tracesOf(store)).toEqual(expected);
  expect(await nodeIdsOf(store)).toEqual(await nodeIdsOf(imported));
  expect(ids).toHaveLength(5);
  expect(await nodeIdsOf(imported)).toEqual(expect.arrayContaining(ids));
});

it("tells apart the nodes in Microfab's rotated log, and gives them their certificates' IDs", async () => {
  const fab = platform.add({ name: 'fab', image: 'microfab' });
  for (const [prefix, file] of Object.entries({ org1peer: 'peer0.org1.log.gz', orderer: 'orderer1.log.gz' })) {
    const lines = logOf(file)
      .split('\n')
      .filter((line) => /Committed block|Writing block/.test(line));
    platform.write(fab, lines.map((line) => `[${prefix.padStart(16)}] ${line}`).join('\n'));
  }
  platform.kill(fab);
  const store = await openSqliteStore(rig.path('ftl.db'));
  onTestFinished(() => store.close());
  rig.modules = { platform, store };
  await (await rig.start()).untilCaughtUp();
  expect(await nodeIdsOf(store)).toEqual(['OrdererMSP/Orderer Orderer', 'Org1MSP/Org1 Peer']);
  expect(found().map(({ id }) => id)).toEqual(await nodeIdsOf(store));
});
