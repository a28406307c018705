import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import { indexFieldsOf, indexFile, queryShape } from '#trace/record/queryShape.ts';
import { lacksIndex, type RichQuery } from '#trace/record/richQuery.ts';
import type { Trace } from '#trace/trace.ts';
import { detailsIn } from '../signals/readMessage.ts';
import type { AdviceOf, AdviceResult } from './advice.ts';

const MAX_QUERIES = 5;

export type QueryingTrace = Pick<Trace, 'channel' | 'txId' | 'startedAt' | 'richQueries'>;

/**
 * Proposes an index for each query that lacked one. Queries that differ only in their values count as one query.
 * @param events with the warnings of Go peers
 * @param traces with the queries of FTL's peers, the newest first
 */
export function indexAdvice(
  events: readonly NodeEvent[],
  traces: readonly QueryingTrace[] = [],
): AdviceResult<'index'> {
  const all = [...fromRecords(traces).slice(0, MAX_QUERIES), ...fromWarnings(events).slice(0, MAX_QUERIES)];
  return all.length === 0 ? 'no_log' : all;
}

/** Takes the queries from CouchDB's warnings. No block shows a rich query, because peers do not repeat it when they validate. */
function fromWarnings(events: readonly NodeEvent[]): AdviceOf<'index'>[] {
  const warnings = events
    .filter(({ kind }) => kind === 'query_without_index')
    .toSorted((a, b) => Date.parse(b.to) - Date.parse(a.to));
  const byShape = Map.groupBy(warnings, ({ message }) =>
    queryShape(detailsIn(message, 'queryWarning')[0]?.['query'] ?? ''),
  );
  return [...byShape].map(([query, own]) => adviceFor({ query }, own, own[0]!.to));
}

function fromRecords(traces: readonly QueryingTrace[]): AdviceOf<'index'>[] {
  const runs = traces.flatMap(({ channel, txId, startedAt: at, richQueries = [] }) =>
    at === null ? [] : richQueries.filter(lacksIndex).map((run) => ({ channel, txId, at, node: run.peer, run })),
  );
  const groups = Map.groupBy(runs, ({ channel, run }) => `${channel} ${run.chaincode} ${run.collection} ${run.query}`);
  return [...groups.values()].map((own) => {
    const { channel, txId, at, run } = own[0]!;
    const { chaincode, collection = null, database, returned, examined = null, durationUs, error = null } = run;
    const transactions = new Set(own.map((one) => one.txId)).size;
    const last = { database, returned, examined, durationUs, error };
    const recorded = { chaincode, collection, transactions, last, example: { channel, txId } };
    return Object.assign(adviceFor(run, own, at), { recorded });
  });
}

function adviceFor(
  { query, collection }: Pick<RichQuery, 'query' | 'collection'>,
  reports: readonly { readonly node: string }[],
  lastAt: string,
): AdviceOf<'index'> {
  const fields = indexFieldsOf(query);
  return {
    kind: 'index',
    query,
    fields,
    ...(fields.length > 0 && { file: indexFile(fields, collection) }),
    nodes: [...new Set(reports.map(({ node }) => node))].toSorted(),
    lastAt,
  };
}
