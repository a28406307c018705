import { markUnchecked, type TraceRecord } from '#trace/record/record.ts';

// The Logstash pipelines of earlier releases write records directly into the indices. No step can convert these records once and for all,
// because such a pipeline may still be running.

/** Seals are not facts, but the first release and its pipeline store them in the index of facts, one per node and minute. */
export const SEALS_AMONG_FACTS = { term: { 'ftl.point': 'seal' } };

/** The chain hash of a record that a node wrote. The order of fields is known only for those records. */
const NODE_HASH = /^[0-9a-f]{64}$/;
/** Both the nodes and the schema have these fields in this order. */
const OUTER_ORDER = ['log.logger', 'ecs.version', 'service.type', 'service.node.name', 'ftl'];

/** Marks a record as unchecked if a pipeline wrote it, because the pipelines do not verify the hash chain. */
export const markIfRewritten = (record: TraceRecord): TraceRecord =>
  wasRewritten(record) ? markUnchecked(record, 'rewritten') : record;

/** Detects Logstash by the order of fields, which its hash table changes. A collector keeps the node's order. */
function wasRewritten(record: TraceRecord): boolean {
  if (!NODE_HASH.test(record.ftl.chain ?? '') || record.ftl.unchecked !== undefined) {
    return false;
  }
  const names = Object.keys(record.ftl);
  if (names[0] !== 'version' || names[names.indexOf('chain') - 1] !== 'seq') {
    return true;
  }
  const outer = Object.keys(record);
  const places = OUTER_ORDER.map((name) => outer.indexOf(name)).filter((place) => place >= 0);
  return places.some((place, n) => place < (places[n - 1] ?? 0));
}
