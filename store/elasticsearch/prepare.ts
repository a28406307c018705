import { ignoreRefusal, StoreError } from '../errors.ts';
import { highestRevision } from './changes.ts';
import type { Cluster } from './cluster.ts';
import type { FollowerDocument } from './documents.ts';
import { markFormerResolutions, markSharedNames } from './formerResolution.ts';
import { FOLLOWER_ID, nextBehind, SCHEMA_VERSION } from './indices.ts';
import { BLOCK_MAPPING, CONTENTS_MAPPING, recordMapping, SUMMARY_MAPPING, templatesOf } from './mappings.ts';
import { writeMarks } from './marks.ts';

/** The summaries of this and later versions give the same answers, so an upgrade keeps them. */
const SAME_SUMMARIES_SINCE = 6;

/** The follower document and its version in Elasticsearch. */
interface Found {
  readonly _source?: FollowerDocument;
  readonly _seq_no?: number;
  readonly _primary_term?: number;
}

/** The missing parts of a store. */
interface Lack {
  /** Aliases without a write index, and the index to create for each of them. */
  readonly aliases: readonly { readonly alias: string; readonly next: string; readonly isEmpty: boolean }[];
  readonly indices: readonly string[];
  /** Stores of earlier releases have no journal and no contents. Nothing else depends on these indices. */
  readonly optional: readonly string[];
}

/**
 * Creates the missing parts of a store: templates, the first index behind each alias, and the other indices. Parts that were deleted are
 * recreated. Several processes can do this at the same time, because existing parts are not changed. With `mustExist`, nothing is created.
 * @throws StoreError `newer_version`, `cannot_open`, `not_a_store`
 */
export async function prepare(cluster: Cluster, options: PrepareOptions): Promise<void> {
  const { names } = cluster;
  const { location } = cluster.connection;
  const { body: found } = await cluster.send<Found>({
    method: 'GET',
    path: `/${names.state}/_doc/${FOLLOWER_ID}`,
    accept: [404],
  });
  const { _source: follower } = found;
  const version = follower?.schemaVersion;
  if (version !== undefined && version > SCHEMA_VERSION) {
    throw new StoreError(
      'newer_version',
      `${location} has schema version ${version}, this program knows up to ${SCHEMA_VERSION}: update it.`,
    );
  }
  if (version === undefined && options.mustExist) {
    throw new StoreError('cannot_open', `There is no store at ${location}.`);
  }
  // A store of an older version can be read without an upgrade.
  const isOlder = version !== undefined && version < SCHEMA_VERSION && !options.readOnly;
  const lack = await lackOf(cluster, follower?.positions ?? {});
  const isWhole = version !== undefined && lack.aliases.length === 0 && lack.indices.length === 0;
  if (isWhole && !options.readOnly && follower!.prefixLengths.length > 0) {
    await markFormerResolutions(cluster);
  }
  if (isWhole && !options.readOnly) {
    await markSharedNames(cluster);
  }
  if (isWhole && isOlder && version >= SAME_SUMMARIES_SINCE && options.mustUpgrade !== true) {
    return create(cluster, found, lack).catch(ignoreRefusal);
  }
  if (isWhole && !isOlder) {
    if (!options.readOnly) {
      await mapLaterFields(cluster).catch(ignoreRefusal);
    }
    if (lack.optional.length > 0 && !options.readOnly) {
      await putTemplates(cluster);
      await Promise.all(lack.optional.map((index) => createIndex(cluster, index, {})));
    }
    return;
  }
  if (options.mustExist && !isWhole) {
    const gone = [...lack.aliases.map(({ alias }) => alias), ...lack.indices].join(', ');
    throw new StoreError('cannot_open', `${location} is not a complete store: ${gone} ${ARE_GONE}`);
  }
  await create(cluster, found, lack);
}

