import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { raiseFormerHeight } from '#node/ledger/blocks/formerHeight.ts';
import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import { FabricConfig } from '#node/settings/fabricConfig.ts';
import { peerSettings } from '#node/settings/peerSettings.ts';
import { CHANNEL, GoPeerFolder, LATE_CONTENTS } from '#test/kit/peer/goPeerFolder.ts';
import { LocalNodes } from '#test/kit/processes/localNodes.ts';
import { needs } from '#test/kit/setup/needs.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const HOST = 'peer0.org1.example.com';
const REMINDER =
  "the stopped Go peer's files keep private data that expires or is purged. If you will not go back to Go, stop this peer, and delete these folders and Go's databases in CouchDB";
const base = temporaryFolder();
let nodes: LocalNodes;

beforeAll(async () => {
  const ports = { port: 0, operationsPort: 0 };
  nodes = await LocalNodes.create(join(base.path, 'network'), {
    organizations: [
      { name: 'Orderer', domain: 'example.com', orderers: [{ name: 'orderer', adminPort: 0, ...ports }] },
      { name: 'Org1', peers: [{ chaincodePort: 0, ...ports }] },
    ],
    chaincodes: [],
  });
});
afterAll(async () => {
  await nodes.stop();
  base.remove();
});

it("a peer takes over a Go peer's folder at its first start, and does not open a paused channel", async () => {
  using folder = await GoPeerFolder.of('late');
  // Pause the channel, because an open channel would call the orderer of the recorded network.
  await folder.pauseInGo();
  for (const _ of ['first start', 'second start']) {
    const peer = await nodes.startPeer(HOST, { CORE_PEER_FILESYSTEMPATH: folder.root });
    expect(peer.channels.list()).toEqual([]);
    await peer.stop();
  }
  expect(nodes.lines(HOST, 'taking over the ledgers of a Go peer')).toHaveLength(1);
  expect(nodes.lines(HOST, REMINDER)).toHaveLength(2);
  expect(await folder.contents()).toEqual(LATE_CONTENTS);
  expect(existsSync(join(folder.root, 'externalbuilder'))).toBe(false);
});

it("a peer no longer reminds of the Go peer's private data once its folders are deleted", async () => {
  using folder = await GoPeerFolder.of('early');
  await folder.pauseInGo();
  await folder.takeOver();
  const before = nodes.lines(HOST, REMINDER).length;
  for (const name of ['ledgersData', 'transientstore']) {
    rmSync(join(folder.root, name), { recursive: true, force: true });
  }
  await (await nodes.startPeer(HOST, { CORE_PEER_FILESYSTEMPATH: folder.root })).stop();
  expect(nodes.lines(HOST, REMINDER)).toHaveLength(before);
});

it(
  'a peer that has had a container engine starts without one only if it is told to run processes',
  needs('posix'),
  async () => {
    const own = { CORE_PEER_FILESYSTEMPATH: join(base.path, 'confined') };
    await (await nodes.startPeer(HOST, { ...own, CORE_VM_ENDPOINT: `unix://${base.path}/engine.sock` })).stop();
    await expect(nodes.startPeer(HOST, own)).rejects.toThrow('vm.endpoint is not set, but this peer has used');
    await (await nodes.startPeer(HOST, { ...own, CORE_FTL_CHAINCODE_RUNAS: 'process' })).stop();
  },
);

it('a peer does not wait for the former height of a channel that Go has paused since the rollback', async () => {
  using folder = await GoPeerFolder.of('early');
  await folder.takeOver();
  await raiseFormerHeight(folder.folders.blockFiles(CHANNEL), 19);
  await folder.pauseInGo();
  await (await nodes.startPeer(HOST, { CORE_PEER_FILESYSTEMPATH: folder.root })).stop();
  expect(nodes.lines(HOST, 'Ledger rebuild: proposals are refused until the channel has its former height')).toEqual(
    [],
  );
});

it('a peer completes an interrupted unjoin, and then takes the channel over from a Go peer that has run in the meantime', async () => {
  using folder = await GoPeerFolder.of('fromSnapshot');
  await folder.takeOver();
  const { folders } = folder;
  const plan = { format: 1, command: `unjoin -c ${CHANNEL}`, steps: [{ action: 'remove', channelId: CHANNEL }] };
  writeFileSync(join(folders.ledgers, 'ftlMaintenance.json'), JSON.stringify(plan));
  rmSync(join(folders.blockFiles(CHANNEL), 'blockfile_000000'));
  await folder.pauseInGo();
  await (await nodes.startPeer(HOST, { CORE_PEER_FILESYSTEMPATH: folder.root })).stop();
  expect((await folder.contents()).snapshot).toEqual(LATE_CONTENTS.snapshot);
});

it("a peer that refuses a Go peer's folder writes nothing to it", async () => {
  using folder = await GoPeerFolder.of('late');
  await folder.edit('channels', 'f', null);
  const before = folder.files();
  await expect(nodes.startPeer(HOST, { CORE_PEER_FILESYSTEMPATH: folder.root })).rejects.toThrow('Fabric 1.x');
  expect(folder.files()).toEqual(before);
});

const stateWith = (more: object) => {
  const workingFolder = nodes.folder.node(HOST).folder;
  const environment = { CORE_LEDGER_STATE_STATEDATABASE: 'CouchDB', ...more };
  return peerSettings(FabricConfig.load({ name: 'core', keys: CORE_KEYS, environment, workingFolder }), {}).state;
};

it("a peer in a Go peer's folder never uses the names of Go's databases in CouchDB", async () => {
  using folder = await GoPeerFolder.of('early');
  const besideGo = { CORE_PEER_FILESYSTEMPATH: folder.root };
  expect([{}, besideGo, { ...besideGo, CORE_FTL_COUCHDB_DATABASEPREFIX: 'own' }].map(stateWith)).toMatchObject(
    ['', 'ftl+', 'own+'].map((databasePrefix) => ({ databasePrefix })),
  );
});
