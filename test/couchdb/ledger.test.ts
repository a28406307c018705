import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { peer as protos } from '@hyperledger/fabric-protos';
import { expect, inject, it } from 'vitest';
import { NO_LOG } from '#node/chaincode/chaincodeLog.ts';
import { verifyLedger } from '#node/commit/verifyLedger.ts';
import type { StoreOptions } from '#node/ledger/ledgerStores.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { verifySnapshot } from '#node/ledger/snapshots/snapshotMetadata.ts';
import { CouchClient } from '#node/ledger/state/couch/couchClient.ts';
import { CouchDb } from '#node/ledger/state/couch/couchDb.ts';
import { listDatabases } from '#node/ledger/state/couch/serverDatabases.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import type { StateDatabase } from '#node/ledger/state/stateDatabase.ts';
import type { JoinedChannel } from '#node/peer/joinedChannel.ts';
import { LedgerFolders } from '#node/peer/ledgerFolders.ts';
import { type Maintenance, maintain } from '#node/peer/maintenance/maintenance.ts';
import { dropRemoteState } from '#node/peer/maintenance/remoteState.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockMaker } from '../kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope } from '../kit/channel/signedChannel.ts';
import { couchSettings } from '../kit/couchdb/testSettings.ts';
import { joinedPeer, reached } from '../kit/peer/joinedPeer.ts';
import { CHANNEL, org1, org2, orderers, put, transaction } from '../unit/commitNetwork.ts';
import { defineCollections, endorsedData, hashed, txIdOf } from '../unit/privateDataBlocks.ts';

const { VALID, INVALID_WRITESET } = protos.TxValidationCode;
const members = "OR('Org1MSP.member')";

const keysOf = (state: StateDatabase): Promise<string[]> =>
  Array.fromAsync(
    state.scan((name) => name.startsWith('basic') && !name.includes('$$h')),
    ({ namespace, key }) => `${namespace} ${key}`,
  );

