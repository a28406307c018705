import { randomBytes } from 'node:crypto';
import { afterAll, afterEach, inject } from 'vitest';
import { parseElasticsearchUrl } from '#store/elasticsearch/database/address.ts';
import { Connection } from '#store/elasticsearch/database/connection.ts';
import { indexNames } from '#store/elasticsearch/database/indices.ts';
import type { HandleOptions } from '#store/conformance/storeUnderTest.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { WithStore } from '../kit/ledger/reference/compare.ts';

/** An empty place in a cluster for one store, which is a unique index prefix. */
export interface StorePlace {
  readonly url: string;
  readonly prefix: string;
  open(options?: HandleOptions): Promise<TraceStore>;
  /** Closes what is still open and removes the indices. */
  destroy(): Promise<void>;
}

/**
 * Places that are empty again, by cluster. Their templates and unused optional indices stay until the end of the file, because creating
 * them takes longer than most tests.
 */
const empty = new Map<string, string[]>();
afterAll(async () => {
  for (const [clusterUrl, prefixes] of empty) {
    for (const prefix of prefixes) {
      await removeRest(`elasticsearch:${clusterUrl}/${prefix}`);
    }
  }
});

export function storePlace(clusterUrl: string): StorePlace {
  const others = empty.get(clusterUrl) ?? [];
  empty.set(clusterUrl, others);
  const prefix = others.pop() ?? `ftl-test-${randomBytes(6).toString('hex')}`;
  const url = `elasticsearch:${clusterUrl}/${prefix}`;
  const stores: TraceStore[] = [];
  let isDestroyed = false;
  return {
    url,
    prefix,
    async open(options) {
      const store = await openStore(url, options);
      stores.push(store);
      return store;
    },
    async destroy() {
      // Do nothing on a second call, because the prefix may already belong to another place.
      if (isDestroyed) {
        return;
      }
      isDestroyed = true;
      for (const store of stores) {
        await store.close();
      }
      await removeUsedIndices(url);
      others.push(prefix);
    },
  };
}

const places: StorePlace[] = [];
afterEach(async () => {
  for (const place of places.splice(0)) {
    await place.destroy();
  }
});

/** Creates a place for one test in the suite's shared cluster. */
export function newPlace(): StorePlace {
  const place = storePlace(inject('elasticsearchUrl'));
  places.push(place);
  return place;
}

async function removeUsedIndices(url: string): Promise<void> {
  const connection = new Connection(parseElasticsearchUrl(url));
  const { journal, contents } = indexNames(connection.prefix);
  const { indices = {} } = await connection.run((client) =>
    client.indices.stats({ index: [`${journal}*`, `${contents}*`], metric: 'docs', level: 'shards' }),
  );
  const isUnused = (name: string) => indices[name]?.shards?.['0']?.[0]?.seq_no?.max_seq_no === -1;
  const kept = new Set([journal, contents].filter(isUnused));
  const names = (await indicesOf(connection)).filter((name) => !kept.has(name));
  await removeIndices(connection, names);
  await connection.close();
}

async function removeRest(url: string): Promise<void> {
  const connection = new Connection(parseElasticsearchUrl(url));
  const { prefix } = connection;
  await removeIndices(connection, await indicesOf(connection));
  await connection.run((client) => client.indices.deleteIndexTemplate({ name: `${prefix}-*` }, { ignore: [404] }));
  await connection.run((client) => client.cluster.deleteComponentTemplate({ name: `${prefix}-*` }, { ignore: [404] }));
  await connection.close();
}

async function indicesOf(connection: Connection): Promise<string[]> {
  const query = {
    index: `${connection.prefix}-*,accounts@${connection.prefix}*`,
    allow_no_indices: true,
    filter_path: '*.aliases',
  };
  return Object.keys(await connection.run((client) => client.indices.get(query)));
}

/** Deletes indices by name, because a cluster may refuse to delete by a pattern. */
async function removeIndices(connection: Connection, names: string[]): Promise<void> {
  if (names.length > 0) {
    await connection.run((client) => client.indices.delete({ index: names }));
  }
}

/** Lends a store that is destroyed afterwards. */
export const inCluster: WithStore = async (use) => {
  const place = newPlace();
  try {
    return await use(await place.open());
  } finally {
    await place.destroy();
  }
};
