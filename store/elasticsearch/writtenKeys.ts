import type { Position } from '../core/conflictQuestion.ts';
import { placeOf } from '../core/keyUses.ts';
import type { KeyRows, KeyWrite } from '../core/rows.ts';
import { anyOf } from './clause.ts';
import type { Cluster } from './cluster.ts';
import type { SummaryDocument } from './documents.ts';
import { namespaceTerm } from './keyTerms.ts';
import { sortByNewerField, WITHOUT_KEY_USES } from './migrations/olderDocuments.ts';
import type { SearchTogether } from './searchTogether.ts';

type Writer = Pick<SummaryDocument, 'txId' | 'written' | 'removed' | 'summary'>;

/** Reads writes from summaries. */
export function keyRows(cluster: Cluster, together: SearchTogether): KeyRows {
  async function writes(channel: string, namespace: string, filter: object[], before: Position, size: number) {
    const body = {
      size,
      track_total_hits: false,
      _source: ['txId', 'written', 'removed', 'summary.block'],
      query: {
        bool: {
          filter: [
            { term: { channel } },
            { term: { code: 'VALID' } },
            { range: { place: { gt: 0, lt: placeOf(before.block, before.index) } } },
            ...filter,
          ],
          must_not: [{ exists: { field: 'until' } }],
        },
      },
      sort: [sortByNewerField('place', 'desc')],
    };
    const [answer] = await together([{ index: cluster.names.traces, body }]);
    return answer!.hits.flatMap(({ source }) => writesOf(source as Writer, namespace));
  }
  return {
    async lastWrite(channel, namespace, key, before) {
      const found = await writes(channel, namespace, [{ term: { written: `${namespace}\0${key}` } }], before, 1);
      return found.find((write) => write.key === key) ?? null;
    },
    async writesSince(channel, namespace, { firstBlock, before, limit }) {
      // Filter by the namespace's term, because a prefix query on `written` would read all keys of the namespace.
      const mayWrite = anyOf([{ term: { keyUses: namespaceTerm(namespace) } }, WITHOUT_KEY_USES]);
      const filter = [mayWrite, { range: { block: { gte: firstBlock } } }];
      return writes(channel, namespace, filter, before, limit);
    },
  };
}

function writesOf({ txId, written, removed, summary: { block } }: Writer, namespace: string): KeyWrite[] {
  if (block === null || block.index === null) {
    return [];
  }
  const writer = { namespace, txId, block: block.number, index: block.index };
  return written.flatMap((name) =>
    name.startsWith(`${namespace}\0`)
      ? [{ ...writer, key: name.slice(namespace.length + 1), isDelete: removed.includes(name) }]
      : [],
  );
}
