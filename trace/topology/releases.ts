import { countUntil } from '#base/countUntil.ts';
import type { StoredRecord, TraceRecord } from '../record/record.ts';
import { Folds } from './folds.ts';

/** A start this soon after a report counts as an automatic restart, not as an upgrade. */
export const RESTART_MS = 60_000;

/** The release of Go Fabric that a node ran at a time, if its log shows it. */
export type ReleaseAt = (node: string | null, at: number) => string | undefined;

/** @param facts sorted by time */
export function releasesOf(
  facts: readonly StoredRecord[],
  nodeOf: (record: TraceRecord) => string | null,
  folds = new Folds(),
): ReleaseAt {
  const logged = folds.list('logged starts', facts, (next) =>
    next
      .filter(({ record: { ftl } }) => ftl.point === 'node.start' && ftl.source === 'log')
      .map(({ id, record }) => ({ id, record, ms: Date.parse(record['@timestamp']) })),
  );
  const starts = folds.groups('releases', logged, ({ record }) => nodeOf(record));
  return (node, at) => {
    const own = starts.get(node) ?? [];
    const start = own[Math.max(0, countUntil(own, ({ ms }) => ms <= at) - 1)];
    return start !== undefined && start.ms - at < RESTART_MS ? start.record.ftl.node_version : undefined;
  };
}
