import { appendFileSync, copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import pino from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { networksOf } from '#app/config/networks.ts';
import { LEDGER_KEY_PREFIX } from '#collector/containers/containerContext.ts';
import { containerRecord } from '#collector/containers/signals/containerRecords.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { readVerification } from '#trace/checkpoints/verificationMarks.ts';
import { SIGN_IN_CHECKPOINT } from '#trace/checkpoints/signInMark.ts';
import { isBeingReplaced, replaceStoreFile } from '#store/sqlite/database/replaceFile.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { until } from '#test/kit/until.ts';
import { hasMasks } from '#trace/checkpoints/maskMarks.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { importFiles } from '../cli/imports/importFiles.ts';
import { askStore } from '../cli/store/refreshedStore.ts';
import { startService } from '../service.ts';
import { applyToEarlierStores } from './earlierStores.ts';
import { findRecreation, recreationSigns } from './findRecreation.ts';
import { RecreationWatch } from './recreationWatch.ts';
import { separateNetworks } from './separateNetworks.ts';

/** Networks of Go Fabric with the same names of nodes and channel, in the order of their creation. */
const [FIRST, SECOND, THIRD] = ['fabric-incidents', 'fabric-incidents-v2.5', 'fabric-incidents-bft'];
const BLOCKS = 14;

function newFolder(): string {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  return path;
}

/** Appends the beginning of a network to the logs in the folder, and replaces the blocks there. */
function play(network: string, folder: string): string[] {
  const [logs, blocks] = [join(folder, 'logs'), join(folder, 'blocks')];
  [logs, blocks].forEach((path) => mkdirSync(path, { recursive: true }));
  for (const name of readdirSync(vectorPath(network, 'logs'))) {
    const text = gunzipSync(readFileSync(vectorPath(network, 'logs', name))).toString();
    const end = text.search(new RegExp(`block \\[${BLOCKS}\\]|[Ss]eq(uence)?:? ${BLOCKS}\\b`));
    appendFileSync(join(logs, name.replace('.gz', '')), text.slice(0, text.lastIndexOf('\n', end) + 1));
  }
  for (let n = 0; n < BLOCKS; n++) {
    copyFileSync(vectorPath(network, 'blocks', `trade_${n}.block`), join(blocks, `trade_${n}.block`));
  }
  return [logs, blocks];
}

async function open(file = ':memory:', records: readonly StoredRecord[] = []): Promise<TraceStore> {
  const store = await openSqliteStore(file);
  onTestFinished(() => store.close());
  await store.append(records);
  return store;
}

async function recordsIn(store: TraceStore): Promise<readonly StoredRecord[]> {
  const { records, next } = await store.exportRecords(null, { limit: 5000 });
  expect(next).toBeNull();
  return records;
}

const imported = new Map<string, readonly StoredRecord[]>();

async function recordsOf(network: string): Promise<readonly StoredRecord[]> {
  if (!imported.has(network)) {
    const store = await open();
    const { signal } = new AbortController();
    await importFiles(store, { paths: play(network, newFolder()), signal, logLevel: 'error', quiet: true });
    imported.set(network, await recordsIn(store));
  }
  return imported.get(network)!;
}

const idsOf = (records: readonly StoredRecord[]) => new Set(records.map(({ id }) => id));
const find = async (...parts: (readonly StoredRecord[])[]) => findRecreation(await open(':memory:', parts.flat()));
const isBlock = ({ record }: StoredRecord) => record.ftl.source === 'block';

async function committed(store: TraceStore) {
  await store.refresh();
  const { items } = await store.traces({ limit: 500 });
  return items
    .filter(({ block }) => block !== null && block.number < BLOCKS)
    .map(({ txId, state, block, findings }) => ({ txId, state, block, findings }));
}

/** Builds a store in which the log of only one of three peers shows the second network. */
async function withStrayPeer() {
  const stray = (await recordsOf(SECOND)).filter(
    (one) => isBlock(one) || one.record['service.node.name']?.startsWith('peer1.org1'),
  );
  const store = await open(':memory:', [...(await recordsOf(FIRST)), ...stray]);
  const nodes = await store.nodes();
  const idOf = (name: string) => nodes.find(({ id }) => id.includes(name))!.id;
  return { store, strayId: idOf('peer1.org1'), silentId: idOf('peer0.org1') };
}

test('keeps the history if one of three peers has another genesis block', async () => {
  expect(await findRecreation((await withStrayPeer()).store)).toBeNull();
});

test.each([
  ['in a container', (id: string) => `${LEDGER_KEY_PREFIX}Docker peer ${id.split('/')[1]} trade`],
  ['pulled by name', (id: string) => `deliver:trade@${id}`],
  ['pulled by address', (id: string) => `deliver:trade@${id.split('/')[1]}:7051`],
])(
  'treats a peer without log lines as part of the new network once its ledger (%s) is on the new chain',
  async (_, keyOf) => {
    const { store, strayId, silentId } = await withStrayPeer();
    const findWith = async (id: string, network: string) => {
      const { record } = (await recordsOf(network)).findLast((one) => one.record.ftl.point === 'block.header')!;
      await store.append([], new Map([[keyOf(id), JSON.stringify({ hash: record.ftl.block!.hash })]]));
      return findRecreation(store);
    };
    expect(await findWith(strayId, SECOND)).toBeNull();
    expect(await findWith(silentId, FIRST)).toBeNull();
    expect(await findWith(silentId, SECOND)).toMatchObject({ genesis: { channel: 'trade' } });
  },
);

test('treats a peer as stopped while its own container is down, even if it logged no shutdown', async () => {
  const { store, silentId: node } = await withStrayPeer();
  let at = Date.parse('2026-12-27T00:00:00Z');
  const findAfter = async (role: 'peer' | 'couchdb', event: 'started' | 'exited') => {
    await store.append([containerRecord(at++, { event, node, role, workload: role })]);
    return findRecreation(store);
  };
  expect(await findAfter('couchdb', 'exited')).toBeNull();
  expect(await findAfter('peer', 'exited')).toMatchObject({ genesis: { channel: 'trade' } });
  expect(await findAfter('peer', 'started')).toBeNull();
});

test('keeps the history if the earlier chain grows after the new genesis block', async () => {
  const continued = (await recordsOf(FIRST)).map(({ id, record }) => ({
    id,
    record:
      record.ftl.block?.number === BLOCKS - 1 ? { ...record, '@timestamp': '2026-12-27T00:00:00.000000Z' } : record,
  }));
  expect(await find(continued, await recordsOf(SECOND))).toBeNull();
});

test('does not mistake conflicting blocks for a new network if there is no new genesis block', async () => {
  const fork = (await recordsOf(SECOND)).filter(({ record }) => record.ftl.block?.number !== 0);
  expect(await find(await recordsOf(FIRST), fork)).toBeNull();
});

test('suspects a recreated network when its peers join the channel again, before the new genesis block is read', async () => {
  const store = await open(':memory:', await recordsOf(FIRST));
  expect(await recreationSigns(store)).toBe(0);
  await store.append((await recordsOf(SECOND)).filter((one) => !isBlock(one)));
  expect(await recreationSigns(store)).toBe(1);
});

test('holds back alerts again at a later sign of a recreated network, but only after a pause', async () => {
  const first = await recordsOf(FIRST);
  const joins = first.filter(({ record: { ftl } }) => ftl.point === 'gossip.commit' && ftl.block?.number === 0);
  const store = await open(':memory:', first);
  const watch = new RecreationWatch(store, pino({ level: 'silent' }), true);
  watch.stop();
  const start = Date.now();
  const now = vi.spyOn(Date, 'now');
  onTestFinished(() => now.mockRestore());
  const isHeldAt = async (second: number, again: readonly StoredRecord[] = []) => {
    now.mockReturnValue(start + second * 1000);
    await store.append(again.map(({ id, record }) => ({ id: `${second}`.padStart(4, '0') + id.slice(4), record })));
    await watch.lookForSigns();
    return watch.isUndecided;
  };
  expect([await isHeldAt(0), await isHeldAt(1, joins), await isHeldAt(60)]).toEqual([false, true, true]);
  expect([await isHeldAt(61, joins), await isHeldAt(500), await isHeldAt(600, joins)]).toEqual([false, false, true]);
});

test.each([
  ['warning', 'all peers', 'peer'],
  ['warning', 'all peers that still commit', '.org1'],
  ['critical', 'one peer', 'peer1.org1'],
])('rates differing commit hashes without a genesis block as %s if they come from %s', async (severity, _, name) => {
  const first = (await recordsOf(FIRST)).filter((one) => one.record.ftl.block?.number !== 0);
  const again = first
    .filter(({ record }) => record.ftl.commit_hash !== undefined && record['service.node.name']?.includes(name))
    .map(({ id, record }) => ({
      id: id.slice(8) + id.slice(0, 8),
      record: {
        ...record,
        '@timestamp': '2026-12-27T00:00:00.000000Z',
        ftl: { ...record.ftl, commit_hash: 'ab'.repeat(32) },
      },
    }));
  const store = await open(':memory:', [...first, ...again]);
  const findings = (await committed(store)).flatMap((one) => one.findings);
  const conflicts = findings.filter(({ code }) => code === 'block_hash_diverges');
  expect(new Set(conflicts.map((one) => one.severity))).toEqual(new Set([severity]));
  const { incidents } = await readIncidents(store);
  expect(incidents.some(({ kind }) => kind === 'ledgers_diverge')).toBe(severity === 'critical');
});

test('recognises a new network from blocks alone, unless a followed ledger is still on the earlier chain', async () => {
  const blocks = [...(await recordsOf(FIRST)), ...(await recordsOf(SECOND))].filter(isBlock);
  const store = await open(':memory:', blocks);
  expect(await findRecreation(store)).toMatchObject({ genesis: { channel: 'trade' } });
  const { hash } = blocks.find(({ record }) => record.ftl.block?.number === BLOCKS - 1)!.record.ftl.block!;
  await store.append([], new Map([['deliver:trade@peer1:7051', JSON.stringify({ block: BLOCKS - 1, hash })]]));
  expect(await findRecreation(store)).toBeNull();
});

test('separates the records of three networks and preserves the journal and sign-in, even after an interrupted run', async () => {
  const file = join(newFolder(), 'ftl.db');
  const networks = [await recordsOf(FIRST), await recordsOf(SECOND), await recordsOf(THIRD)];
  const mixed = await open(file, networks.flat());
  await mixed.append([], new Map([[SIGN_IN_CHECKPOINT, 'on']]));
  const decided = { at: '2026-12-26T00:00:00.000Z', by: 'ann', verified: true };
  const entry = await mixed.addToJournal({ ...decided, kind: 'note', subject: 'trade', content: {} });
  await mixed.close();
  await expect(separateNetworks(file, AbortSignal.abort())).rejects.toThrow('aborted');
  writeFileSync(`${file}.unfinished`, 'left by a crash');
  const files = [await separateNetworks(file), await separateNetworks(file), file];
  for (const [n, path] of files.entries()) {
    const store = await open(path);
    const [records, own] = [await recordsIn(store), idsOf(networks[n]!)];
    expect([...own.difference(idsOf(records))]).toEqual([]);
    // The first and third networks have consenters with the same names and addresses. Their facts pass through the second store.
    const others = records
      .filter(({ id }) => !own.has(id))
      .map(({ record: { ftl } }) => `${ftl.point} ${ftl.sender?.kind}`);
    expect(others.filter((other) => other !== 'node.identity orderer')).toEqual([]);
    expect(await store.journal(0)).toEqual([entry]);
    expect((await store.checkpoints()).get(SIGN_IN_CHECKPOINT)).toBe('on');
    expect(await findRecreation(store)).toBeNull();
  }
  expect(existsSync(`${file}.unfinished`)).toBe(false);
});

test('applies retention and masks only to the stores of earlier networks, and continues after a damaged store', async () => {
  const folder = newFolder();
  const records = await recordsOf(FIRST);
  writeFileSync(join(folder, 'ftl-until-20200101T000000Z.db'), 'damaged');
  const earlier = await open(join(folder, 'ftl-until-20261226T044326Z.db'), records);
  const other = await open(join(folder, 'other-until-20261226T044326Z.db'), records);
  await earlier.saveIncidents([{ id: 'open', endedAt: null, json: '{}' }]);
  const keepFrom = async (day: string) => {
    const rules = { keepMs: Date.now() - Date.parse(day), masks: ['Owner'] };
    await applyToEarlierStores(join(folder, 'ftl.db'), rules, pino({ level: 'silent' }), new AbortController().signal);
    return [(await committed(earlier)).length > 0, (await earlier.incidentVersions()).size];
  };
  expect(await keepFrom('2026-12-24')).toEqual([true, 1]);
  expect(await keepFrom('2026-12-27')).toEqual([false, 0]);
  expect([await hasMasks(earlier), await hasMasks(other)]).toEqual([true, false]);
  expect(await recordsIn(other)).toHaveLength(records.length);
});

test('answers a command from the new store if the command runs while the networks are being separated', async () => {
  const file = join(newFolder(), 'ftl.db');
  await (await open(file)).close();
  writeFileSync(`${file}.unfinished`, 'left by a crash');
  expect(isBeingReplaced(file)).toBe(false);
  const { options } = loadOptions({ flags: { store: `sqlite:${file}` }, environment: {} });
  let answer: Promise<unknown> | undefined;
  await replaceStoreFile(file, async (successor) => {
    expect(isBeingReplaced(file)).toBe(true);
    answer = askStore(options, (store) => store.checkpoints('store'));
    const store = await open(successor);
    await store.append([], new Map([['store', 'new']]));
    await store.close();
  });
  expect(await answer).toEqual(new Map([['store', 'new']]));
});

test('follows a network that is created again while FTL runs, and keeps the earlier traces', async () => {
  const folder = newFolder();
  const [logs, blocks] = play(FIRST, folder);
  const configFile = join(folder, 'ftl.yaml');
  writeFileSync(configFile, JSON.stringify({ port: 0, store: `sqlite:${folder}/ftl.db`, logs, blocks }));
  const loaded = loadOptions({ flags: {}, environment: {}, configFile });
  const archive = Promise.withResolvers<string>();
  const ftl = await startService(
    loaded.options,
    networksOf(loaded),
    { collect: true, serve: true, onRecreated: (_, path) => archive.resolve(path) },
    pino({ level: 'error' }),
  );
  onTestFinished(() => ftl.stop());
  const running = () => ftl.networks()[0]!.network;
  const shows = async (store: TraceStore, network: string) => {
    const expected = await committed(await open(':memory:', await recordsOf(network)));
    expect(expected.length).toBeGreaterThanOrEqual(BLOCKS);
    await expect.poll(() => committed(store), { timeout: 60_000, interval: 250 }).toEqual(expected);
    await expect
      .poll(() => readVerification(store), { timeout: 20_000 })
      .toMatchObject([{ genesis: [expect.any(String)], runs: [{ first: 0, last: BLOCKS - 1 }], faults: [] }]);
  };
  await shows(running()!.store, FIRST);
  const before = running();
  play(SECOND, folder);
  await until(() => running() !== before);
  expect((await fetch(`${ftl.server!.url}/healthz`)).status).toBe(200);
  await shows(await open(await archive.promise), FIRST);
  await until(() => running() !== null);
  await shows(running()!.store, SECOND);
  expect(await (await fetch(`${ftl.server!.url}/healthz`)).json()).toMatchObject({
    status: 'OK',
    failed_checks: [{ component: 'new-network', reason: expect.stringMatching(/ in ftl-until-20261226T\d{6}Z\.db/) }],
  });
  expect(await (await fetch(`${ftl.server!.url}/metrics`)).text()).toContain('ftl_collector_records_total');
});
