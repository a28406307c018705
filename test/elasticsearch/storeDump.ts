import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';

// Saves a small store as a test vector, and restores it under another prefix. To save one that a release has written:
// node test/elasticsearch/storeDump.ts http://127.0.0.1:9200 test/vectors/stores/elasticsearch-FORMAT.json.gz

/** The prefix of the store that is saved. It must not occur in any record. */
const PREFIX = 'ftl-vector';

export interface DumpedDocument {
  readonly _id: string;
  readonly _version: number;
  readonly _source: Record<string, unknown>;
}

interface DumpedIndex {
  readonly aliases: object;
  readonly mappings: object;
  /** In the order in which they were written. Restored records then get their sequence numbers back, which the follower refers to. */
  readonly documents: readonly DumpedDocument[];
}

export interface StoreDump {
  /** The body of each template, by its path. */
  readonly templates: Readonly<Record<string, object>>;
  readonly indices: Readonly<Record<string, DumpedIndex>>;
}

type Ask = <T>(method: string, path: string, body?: object) => Promise<T>;

/** Replaces the indices and templates of a prefix with a store from `test/vectors/stores/`. */
export async function restoreStore(ask: Ask, format: number, prefix: string): Promise<StoreDump> {
  const file = readFileSync(new URL(`../vectors/stores/elasticsearch-${format}.json.gz`, import.meta.url));
  const dump = JSON.parse(gunzipSync(file).toString().replaceAll(PREFIX, prefix)) as StoreDump;
  for (const index of Object.keys(await ask<object>('GET', `${prefix}-*/_alias`))) {
    await ask('DELETE', index);
  }
  // Ignore the 404 that the cluster returns if no earlier test has used the prefix.
  await ask('DELETE', `_index_template/${prefix}-*`).catch(() => undefined);
  for (const [path, body] of Object.entries(dump.templates)) {
    await ask('PUT', path, body);
  }
  await Promise.all(
    Object.entries(dump.indices).map(async ([index, { documents, ...definition }]) => {
      await ask('PUT', index, definition);
      const lines = documents.flatMap(({ _id, _version: version, _source: source }) => [
        { index: { _id, version, version_type: 'external' } },
        source,
      ]);
      if (lines.length > 0 && (await ask<{ errors: boolean }>('POST', `${index}/_bulk?refresh=true`, lines)).errors) {
        throw new Error(`Failed to restore ${index}`);
      }
    }),
  );
  return dump;
}

async function dumpStore(clusterUrl: string): Promise<StoreDump> {
  const get = async <T>(path: string) => (await (await fetch(`${clusterUrl}/${path}`)).json()) as T;
  const templates: Record<string, object> = {};
  for (const kind of ['component_template', 'index_template']) {
    type Listed = Record<string, ({ name: string } & Record<string, Record<string, unknown>>)[]>;
    for (const template of (await get<Listed>(`_${kind}/${PREFIX}-*`))[`${kind}s`]!) {
      // The cluster adds dates, and rejects a template that has them.
      const fields = Object.entries(template[kind]!).filter(([name]) => !name.includes('_date'));
      templates[`_${kind}/${template.name}`] = Object.fromEntries(fields);
    }
  }
  await get(`${PREFIX}-*/_refresh`);
  const indices: Record<string, DumpedIndex> = {};
  for (const [index, { aliases, mappings }] of Object.entries(await get<StoreDump['indices']>(`${PREFIX}-*`))) {
    const fields = 'hits.hits._id,hits.hits._version,hits.hits._source';
    const path = `${index}/_search?size=10000&sort=_seq_no&version=true&filter_path=${fields}`;
    const { hits } = await get<{ hits?: { hits: DumpedDocument[] } }>(path);
    indices[index] = { aliases, mappings, documents: hits?.hits ?? [] };
  }
  return { templates, indices };
}

if (import.meta.main) {
  const [clusterUrl, file] = process.argv.slice(2) as [string, string];
  writeFileSync(file, gzipSync(JSON.stringify(await dumpStore(clusterUrl)), { level: 9 }));
}
