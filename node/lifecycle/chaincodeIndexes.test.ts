import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { NO_LOG } from '#node/chaincode/chaincodeLog.ts';
import { createPackage } from '#node/chaincode/packages/createPackage.ts';
import { type IndexFile, readIndexFiles } from '#node/chaincode/packages/indexFiles.ts';
import { CouchError } from '#node/ledger/state/couch/couchError.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { LocalDefinition } from './chaincodeDefinitionCache.ts';
import { ChaincodeIndexes } from './chaincodeIndexes.ts';

afterEach(() => void vi.useRealTimers());

const file = (definition: string, collection: string | null = null): IndexFile => ({
  name: `${definition}.json`,
  collection,
  definition,
});

const defined = (packageId: string | null, sequence = 1) =>
  ({
    name: 'cc',
    definition: { sequence, collections: { byName: new Map([['col', {}]]) } },
    installed: packageId === null ? null : { packageId },
  }) as unknown as LocalDefinition;

function peerWith(files: readonly IndexFile[]) {
  const created: string[] = [];
  const errors: string[] = [];
  const create = vi.fn<(namespace: string, definition: string) => Promise<void>>(async (namespace, definition) => {
    created.push(`${namespace} ${definition}`);
  });
  const peer = { channel: { channelId: 'trade', indexes: { create } }, definitions: [] as LocalDefinition[] };
  const indexes = new ChaincodeIndexes({
    channel: () => peer.channel,
    definitions: async () => peer.definitions,
    indexFiles: async () => files,
    log: { ...NO_LOG, error: (_, message) => void errors.push(message) },
  });
  /** Returns the indexes that the update created. */
  const update = async (...definitions: LocalDefinition[]): Promise<string[]> => {
    peer.definitions = definitions;
    indexes.update('trade');
    await indexes.pending('trade');
    return created.splice(0);
  };
  return { peer, indexes, create, created, errors, update };
}

describe('the indexes of a chaincode', () => {
  it('creates indexes once the chaincode is defined and installed, and again after an upgrade and in a reopened ledger', async () => {
    const { peer, update } = peerWith([file('a'), file('b', 'col')]);
    const both = ['cc a', 'cc$$pcol b'];
    expect(await update(defined(null))).toEqual([]);
    expect(await update(defined('p1'))).toEqual(both);
    expect(await update(defined('p1'))).toEqual([]);
    expect(await update(defined('p1', 2))).toEqual(both);
    peer.channel = { ...peer.channel };
    expect(await update(defined('p1', 2))).toEqual(both);
  });

  it('creates the other indexes if one index file is refused or names an unknown collection', async () => {
    const { create, errors, update } = peerWith([file('bad'), file('lost', 'other'), file('good')]);
    create.mockRejectedValueOnce(CouchError.answered(400, 'missing_required_key', 'fields'));
    expect(await update(defined('p1'))).toEqual(['cc good']);
    expect(errors).toEqual(
      ['bad', 'lost'].map(
        (name) => `error creating index from file [${name}.json] for chaincode [cc] on channel [trade]`,
      ),
    );
  });

  it.each([
    CouchError.answered(503, 'required index service unavailable', 'text'),
    CouchError.answered(500, 'error_saving_ddoc', 'Unknown error while saving the design document: invalid_design_doc'),
  ])('creates the other indexes if CouchDB refuses one index file with status $status', async (refusal) => {
    const { create, errors, update } = peerWith([file('bad'), file('good')]);
    create.mockRejectedValueOnce(refusal);
    expect(await update(defined('p1'))).toEqual(['cc good']);
    expect(errors).toHaveLength(1);
  });

  it.each([
    CouchError.unanswered('127.0.0.1:1', 'connection refused'),
    CouchError.answered(502, '', 'Bad Gateway'),
    CouchError.answered(503, 'service unavailable', 'Service unavailable'),
    CouchError.answered(500, 'timeout', 'The request could not be processed in a reasonable amount of time.'),
    CouchError.answered(500, 'internal_server_error', 'No DB shards could be opened.'),
    CouchError.answered(429, 'too_many_requests', 'Try again later'),
  ])('creates indexes later if CouchDB is unreachable or overloaded (status $status, $error)', async (outage) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const { indexes, create, created, update } = peerWith([file('a')]);
    create.mockRejectedValueOnce(outage);
    expect(await update(defined('p1'))).toEqual([]);
    await vi.runOnlyPendingTimersAsync();
    await indexes.pending('trade');
    expect(created).toEqual(['cc a']);
  });
});

it('reads index files from a chaincode-as-a-service package, unless an external builder has written a release folder', async () => {
  using folder = temporaryFolder();
  const write = (path: string): void => {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    writeFileSync(join(folder.path, path), '{"index":{}}');
  };
  const names = ['collections/col/indexes/a.json', 'indexes/b.json'].map((name) => `META-INF/statedb/couchdb/${name}`);
  names.forEach((name) => write(`code/${name}`));
  const path = join(folder.path, 'code');
  const load = () => createPackage({ label: 'cc', type: 'ccaas', connection: { address: '127.0.0.1:1' }, path });
  const build = join(folder.path, 'build');
  expect(await readIndexFiles(build, load)).toEqual([
    { name: names[0], collection: 'col', definition: '{"index":{}}' },
    { name: names[1], collection: null, definition: '{"index":{}}' },
  ]);
  write('build/release/chaincode/server/connection.json');
  expect(await readIndexFiles(build, load)).toEqual([]);
  write('build/release/statedb/couchdb/indexes/c.json');
  expect(await readIndexFiles(build, load)).toMatchObject([{ name: 'META-INF/statedb/couchdb/indexes/c.json' }]);
});
