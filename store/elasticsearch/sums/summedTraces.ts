import { setImmediate } from 'node:timers/promises';
import { inTurns } from '#base/inTurns.ts';
import { SizedBatches } from '#base/sizedBatches.ts';
import { approximateTime } from '#base/timestamps.ts';
import { actOf, isAct } from '#trace/behaviour/acts.ts';
import { contentsBytes } from '#trace/contents/flatten.ts';
import { keySetBytes, MAX_KEY_SETS } from '#trace/keys/keySet.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import { CONTENTS_RULES } from '../../core/contents.ts';
import { loadKeySets } from '../../core/keys/keySets.ts';
import type { TimeRange } from '../../core/statistics/slices.ts';
import { NO_DELETIONS } from '../../core/sums/deletionHint.ts';
import { runAsync } from '../../core/task.ts';
import type { SummaryDocument } from '../database/documents.ts';
import { edgesOf } from '../refresh/ownEdges.ts';
import type { Parts } from '../parts.ts';
import { rowsOf } from '../records/rows.ts';
import { toSummary } from '../refresh/unsettled.ts';
import { startedIn } from './period.ts';
import type { SummedTrace } from './periodSums.ts';

/** Returns the traces of a range in ascending order. It reads whole documents, which costs the cluster less than selecting fields. */
export async function summedTraces(parts: Parts, range: TimeRange): Promise<SummedTrace[]> {
  const { cluster } = parts;
  const rows = rowsOf(parts);
  const hits = await cluster.all<SummaryDocument>(cluster.names.traces, { query: startedIn(range) });
  const hasContents = await runAsync(CONTENTS_RULES.hasContents(rows));
  const traces: SummedTrace[] = [];
  const batches = new SizedBatches(hits, MAX_KEY_SETS);
  for (const some of batches) {
    await setImmediate();
    const documents = some.map(({ source }) => Object.assign(source, { summary: toSummary(source, Infinity) }));
    const inBlocks = documents.filter(({ summary }) => isAct(summary) && summary.block !== null);
    const withoutHint = documents.filter(
      ({ summary, deletions = null }) => summary.state === 'valid' && deletions === null,
    );
    const sets = await runAsync(loadKeySets(rows, withoutHint));
    const keys = new Map(withoutHint.map((document, n) => [document, sets[n]]));
    const stored = hasContents ? await runAsync(CONTENTS_RULES.contents(rows, inBlocks)) : [];
    batches.weigh(keySetBytes(sets) + contentsBytes(stored));
    const contents = Map.groupBy(stored, nameOfTrace);
    for (const document of documents) {
      const { summary, started, blockEdges, from, until, deletions } = document;
      const copies = contents.get(nameOfTrace(summary)) ?? [];
      const act = isAct(summary) ? await inTurns(actOf(summary, keys.get(document) ?? undefined, copies)) : null;
      traces.push({
        summary,
        started,
        edges: edgesOf(document),
        blockEdges,
        isSettled: from === undefined && until === undefined,
        act: act?.outcome === 'valid' && deletions === NO_DELETIONS ? { ...act, deletions: 0 } : act,
        oldestContents: Math.min(...copies.map(({ time }) => approximateTime(time))),
      });
    }
  }
  return traces.toSorted((a, b) => a.started - b.started);
}
