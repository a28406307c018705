import { MINUTE_MS } from '#base/timeUnits.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { type Cause, causeOf, isHearsay } from '../causes/findCause.ts';
import type { IncidentSource } from '../incidents/readIncidents.ts';
import { groupedBy, isoOf } from '../signals/time.ts';
import type { MissingChaincode, VerdictEvidence } from './evidence.ts';
import { isInIncident } from './unrecognizedErrors.ts';

/** A refusal says nothing about the present after this time. Gateways may stop asking a peer, so no success may ever follow. */
const RECENT_MS = 5 * MINUTE_MS;
const LOOKED_AT = 50;
/** The maximum number of transactions whose records are read. */
const MAX_READ = 5;

/**
 * Finds the peers that refuse to endorse because a chaincode is not installed, while gateways turn to other peers. Calls that fail for
 * this reason are an incident instead.
 */
export async function readMissingChaincodes(
  store: IncidentSource,
  { nodes, report }: Pick<VerdictEvidence, 'nodes' | 'report'>,
): Promise<MissingChaincode[]> {
  if (report.at === null) {
    return [];
  }
  const from = isoOf(Date.parse(report.at) - RECENT_MS);
  const not = { state: ['rejected', 'query', 'in_progress'] } as const;
  const { items } = await store.traces({ finding: ['endorsement_failed'], not, from, limit: LOOKED_AT });
  const ofChaincodes = report.incidents.filter(({ kind }) => kind === 'chaincode_unavailable');
  const refusals = items
    .filter(({ startedAt }) => !isInIncident(Date.parse(startedAt!), ofChaincodes))
    .flatMap((call) => refusersOf(call).map((peer) => ({ call, peer })))
    .filter(({ peer }) => nodes.some(({ id, observed, hidden }) => id === peer && observed && hidden === undefined));
  const latest = groupedBy(refusals, ({ call, peer }) => [peer, call.channel, call.chaincode, call.function].join());
  const found = await Promise.all(latest.slice(0, MAX_READ).map(([one]) => missingAt(store, one!.peer, one!.call)));
  return groupedBy(found.flat(), ({ peer, chaincode }) => `${peer} ${chaincode}`).map(([first]) => first!);
}

const refusersOf = ({ findings }: TraceSummary): readonly string[] =>
  findings.find(({ code }) => code === 'endorsement_failed')?.identities ?? [];

function notInstalledIn(error: string): Cause[] {
  const cause = causeOf(error);
  return cause?.id === 'chaincode_not_installed' ? [cause] : [];
}

/** The missing chaincode may be one that the transaction's chaincode calls. */
async function missingAt(store: IncidentSource, peer: string, call: TraceSummary): Promise<MissingChaincode | []> {
  // A chaincode can return any text, so only a peer's own words count. The trace then says which peer refused for that reason.
  const errors = (await store.records(call)).flatMap(({ record }) => record.ftl.error ?? []);
  const [cause] = errors.flatMap((error) => notInstalledIn(error).filter((known) => !isHearsay(error, known)));
  const chaincode = cause?.values['chaincode'];
  if (cause === undefined || chaincode === undefined) {
    return [];
  }
  const trace = await store.trace(call, { withoutPolicyLookups: true });
  if (trace?.edges.some(({ to, error = '' }) => to === peer && notInstalledIn(error).length > 0) !== true) {
    return [];
  }
  // Another function of the calling chaincode may not need the missing one, so its success proves nothing.
  const alike = [
    { chaincode },
    ...(call.function === null ? [] : [{ chaincode: call.chaincode!, function: call.function }]),
  ];
  const later = { channel: call.channel, participant: peer, from: call.startedAt!, limit: LOOKED_AT };
  const pages = await Promise.all(alike.map((like) => store.traces({ ...later, ...like })));
  const hasRun = pages.some(({ items }) =>
    items.some((one) => one.endorsers.includes(peer) && !refusersOf(one).includes(peer)),
  );
  return hasRun ? [] : { peer, chaincode, at: call.startedAt!, remedy: cause.remedy };
}
