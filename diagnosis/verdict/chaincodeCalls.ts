import { isBlindSpot } from '../incidents/blindness.ts';
import type { IncidentSource } from '../incidents/readIncidents.ts';
import { failedPolicy } from '../signals/endorsements.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { Call, ProposalCounts, VerdictEvidence } from './evidence.ts';
import { AFTERMATH_MS } from './unrecognizedErrors.ts';
import { UNCOUNTED_STATES } from '#trace/states.ts';

/** Number of the latest transactions by which chaincodes are judged. */
const LOOKED_AT = 50;

/** Queries the metrics of these peers. Never rejects. @param since in milliseconds */
export type CountProposals = (peers: readonly NodeSummary[], since: number) => Promise<ProposalCounts>;

/** A call whose chaincode merely ran has an unknown result, because a Go peer does not log the response at level info. */
function resultOf(summary: TraceSummary): Call['result'] {
  const { stages, endorsers, findings, block } = summary;
  const has = (code: (typeof findings)[number]['code']) => findings.some((one) => one.code === code);
  const hasFailed =
    has('endorsement_failed') || has('endorsements_differ') || (has('no_response') && stages.endorse === null);
  if (hasFailed) {
    return resultAfterError(summary);
  }
  return endorsers.length > 0 || block !== null ? 'succeeded' : 'unknown';
}

/** After one endorser's error, gateways and clients ask another endorser. So the error fails the call only if no later step succeeded. */
function resultAfterError(summary: TraceSummary): Call['result'] {
  const { state, block, endorsers, findings } = summary;
  if (state === 'unknown' && block !== null) {
    return 'unknown';
  }
  const wasEndorsed = state === 'valid' || state === 'lost' || (state === 'invalid' && !failedPolicy(summary));
  // A query has no later step that would show that the client got over differing results.
  const wasAnswered =
    state === 'query' && endorsers.length > 0 && !findings.some(({ code }) => code === 'endorsements_differ');
  return wasEndorsed || wasAnswered ? 'succeeded' : 'failed';
}

/** Reads the latest calls. Excludes system chaincodes, which are part of the peer, and calls in progress, which have no findings yet. */
export async function readCalls(store: IncidentSource): Promise<Call[]> {
  const not = {
    chaincode: [...SYSTEM_CHAINCODES].filter((name) => name !== undefined),
    state: ['in_progress', ...UNCOUNTED_STATES],
  } as const;
  const { items } = await store.traces({ not, limit: LOOKED_AT });
  const calls = items.filter(({ chaincode }) => chaincode !== null);
  return calls.map((one) => ({ chaincode: one.chaincode!, at: one.startedAt, result: resultOf(one) }));
}

/** Reads the peers' metrics for the period of the calls, if the traces lack a result. */
export async function readProposals(
  { calls, nodes, report }: Pick<VerdictEvidence, 'calls' | 'nodes' | 'report'>,
  count: CountProposals | undefined,
): Promise<VerdictEvidence['proposals']> {
  // Use metrics only while logs are followed, because metrics describe the present and imported logs do not.
  if (count === undefined || !report.isLive || calls.every(({ result }) => result !== 'unknown')) {
    return null;
  }
  const first = Math.min(...calls.flatMap(({ at }) => (at === null ? [] : Date.parse(at))));
  const ends = report.incidents.flatMap((one) => (one.to === null || isBlindSpot(one) ? [] : Date.parse(one.to)));
  // Count only after the last incident, because a call that failed during it says nothing about the time afterwards.
  const since = Math.max(first, ...ends.map((end) => end + AFTERMATH_MS));
  const peers = nodes.filter(({ kind, observed }) => kind === 'peer' && observed);
  const counts = await count(peers, since);
  const byChaincode = new Map<string, { failed: number; total: number }>();
  for (const ofPeer of counts.values()) {
    for (const [chaincode, own] of Map.groupBy(ofPeer, (one) => one.chaincode)) {
      // Use the totals of a peer with few calls since its start. They cover only the latest calls, which may predate the scraping.
      const isWhole = ends.length === 0 && own.reduce((sum, { total }) => sum + total, 0) <= LOOKED_AT;
      const sums = getOrMake(byChaincode, chaincode, () => ({ failed: 0, total: 0 }));
      for (const { isEndorsed, total, recent } of own) {
        sums.total += isWhole ? total : recent;
        sums.failed += isEndorsed ? 0 : isWhole ? total : recent;
      }
    }
  }
  return counts.size === 0 ? null : { byChaincode, since, isOfAllPeers: peers.every(({ id }) => counts.has(id)) };
}
