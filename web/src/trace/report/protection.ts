import type { NetworkNode, StoredRecord, Trace } from '../../shared/api/types.ts';
import { microsOf } from '../../shared/model/time.ts';

/** To what extent tampering with the records behind a trace would be detected. */
export interface Protection {
  readonly records: number;
  /** The number of records that continue a hash chain. Records from Go nodes' logs and from blocks have no chain. */
  readonly chained: number;
  /** Nodes whose chained records are missing or altered in the time of the transaction. */
  readonly broken: readonly string[];
}

export function protectionOf(
  { startedAt, endedAt }: Pick<Trace, 'startedAt' | 'endedAt'>,
  records: readonly Pick<StoredRecord, 'record'>[],
  nodes: readonly Pick<NetworkNode, 'id' | 'streamBreaks'>[],
): Protection {
  const chained = records.filter(({ record }) => {
    const ftl = record['ftl'] as { readonly chain?: unknown } | undefined;
    return typeof ftl?.chain === 'string';
  });
  const [from, to] = [microsOf(startedAt) ?? -Infinity, microsOf(endedAt ?? startedAt) ?? Infinity];
  const overlaps = ({ since, until }: NetworkNode['streamBreaks'][number]) =>
    (microsOf(since) ?? -Infinity) <= to && (microsOf(until) ?? Infinity) >= from;
  return {
    records: records.length,
    chained: chained.length,
    broken: nodes.filter(({ streamBreaks }) => streamBreaks.some(overlaps)).map(({ id }) => id),
  };
}