/** A peer without services that has joined a channel. */
async function ownPeer(kind: 'couchdb' | 'leveldb') {
  const stack = new AsyncDisposableStack();
  const settings = couchSettings(inject('couchDbAddress'));
  const couchDb = stack.adopt(new CouchDb(settings), (one) => one.close());
  const maker = new BlockMaker(orderers.node);
  const blocks = [
    maker.next([genesisEnvelope(CHANNEL, channelConfig([org1, org2], orderers))]),
    maker.next([
      defineCollections([
        { name: 'kept', members },
        { name: 'brief', members, blockToLive: 1 },
      ]),
    ]),
  ];
  const peer = stack.use(await joinedPeer(blocks, { state: kind === 'couchdb' ? couchDb : kind, retryMs: 1 }));
  await reached(await peer.channels.join(BlockView.fromBytes(blocks[0] as Uint8Array)), 1);
  const channel = (): JoinedChannel => peer.channels.channel(CHANNEL) as JoinedChannel;
  const ledgers = join(peer.folder, 'ledgersData');
  return {
    peer,
    channel,
    couchDb,
    settings,
    blocks,
    ledgers,
    open: (state: NonNullable<StoreOptions['state']>) =>
      PeerLedger.open({ folder: ledgers, channelId: CHANNEL, state, mayLeaveRemoteState: true }),
    async block(...data: Uint8Array[]): Promise<void> {
      const block = maker.next(data);
      blocks.push(block);
      peer.sources.get(CHANNEL)?.add(block);
      await expect.poll(() => channel().height, { interval: 10 }).toBe(blocks.length);
    },
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}

it('reserved keys and fields give INVALID_WRITESET before MVCC, and the ledger verifies', async () => {
  await using own = await ownPeer('couchdb');
  const stale = { ...put('_stale'), reads: [{ key: 'a', version: { block: 9, tx: 9 } }] };
  const writes = [put('_a'), put('a', '{"_rev":1}'), put('b', '{"~version":1}'), stale, put('c', '{"d":{"_e":1}}')];
  await own.block(...writes.map((one) => transaction([one])));
  const { blocks, state } = own.channel().ledger;
  const codes = [...((await blocks.byNumber(2))?.transactionsFilter ?? [])];
  expect(codes).toEqual([INVALID_WRITESET, INVALID_WRITESET, INVALID_WRITESET, INVALID_WRITESET, VALID]);
  expect(await keysOf(state)).toEqual(['basic c']);
  expect((await verifyLedger({ blocks, scratch: new MemoryStateDatabase(), state: null })).discrepancies).toEqual([]);
});

it('a channel whose database is deleted rebuilds its state with the private data that has not expired', async () => {
  await using own = await ownPeer('couchdb');
  const envelope = transaction([{ ...put('a'), collections: [hashed('brief', 'b'), hashed('kept', 'k')] }]);
  await own.channel().transientStore.persist(txIdOf(envelope), 2, endorsedData({ brief: 'b', kept: 'k' }));
  await own.block(envelope);
  expect(await keysOf(own.channel().ledger.state)).toEqual(['basic a', 'basic$$pbrief b', 'basic$$pkept k']);
  await own.block(transaction([put('a')]));
  await own.block(transaction([put('a')]));
  expect(await keysOf(own.channel().ledger.state)).toEqual(['basic a', 'basic$$pkept k']);

  const admin = new CouchClient(own.settings);
  await admin.request({ operation: 'test', method: 'DELETE', database: `${own.settings.databasePrefix}${CHANNEL}_` });
  await admin.close();
  await own.block(transaction([put('z')]));
  expect(own.peer.failures).toMatchObject([{ code: 'lost' }]);
  expect(await keysOf(own.channel().ledger.state)).toEqual(['basic a', 'basic z', 'basic$$pkept k']);
});

it('rollback replaces the state in CouchDB, and unjoin deletes only the databases of this peer', async () => {
  await using own = await ownPeer('couchdb');
  await using other = await ownPeer('couchdb');
  await own.block(transaction([put('a')]));
  await own.block(transaction([put('b')]));
  const modules = { folders: new LedgerFolders(own.peer.folder), log: NO_LOG, hasArchive: false };
  const run = async (command: Maintenance): Promise<void> => {
    await own.peer.channels.close();
    await maintain(command, { ...modules, dropRemoteState: (id) => dropRemoteState(id, own.couchDb, modules) });
  };
  await run({ name: 'rollback', channelId: CHANNEL, block: 2 });
  own.blocks.pop();
  await own.peer.restart();
  expect(await keysOf(own.channel().ledger.state)).toEqual(['basic a']);

  await other.couchDb.drop({ folder: join(own.ledgers, 'ftlCouchDb'), channelId: CHANNEL });
  await run({ name: 'unjoin', channelId: CHANNEL });
  const admin = new CouchClient(own.settings);
  const names = await listDatabases(admin);
  await admin.close();
  expect(names.filter((name) => name.startsWith(own.settings.databasePrefix))).toEqual([]);
  expect(names).toContain(`${other.settings.databasePrefix}${CHANNEL}_`);
});

it('a ledger moves from LevelDB to CouchDB and back, and a snapshot of CouchDB can be joined', async () => {
  await using own = await ownPeer('leveldb');
  await own.block(transaction([{ ...put('a', '{ "a": 1.0 }'), collections: [hashed('kept', 'k')] }]));
  await own.peer.channels.close();
  const snapshot = join(own.peer.folder, 'snapshot');
  {
    await using ledger = await own.open(own.couchDb);
    expect(await ledger.snapshot(snapshot)).toMatchObject({ state_db_type: 'CouchDB' });
    expect(existsSync(join(own.ledgers, 'ftlState', CHANNEL))).toBe(false);
  }
  {
    await using ledger = await own.open('leveldb');
    expect(Buffer.from((await ledger.state.get('basic', 'a'))?.value ?? []).toString()).toBe('{ "a": 1.0 }');
  }

  const couchDb = new CouchDb(couchSettings(inject('couchDbAddress')));
  await using _ = { [Symbol.asyncDispose]: () => couchDb.close() };
  await using joined = await joinedPeer(own.blocks, { state: couchDb });
  await joined.channels.joinBySnapshot(snapshot);
  await joined.channels.snapshotJoined();
  const again = await joined.channels.channel(CHANNEL)?.ledger.snapshot(join(joined.folder, 'snapshot'));
  expect(again).toEqual(await verifySnapshot(snapshot));
  await joined.channels.close();
  const asLevelDb = PeerLedger.open({
    folder: join(joined.folder, 'ledgersData'),
    channelId: CHANNEL,
    mayLeaveRemoteState: true,
  });
  await expect(asLevelDb).rejects.toThrow('Go back to the ledger.state.stateDatabase that it used before');
});

it('a ledger with a valid write that CouchDB cannot store stays with LevelDB', async () => {
  await using own = await ownPeer('leveldb');
  await own.block(transaction([put('_a')]));
  await own.peer.channels.close();
  await expect(own.open(own.couchDb)).rejects.toThrow('transaction 0 of block 2 is valid, but CouchDB cannot store it');
  expect(existsSync(join(own.ledgers, 'ftlState', CHANNEL))).toBe(true);
});
