import { expect, it } from 'vitest';
import { stateLike, withOwnDatabases } from './couchDbLayout.ts';
import { readLayout } from './layout.ts';

const couchDB = { address: '127.0.0.1:5984', username: 'admin', passwordFile: 'password' };
const ON = { stateDatabase: 'couchdb', couchDB };

function peersOf(network: object, ...peers: readonly object[]) {
  const organizations = [
    { name: 'Orderer', orderers: 1 },
    { name: 'Org1', peers },
  ];
  return readLayout(JSON.stringify({ ...network, organizations })).organizations.flatMap((one) => one.peers);
}

it('all peers of a layout, including peers added later, share its CouchDB with separate database prefixes', () => {
  const [first, second, third] = peersOf(ON, {}, {}, { stateDatabase: 'leveldb' }).map((one) =>
    withOwnDatabases(one, '/base'),
  );
  const added = stateLike(first ?? {}, 'peer0.org2.example.com');
  expect([first, second, added].map((one) => one?.couchDB)).toEqual(
    ['peer0-org1', 'peer1-org1', 'peer0-org2'].map((name) => ({
      address: couchDB.address,
      username: 'admin',
      passwordFile: '/base/password',
      databasePrefix: expect.stringMatching(`^ftl-${name}-[0-9a-f]{6}$`),
    })),
  );
  expect(third?.couchDB).toBeUndefined();
});

const named = { ...ON, couchDB: { ...couchDB, databasePrefix: 'same' } };

it.each([
  [{ stateDatabase: 'couchdb' }, [{}], 'needs couchDB: { address'],
  [{ couchDB }, [{}], 'couchDB needs stateDatabase: couchdb'],
  [{}, [named, named], 'databasePrefix'],
  [{}, [{ role: 'committer', ...ON }, { role: 'endorser' }], 'must have the same stateDatabase'],
])('a layout with %j and the peers %j is refused', (network, peers, message) => {
  expect(() => peersOf(network, ...peers)).toThrow(message);
});
