import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { certificateChanges } from '#diagnosis/configuration/certificateChanged.ts';
import { readVerdict } from '#diagnosis/verdict/readVerdict.ts';
import { visibleDecisions } from '#server/visibility/visibleDecisions.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { currentCertificates } from '#trace/topology/certificates.ts';
import { endorsersIn, importSharedNames, SHARING_PEERS } from '../kit/trace/sharedNames.ts';

const ORDERERS = [1, 2, 3].map((number) => `OrdererMSP/orderer${number}.example.com`);

const folder = mkdtempSync(join(tmpdir(), 'ftl-names-'));
const stores: TraceStore[] = [];
afterAll(async () => {
  await Promise.all(stores.map((store) => store.close()));
  rmSync(folder, { recursive: true, force: true });
});

async function open(name: string): Promise<TraceStore> {
  stores.push(await openSqliteStore(join(folder, name)));
  return stores.at(-1)!;
}

const idsOf = async (store: TraceStore) => (await store.nodes()).map(({ id }) => id);
const changesIn = async (store: TraceStore) =>
  certificateChanges(await store.certificates()).map(({ subject }) => subject);

describe('a network whose nodes share common names', () => {
  let store: TraceStore;
  beforeAll(async () => {
    store = await open('whole.db');
    // Import the blocks first, so that their summaries must be recomputed.
    await importSharedNames(store, 'blocks');
    await importSharedNames(store, 'logs');
  });

  test('lists each node once after its address changes or its certificate is renewed', async () => {
    expect(await idsOf(store)).toEqual([...ORDERERS, ...SHARING_PEERS]);
    expect(await endorsersIn(store)).toEqual(SHARING_PEERS);
  });

  test('names the leader and the lost quorum', async () => {
    const { ended, areas } = await readVerdict(store);
    expect(ended.map(({ kind }) => kind)).toEqual(['quorum_lost']);
    expect(areas.slice(0, 2).map(({ state, hint }) => [state, hint])).toEqual([
      ['ok', null],
      ['ok', null],
    ]);
    expect((await store.leaders()).findLast(({ kind }) => kind === 'consensus')?.node).toBe(ORDERERS[1]);
  });

  test('reports only the certificate that was renewed as changed and replaced', async () => {
    expect(await changesIn(store)).toEqual([SHARING_PEERS[0]]);
    const replaced = (await store.certificates()).filter(({ newer }) => newer !== null);
    expect(replaced.map(({ identity }) => identity)).toEqual([SHARING_PEERS[0]]);
  });

  test('keeps the expired certificates of a shared name until each of them has a newer certificate', async () => {
    const old = (await store.certificates()).filter(({ use, role }) => use === 'tls' && role === 'orderer');
    const dates = { notBefore: '2027-12-01T00:00:00.000Z', notAfter: '2028-12-01T00:00:00.000Z' };
    const renewed = old.map((one) => Object.assign({}, one, dates));
    const now = Date.parse('2028-02-01T00:00:00Z');
    expect(currentCertificates([...old, ...renewed.slice(1)], now)).toHaveLength(5);
    expect(currentCertificates([...old, ...renewed], now)).toEqual(renewed);
  });

  test('shows an account of one organisation the certificates of its own peers only', async () => {
    const visibility = { organizations: ['Org2MSP'], channels: null };
    const limited = new VisibleStore(store, visibility, visibleDecisions(visibility));
    const certificates = await limited.certificates();
    expect(new Set(certificates.flatMap(({ role, identity }) => (role === 'peer' ? identity : [])))).toEqual(
      new Set(SHARING_PEERS.slice(2)),
    );
    const shown = (await limited.nodes()).filter(({ hidden }) => hidden === undefined);
    expect(shown.map(({ id }) => id)).toEqual(SHARING_PEERS.slice(2));
  });

  test('says that the signer of a block is unknown', async () => {
    expect((await store.block('mychannel', 4))?.signedBy).toEqual(['OrdererMSP/unknown orderer 1be3021c']);
  });
});

test('names consenters by their addresses, and names no endorser, when only blocks are known', async () => {
  const store = await open('blocks.db');
  await importSharedNames(store, 'blocks');
  expect(await idsOf(store)).toEqual([22010, 22020, 22030].map((port) => `OrdererMSP/127.0.0.1:${port}`));
  expect(await endorsersIn(store)).toEqual(Array(5).fill(expect.stringMatching(/^Org[12]MSP\/unknown peer \w{8}$/)));
  expect(await changesIn(store)).toEqual([]);
});

test('invents no node for the TLS names in logs', async () => {
  const store = await open('logs.db');
  await importSharedNames(store, 'logs');
  expect(await idsOf(store)).toEqual([...ORDERERS, ...SHARING_PEERS]);
});

test('repairs shared node names once in a store that an earlier release wrote for a Kubernetes cluster', async () => {
  const vector = new URL('../vectors/stores/sqlite-8-shared-names.db.gz', import.meta.url);
  writeFileSync(join(folder, 'former.db'), gunzipSync(readFileSync(vector)));
  const store = await open('former.db');
  expect(await endorsersIn(store)).toContain('Org1MSP/peer');
  await refreshAll(store);

  const peers = ['Org1MSP/org1-peer0.fabric', 'Org1MSP/org1-peer1.fabric', 'Org2MSP/peer'];
  const nodes = [...[1, 2, 3].map((number) => `OrdererMSP/ord-node${number}`), ...peers];
  expect(await idsOf(store)).toEqual(nodes);
  expect((await store.nodes()).every(({ observed }) => observed)).toBe(true);
  expect(peers).toEqual(expect.arrayContaining(await endorsersIn(store)));
  const { participants } = await store.activity();
  expect(participants.map(({ id }) => id).filter((id) => !/@|^client$/.test(id))).toEqual(nodes);
  expect((await (await open('former.db')).refresh()).refreshed).toBe(0);
});