async function create(cluster: Cluster, found: Found, lack: Lack): Promise<void> {
  const { _source: follower } = found;
  const version = follower?.schemaVersion;
  if (version !== undefined && version >= SAME_SUMMARIES_SINCE) {
    await mapLaterFields(cluster);
  }
  await putTemplates(cluster);
  if (version !== undefined && version < SCHEMA_VERSION) {
    await extendMappings(cluster);
  }
  // Together, so that the cluster starts their shards in few updates of its state.
  await Promise.all([
    ...lack.aliases.map(async ({ alias, next }) =>
      createIndex(cluster, next, { aliases: { [alias]: { is_write_index: true } } }),
    ),
    ...[...lack.indices, ...lack.optional].map(async (index) => createIndex(cluster, index, {})),
  ]);
  // This comes last, so that a process that finds the follower document finds everything else too.
  await (version === undefined ? putFollower(cluster) : upgradeFollower(cluster, found, lack));
}

interface PrepareOptions {
  readonly mustExist: boolean;
  readonly readOnly: boolean;
  readonly mustUpgrade?: boolean;
}

/** Adds the fields of newer versions to the mappings. Existing summaries get these fields when they are recomputed. */
async function extendMappings(cluster: Cluster): Promise<void> {
  const { records, traces, blocks, contents } = cluster.names;
  for (const [index, body] of [
    [records, recordMapping()],
    [blocks, BLOCK_MAPPING],
    [contents, CONTENTS_MAPPING],
  ] as const) {
    await cluster.send({ method: 'PUT', path: `/${index}/_mapping`, body, accept: [404] });
  }
  // An index keeps the options of the fields that it has.
  type Mapped = Readonly<Record<string, { readonly mappings: { readonly properties?: object } }>>;
  const mapped = await cluster.send<Mapped>({ method: 'GET', path: `/${traces}/_mapping`, accept: [404] });
  for (const [index, { mappings }] of Object.entries(mapped.status === 404 ? {} : mapped.body)) {
    const missing = Object.entries(SUMMARY_MAPPING['properties'] as object).filter(
      ([name]) => !(name in (mappings.properties ?? {})),
    );
    const body = { properties: Object.fromEntries(missing) };
    await cluster.send({ method: 'PUT', path: `/${index}/_mapping`, body, accept: [404] });
  }
}

/** These fields of summaries need no new version, because earlier releases can still read and write the store. */
const LATER_FIELDS = ['readBasis', 'dependence'];

async function mapLaterFields(cluster: Cluster): Promise<void> {
  const { body, status } = await cluster.send<Readonly<Record<string, { readonly mappings: object }>>>({
    method: 'GET',
    path: `/${cluster.names.traces}/_mapping/field/${LATER_FIELDS.join()}`,
    accept: [403, 404],
  });
  if (status !== 200 || Object.values(body).every(({ mappings }) => LATER_FIELDS.every((field) => field in mappings))) {
    return;
  }
  await putTemplates(cluster);
  // The mapping comes last, so that the next start repeats an interrupted attempt.
  await writeMarks(cluster, [{ what: 'all' }], { isGradual: true });
  await extendMappings(cluster);
}

const ARE_GONE = 'cannot be found. A process that writes to the store creates it again.';

const BEGINNING: FollowerDocument = {
  kind: 'follower',
  schemaVersion: SCHEMA_VERSION,
  turn: 1,
  holder: null,
  revision: 0,
  given: 0,
  positions: {},
  prefixLengths: [],
  unclean: false,
};

async function putFollower(cluster: Cluster): Promise<void> {
  const { names } = cluster;
  // There are none, unless the follower document was deleted. In this case, revisions continue after the highest existing one.
  const given = await highestRevision(cluster);
  await cluster.send({
    method: 'PUT',
    path: `/${names.state}/_create/${FOLLOWER_ID}`,
    query: { refresh: true },
    body: { ...BEGINNING, given, revision: given } satisfies FollowerDocument,
    accept: [409],
  });
}

/**
 * Reads all remaining records again after an upgrade that changes summaries, or after a part of the store was deleted. Summaries without any records are deleted.
 */
