import { blockRecords } from './blockRecords.ts';
import { all, anyOf } from '../database/clause.ts';
import type { Cluster } from '../database/cluster.ts';
import type { Heights } from '#trace/assemble/summary/premises.ts';
import { joinReadMarks, READ_MARK_PREFIX, type ReadMark } from '#trace/checkpoints/readMarks.ts';
import { type HeightDocument, type NetworkVersion, peerKey, type StateDocument } from '../database/documents.ts';
import { compareTerms } from '../../core/compareTerms.ts';
import type { EvidenceRows } from '../../core/evidence.ts';
import type { ResolvedTrace } from '../../core/resolution.ts';
import type { World } from '../../core/rows.ts';
import { rowName, type LoadedRows } from './rowLoader.ts';
import type { Parts } from '../parts.ts';
import { bodyOf, complete, type Search } from '../database/searchPages.ts';

// Loads what a trace is assembled from besides its own records: the records of its blocks, and the data that all traces share (`World`).

/** Selects the checkpoints in which the collectors save their read positions. */
export const IS_READ_POSITION = all({ term: { kind: 'checkpoint' } }, { prefix: { name: READ_MARK_PREFIX } });

/** Returns the search for the read positions and the peer heights of some channels, or of all channels if none are given. */
export function worldSearch({ names }: Cluster, channels?: readonly string[]): Search {
  const isHeight = all(
    { term: { kind: 'height' } },
    ...(channels === undefined ? [] : [{ terms: { channel: channels } }]),
  );
  return { index: names.state, body: bodyOf(anyOf([isHeight, IS_READ_POSITION]), { seq_no_primary_term: true }) };
}

export function heightsOf(documents: readonly Omit<HeightDocument, 'kind'>[]): Heights {
  const heights = new Map<string, Map<string, number>>();
  for (const { channel, node, block } of documents.toSorted((a, b) => compareTerms(a.node, b.node))) {
    const nodes = heights.get(channel) ?? new Map<string, number>();
    heights.set(channel, nodes.set(node, block));
  }
  return heights;
}

export function readPositionOf(documents: readonly StateDocument[]): ReadMark | null {
  return joinReadMarks(documents.flatMap((document) => (document.kind === 'checkpoint' ? [document.value] : [])));
}

/** Reads the network, the peer heights and the read position. With `version`, facts and peers that came later are left out. */
export async function readWorld({ cluster, facts }: Parts, version?: NetworkVersion): Promise<World> {
  await cluster.makeVisible(cluster.names.network);
  const search = worldSearch(cluster);
  const [counted, found] = await cluster.searches([facts.count, search]);
  const documents = (await complete(cluster, search, found)).map(({ source }) => source as StateDocument);
  // The read position must not be ahead of the records that searches find.
  await cluster.makeVisible(cluster.names.records);
  const peers = version && new Set(version.peers);
  const heights = documents.filter((document) => document.kind === 'height');
  return {
    network: await (version ? facts.networkAt(version.facts, counted?.total) : facts.network(counted?.total)),
    heights: heightsOf(heights.filter((one) => peers?.has(peerKey(one)) !== false)),
    read: readPositionOf(documents),
  };
}

const NO_HEIGHTS: ReadonlyMap<string, number> = new Map();

/** Loads the records of these traces' blocks, each block only once, and returns everything that the traces are assembled from. */
export async function loadEvidence(
  cluster: Cluster,
  rows: LoadedRows,
  world: World,
  traces: readonly ResolvedTrace[],
): Promise<EvidenceRows> {
  const blocksOf = (channel: string, txId: string) => rows.blocks.get(rowName('full', channel, txId)) ?? [];
  const blocks = new Map(
    await Promise.all(
      [...Map.groupBy(traces, ({ channel }) => channel)].map(async ([channel, ofChannel]) => {
        const numbers = new Set(ofChannel.flatMap(({ txId }) => [...blocksOf(channel, txId)]));
        return [channel, await blockRecords(cluster, channel, [...numbers], rows.inMemory)] as const;
      }),
    ),
  );
  return {
    resolution: rows.resolution,
    network: world.network,
    recordsOf: (kind, channel, txId) => rows.records.get(rowName(kind, channel, txId)) ?? [],
    blocksOf,
    blockRecords: (channel, number) => blocks.get(channel)?.get(number) ?? [],
    heights: (channel) => world.heights.get(channel) ?? NO_HEIGHTS,
  };
}
