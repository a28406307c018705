import { withoutNotices } from '#diagnosis/incidents/notices.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { reportWithoutChaincodeText } from '#store/visible/withoutChaincodeText.ts';
import { readLag } from '#trace/lag.ts';
import type { ReportWithLag } from './notificationDelay.ts';

/** Reads the incidents, and what shows how current they are. */
export async function readReport(store: TraceStore): Promise<ReportWithLag> {
  // The lag is read first. Otherwise FTL could catch up in between, and outdated incidents would seem current.
  const lag = await readLag(store);
  // Receivers of notifications have no account, so they do not have the right to see contents.
  const report = reportWithoutChaincodeText(withoutNotices(await readIncidents(store)));
  const nodes = report.incidents.some(({ to }) => to === null) ? await store.nodes() : [];
  const failedCheckAt = new Map(
    nodes.flatMap(({ id, events }) => {
      const failed = events.filter(
        ({ kind, ended }) => !ended && (kind === 'not_answering' || kind === 'state_database_unreachable'),
      );
      return failed.length === 0 ? [] : [[id, Math.max(...failed.map(({ to }) => Date.parse(to)))] as const];
    }),
  );
  return { ...report, lag, failedCheckAt };
}