async function upgradeFollower(cluster: Cluster, found: Found, { aliases, indices }: Lack): Promise<void> {
  const { names } = cluster;
  const { _source: before = BEGINNING, _seq_no: seqNo = -1, _primary_term: primaryTerm = -1 } = found;
  if (aliases.some(({ isEmpty }) => isEmpty)) {
    await writeMarks(cluster, [{ what: 'all' }]);
  }
  const isKept = before.schemaVersion >= SAME_SUMMARIES_SINCE && aliases.length + indices.length === 0;
  // If another process has changed the document in the meantime, it has also found the missing parts, or will do so at its next start.
  await cluster.send({
    method: 'PUT',
    path: `/${names.state}/_doc/${FOLLOWER_ID}`,
    query: { if_seq_no: seqNo, if_primary_term: primaryTerm, refresh: true },
    body: {
      ...before,
      schemaVersion: SCHEMA_VERSION,
      turn: before.turn + 1,
      ...(!isKept && { positions: {} }),
    } satisfies FollowerDocument,
    accept: [409],
  });
}

async function putTemplates(cluster: Cluster): Promise<void> {
  const { components, custom, indices } = templatesOf(cluster.names);
  const isThere = await cluster.send({ method: 'HEAD', path: `/_component_template/${custom.name}`, accept: [404] });
  for (const { name, body } of isThere.status === 404 ? [...components, custom] : components) {
    await cluster.send({ method: 'PUT', path: `/_component_template/${name}`, body });
  }
  for (const { name, body } of indices) {
    await cluster.send({ method: 'PUT', path: `/_index_template/${name}`, body });
  }
}

type Aliases = Readonly<Record<string, { readonly is_write_index?: boolean }>>;

async function lackOf(cluster: Cluster, positions: FollowerDocument['positions']): Promise<Lack> {
  const { names, connection } = cluster;
  const rolled = [names.records, names.traces];
  const single = [names.network, names.blocks, names.state];
  const optional = [names.journal, names.contents];
  const { body, status } = await cluster.send<Readonly<Record<string, { readonly aliases: Aliases }>>>({
    method: 'GET',
    path: `/${[...rolled, ...single, ...optional].join()}/_alias`,
    query: { ignore_unavailable: true },
    accept: [403, 404],
  });
  // A user who is not allowed to read aliases is not allowed to create indices either.
  if (status === 403) {
    return { aliases: [], indices: [], optional: [] };
  }
  const there = status === 404 ? {} : body;
  const aliases = rolled.flatMap((alias) => {
    if (Object.hasOwn(there, alias)) {
      throw new StoreError('not_a_store', isNoAlias(connection.location, alias));
    }
    const behind = Object.entries(there).filter(([, { aliases: of }]) => Object.hasOwn(of, alias));
    if (behind.some(([, { aliases: of }]) => of[alias]?.is_write_index === true)) {
      return [];
    }
    const known = [...behind.map(([index]) => index), ...Object.keys(positions)];
    return [{ alias, next: nextBehind(alias, known), isEmpty: behind.length === 0 }];
  });
  return {
    aliases,
    indices: single.filter((index) => !Object.hasOwn(there, index)),
    optional: optional.filter((index) => !Object.hasOwn(there, index)),
  };
}

function isNoAlias(location: string, alias: string): string {
  return `${location}: ${alias} is an index and must be an alias. Something wrote to that name before there was a store, and Elasticsearch made an index of it, without a mapping: delete it, start FTL before whatever else writes, and set action.auto_create_index: "-${alias},+*" in Elasticsearch.`;
}

/** Does nothing if the index exists. */
export async function createIndex(cluster: Cluster, index: string, body: object): Promise<void> {
  const made = await cluster.send<{ error?: { type?: string; reason?: string } }>({
    method: 'PUT',
    path: `/${index}`,
    query: { wait_for_active_shards: 1 },
    body,
    accept: [400],
  });
  const { error } = made.body;
  if (made.status === 400 && error?.type !== 'resource_already_exists_exception') {
    throw new StoreError('not_a_store', `${cluster.connection.location}: ${index} cannot be made (${error?.reason}).`);
  }
}
