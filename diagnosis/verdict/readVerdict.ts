import { readMessage } from '../signals/readMessage.ts';
import { shownLag } from '#trace/lag.ts';
import { compareLedgers } from '../ledgers/compareLedgers.ts';
import { checkConfiguration } from '../configuration/checkConfiguration.ts';
import { readExpiries } from '../configuration/expiry/expiryBatches.ts';
import { readHeartbeats, STOPPED_AFTER_MS } from '#trace/checkpoints/heartbeats.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import { heartbeatsOf } from '#trace/reader.ts';
import { verificationOf } from '#trace/verification/shownVerification.ts';
import { type IncidentSource, shownIncidents } from '../incidents/readIncidents.ts';
import { withoutNotices } from '../incidents/notices.ts';
import { type CountProposals, readCalls, readProposals } from './chaincodeCalls.ts';
import type { VerdictEvidence } from './evidence.ts';
import { judgeNetwork } from './judgeNetwork.ts';
import { readMissingChaincodes } from './missingChaincodes.ts';
import { readSilences } from './silentApplications.ts';
import type { Verdict } from './verdict.ts';
import { readProbedNodes } from '#trace/checkpoints/probeStates.ts';

interface Monitored {
  readonly isProbing?: boolean;
  readonly countProposals?: CountProposals | undefined;
}

/** The verdict about what the store shows. */
export async function readVerdict(
  store: IncidentSource,
  { isProbing = false, countProposals }: Monitored = {},
): Promise<Verdict> {
  // Read the lag first. Otherwise FTL could catch up after old data was read, and the verdict would show no lag.
  const lag = await shownLag(store);
  const [all, heartbeats, nodes, leaders, ledgers, certificates, traces, calls, lastFailure] = await Promise.all([
    shownIncidents(store),
    heartbeatsOf(store),
    store.nodes(),
    store.leaders(undefined, true),
    compareLedgers(store),
    store.certificates(),
    store.countTraces({}, 1),
    readCalls(store),
    readLastFailure(store),
  ]);
  const report = withoutNotices(all);
  const beats = readHeartbeats(heartbeats.values());
  const now = report.at === null ? Date.now() : Date.parse(report.at);
  return judgeNetwork({
    report,
    notices: all.incidents.filter(({ isNotice }) => isNotice),
    readUntil: beats.length === 0 ? null : new Date(Math.max(...beats.map(({ until }) => until))).toISOString(),
    isCollecting: beats.some(({ at = 0 }) => Date.now() - at < STOPPED_AFTER_MS),
    lag,
    isProbing,
    probed: await readProbedNodes(store),
    nodes,
    leaders,
    ledgers,
    verification: await verificationOf(store),
    certificates,
    expiries: await readExpiries(store, now, { nodes, certificates }),
    configurationFindings: await checkConfiguration(store, now),
    hasTransactions: traces > 0,
    isAllLeftOut: traces === 0 && (await hasLeftOutBlocks(store)),
    calls,
    proposals: await readProposals({ calls, nodes, report }, countProposals),
    silences: await readSilences(store, { nodes, report, lag }),
    missingChaincodes: await readMissingChaincodes(store, { nodes, report }),
    lastFailure,
  });
}

const hasLeftOutBlocks = async (store: IncidentSource): Promise<boolean> =>
  (await completenessOf(store))?.unread.some(({ leftOut }) => leftOut === 'since') === true;

const isPeerError = (error = ''): boolean => readMessage(error).says.has('peer_error');

/** The latest failed endorsement, if the peer itself caused it. Other failures are the application's own, or are also node events. */
async function readLastFailure(store: IncidentSource): Promise<VerdictEvidence['lastFailure']> {
  const [failed] = (await store.traces({ finding: ['endorsement_failed'], limit: 1 })).items;
  // Such errors are rare, and reading the records costs far less than assembling their trace.
  if (failed === undefined || !(await store.records(failed)).some(({ record }) => isPeerError(record.ftl.error))) {
    return null;
  }
  const trace = await store.trace(failed);
  const edge = trace?.edges.findLast(({ point, error }) => point === 'endorse' && isPeerError(error));
  const to = edge?.respondedAt ?? edge?.at ?? null;
  return edge?.error === undefined || to === null ? null : { node: edge.to, to, message: edge.error };
}
