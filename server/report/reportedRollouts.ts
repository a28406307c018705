import type { Incident } from '#diagnosis/basics/incident.ts';
import { inIso } from '#diagnosis/report/period.ts';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import type { UserStore } from '#store/traceStore.ts';
import { incidentsOfRollout, readRollouts } from '../settings/readChanges.ts';
import { rolloutText } from '../settings/rolloutText.ts';
import type { ReportRequest } from './reportQuery.ts';
import { sentenceOf } from './selection.ts';

const rankOf = (one: PeriodReport['nodeChanges'][number]) => (one.incident ? 0 : one.kind === 'release' ? 1 : 2);

/** The upgrades of nodes and the edits of their settings in a period. Those with an incident come first, then upgrades. */
export async function reportedRollouts(
  store: UserStore,
  incidents: readonly Incident[],
  request: ReportRequest,
): Promise<PeriodReport['nodeChanges']> {
  // A node whose channels are unknown may serve the report's channel.
  const elsewhere = new Set(
    (await store.nodes()).flatMap(({ id, channels }) =>
      request.channel && channels.length > 0 && channels.every((one) => one.channel !== request.channel) ? id : [],
    ),
  );
  return (await readRollouts(store, inIso(request.period)))
    .filter(({ transitions }) => transitions.some(({ node }) => !elsewhere.has(node)))
    .toReversed()
    .map((rollout) => {
      const [harm] = incidentsOfRollout(rollout, incidents);
      return {
        at: new Date(rollout.from).toISOString(),
        kind: rollout.isOfRelease ? ('release' as const) : ('settings' as const),
        nodes: rollout.transitions.map(({ node }) => node),
        message: sentenceOf(request, rolloutText(rollout)),
        incident: harm && { id: harm.id, title: sentenceOf(request, harm.title) },
      };
    })
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}
