import { useIncidents } from '../api/incidents.ts';
import { useAlerts } from '../api/monitoring.ts';
import { useAcknowledgements, useFollowUps, useOpenFindings } from '../decisions/useDecisions.ts';
import { useNetworkFindings } from '../networkFindings/useNetworkFindings.ts';
import { useKept } from '../parts/useKept.ts';
import { useNow } from '../parts/useNow.ts';
import { type RangeChoice, rangeOf } from '../range/pageRange.ts';
import { useRecorded } from '../range/useRecorded.ts';
import { useSilences } from '../silences/useSilences.ts';
import { findingKinds } from './findingKinds.ts';
import { useRangeFindings } from './findingsQueries.ts';
import type { InboxSources } from './inboxItems.ts';

/** The largest page of the API. */
export const MAX_INCIDENTS = 1000;
/** Time passes in steps, so that the badge and the page share their requests. */
const STEP_MS = 15_000;

/**
 * All that can need attention, for the inbox and its badge. It lacks the rules, because the audit trail notes who reads those on contents.
 * The verdict is not a source, because it leaves out open incidents while FTL is behind.
 */
export function useInbox(choice: RangeChoice, shownAs: 'page' | 'badge') {
  const now = Math.ceil(useNow(5000) / STEP_MS) * STEP_MS;
  const open = useIncidents({ open: true, limit: MAX_INCIDENTS });
  const alerts = useAlerts();
  const network = useNetworkFindings();
  const acknowledgements = useAcknowledgements();
  const followUps = useFollowUps();
  const silences = useSilences();
  const recorded = useRecorded();
  const range = recorded.data == null ? null : rangeOf(choice, recorded.data, now);
  const current = useRangeFindings(range);
  const figures = useKept(current.data);
  const needsReviews = shownAs === 'page' || figures?.findings.some(({ severity }) => severity === 'critical') === true;
  const reviews = useOpenFindings(needsReviews ? range : null, true);
  const sources: InboxSources = {
    incidents: open.data?.items ?? [],
    alerts: alerts.data?.items ?? [],
    networkFindings: network.data?.items ?? [],
    kinds: figures
      ? findingKinds({ figures: figures.findings, reviews: reviews.data?.items, range: figures.range })
      : [],
    rules: [],
    silencedIds: silences.data?.items.flatMap(({ incidents, rules }) => incidents.concat(rules)) ?? [],
    acknowledgements: acknowledgements.data?.items ?? [],
    followUps: followUps.data?.items ?? [],
  };
  const queries = [open, alerts, network, acknowledgements, followUps, recorded, current, reviews];
  // A request that is repeated after an error has no error meanwhile.
  const hasFailed = queries.some(({ errorUpdatedAt, dataUpdatedAt }) => errorUpdatedAt > dataUpdatedAt);
  return { sources, figures, queries, isPartial: hasFailed || alerts.data?.problem != null };
}
