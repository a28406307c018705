import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { CORE_KEYS } from './coreKeys.ts';
import { couchSettings } from './couchSettings.ts';
import { FabricConfig } from './fabricConfig.ts';

function settingsOf(couchDBConfig: object, couchDB: object = {}) {
  using folder = temporaryFolder();
  writeFileSync(join(folder.path, 'password'), 'from a file\n');
  writeFileSync(
    join(folder.path, 'core.yaml'),
    JSON.stringify({ ledger: { state: { couchDBConfig } }, ftl: { couchDB } }),
  );
  return couchSettings(
    FabricConfig.load({ name: 'core', keys: CORE_KEYS, environment: {}, workingFolder: folder.path }),
  );
}

it('CouchDB’s settings round the cache size up, accept zero retries, and read the password from a file', () => {
  const given = { cacheSize: 33, maxRetries: 0, requestTimeout: '2s', createGlobalChangesDB: true };
  expect(settingsOf(given, { passwordFile: 'password', databasePrefix: 'peer0' })).toMatchObject({
    address: '127.0.0.1:5984',
    password: 'from a file',
    cacheBytes: 64 * 2 ** 20,
    maxRetries: 0,
    requestTimeoutMs: 2000,
    createGlobalChangesDB: true,
    databasePrefix: 'peer0+',
  });
  expect(settingsOf({ cacheSize: 0 })).toMatchObject({ cacheBytes: 0, databasePrefix: '' });
});

it.each([
  [{ couchDBAddress: 'http://admin:secret@couchdb:5984' }, {}, /must be host:port(?!.*secret)/],
  [{ maxRetries: -1 }, {}, /is not a valid count/],
  [{ password: 'secret' }, { passwordFile: 'password' }, /set either/],
  [{}, { databasePrefix: 'Peer_0' }, /lower-case letters/],
])('CouchDB’s settings refuse %j with %j', (section, own, message) => {
  expect(() => settingsOf(section, own)).toThrow(message);
});
