/** Writes `test/vectors/replay/` with the first release in FABRIC_BIN. The argument `leveldb` or `couchdb` selects one ledger. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { CouchDbServer } from '#test/kit/couchdb/couchDbServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { GoTools } from './goTools.ts';
import { OWN_CHAINCODE, ReplayNetwork, type Service } from './replayNetwork.ts';

const VECTORS = fileURLToPath(new URL('../vectors/replay', import.meta.url));
/** Both peers share the service, and only Org2 endorses the function that reads the MSP ID. */
const SERVICE: Service = { ...OWN_CHAINCODE, environment: { CORE_PEER_LOCALMSPID: 'Org2MSP' } };
const tools = (await GoTools.all())[0] as GoTools;

function save(network: ReplayNetwork, name: string): void {
  using ledger = temporaryFolder();
  network.copyLedger(ledger.path);
  const blocks = readFileSync(join(ledger.path, 'blockfile_000000'));
  writeFileSync(join(VECTORS, `${name}.blockfile.gz`), gzipSync(blocks, { level: 9 }));
  const lines = network.committed.map(({ block, txId, chaincode, args, code }) =>
    JSON.stringify({ block, chaincode, args, code, txId }),
  );
  writeFileSync(join(VECTORS, `${name}.jsonl`), `${lines.join('\n')}\n`);
}

async function recordLevelDb(): Promise<void> {
  await using network = await ReplayNetwork.start(tools, ['Org1', 'Org2']);
  const policy = "OR('Org1MSP.member', 'Org2MSP.member')";
  const collections = [{ name: 'secrets', policy, requiredPeerCount: 0, maxPeerCount: 0 }];
  await network.deploy('assets', SERVICE, { collections });
  await network.deploy('other', SERVICE, { initRequired: true });
  const call = (...args: string[]) => network.submit('assets', args);

  await network.submit('other', ['Init', 'first'], { isInit: true });
  await network.submit('other', ['Create', 'b1', 'Olga']);
  await call('Create', 'a1', 'Ann');
  await call('Create', 'a2', 'Bob');
  await call('Create', 'a3', 'Cem');
  await call('Transfer', 'a1', 'Dora');
  await network.submit('assets', ['Transfer', 'a2', 'Eve'], { client: 'Org2' });
  await call('Delete', 'a3');
  await call('Create', 'a3', 'Finn');
  await call('Read', 'a1');
  await call('Stamp', 'stamp');
  await call('History', 'a3');

  await call('Fill', 'n', '130');
  await call('Sum', 'n000', 'n005');
  await call('Sum', 'n', 'o');
  await call('Sum', 'x', 'y');
  await call('SumFirst', 'n000', 'n010', '3');
  await call('SumFirst', 'n', 'o', '3');
  await call('Page', 'n', 'o', '4', '');
  await call('Page', 'n', 'o', '4', 'n004');
  await call('Tag', 'red', 'a1');
  await call('Tag', 'red', 'a2');
  await call('Tag', 'blue', 'a3');
  await call('ListTagged', 'red');

  await call('GetPolicy', 'a2');
  await call('SetPolicy', 'a2', 'Org1MSP', 'Org2MSP');
  await call('GetPolicy', 'a2');
  await call('Transfer', 'a2', 'Gus');
  await call('GetPolicy', 'a2');
  await call('CreateWithPolicy', 'a4', 'Hana', 'Org2MSP');
  await call('Call', 'other', 'Transfer', 'b1', 'Ivo');
  await network.submit('other', ['Transfer', 'b1', 'Jan']);

  await network.conflict('assets', ['Transfer', 'a1', 'Kim'], ['Transfer', 'a1', 'Lea'], 'MVCC_READ_CONFLICT');
  await network.conflict('assets', ['Create', 'a5', 'Max'], ['Create', 'a5', 'Nia'], 'MVCC_READ_CONFLICT');
  await network.conflict('assets', ['Sum', 'n000', 'n005'], ['Put', 'n002a', '1000'], 'PHANTOM_READ_CONFLICT');
  await network.conflict('assets', ['Sum', 'n', 'o'], ['Put', 'n070a', '2000'], 'PHANTOM_READ_CONFLICT');
  const unendorsed = await network.endorse('assets', ['Transfer', 'a4', 'Omar'], { endorsers: ['Org1'] });
  await network.commit(unendorsed, 'ENDORSEMENT_POLICY_FAILURE');
  const twice = await network.endorse('assets', ['Transfer', 'a1', 'Pia']);
  await network.commit(twice);
  await network.commit(twice, 'DUPLICATE_TXID');
  const rivals = await Promise.all(
    ['Quin', 'Rosa'].map((owner) => network.endorse('assets', ['Transfer', 'a3', owner])),
  );
  await Promise.all(rivals.map((one, n) => network.commit(one, n === 0 ? 'VALID' : 'MVCC_READ_CONFLICT')));

  await call('PutPrivate', 'p1', 'hidden');
  await call('PublishPrivate', 'p1');
  await call('PublishHash', 'p1');
  const transient = { value: Buffer.from('passed') };
  await network.submit('assets', ['NeedTransient', 't1'], { transient });
  await network.submit('assets', ['DefaultTransient', 't2'], { transient });
  await network.submit('assets', ['Endorser', 'endorser'], { endorsers: ['Org2'] });
  await network.submit('assets', ['Random', 'luck'], { endorsers: ['Org1'] });
  save(network, 'leveldb');
}

async function recordCouchDb(): Promise<void> {
  await using server = await CouchDbServer.start();
  await using network = await ReplayNetwork.start(tools, ['Org1'], { peers: () => server.environment(null) });
  await network.deploy('assets', SERVICE);
  for (const args of [
    ['Create', 'a1', 'Ann'],
    ['Create', 'a2', 'Bob'],
    ['Transfer', 'a2', 'Ann'],
    ['Query', '{"selector":{"Owner":"Ann"}}'],
    ['Query', '{"selector":{"Owner":"Nobody"}}'],
    ['Put', 'unsorted', '{"b": 1.0, "a": {"z": "<", "y": 2}}'],
    ['Read', 'unsorted'],
    ['Put', 'unsorted', '{"d": 1, "c": 2}'],
    ['Read', 'unsorted'],
    ['Put', 'cached', '{"f": 1, "e": 2}'],
    ['Transfer', 'cached', 'Ann'],
    ['Read', 'cached'],
    ['Fill', 'n', '5'],
    ['Sum', 'n', 'o'],
    ['Page', 'n', 'o', '2', ''],
  ]) {
    await network.submit('assets', args);
  }
  save(network, 'couchdb');
}

for (const [name, record] of Object.entries({ leveldb: recordLevelDb, couchdb: recordCouchDb })) {
  if ((process.argv[2] ?? name) === name) {
    await record();
  }
}
