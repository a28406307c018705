import { SECOND_MS } from '#base/timeUnits.ts';
import { firstAfter } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { theOnly, uniqueIds } from '../../basics/distinct.ts';
import { type End, NODE_QUIET_MS, quietEnd } from '../../signals/episodes.ts';
import { holdersNamedBy } from '../../signals/expiredCertificates.ts';
import { type CauseEpisode, type Errors, isForbidden, type ReportedCause } from './reportedCauses.ts';
import type { Signals } from '../signals.ts';
import { clearestOf, errorObserver, lastEnd, type Particulars, refusalEnd, refuseClient } from './errorEpisodes.ts';

/** A warning this soon before a start belongs to that start, because an orderer checks its certificates just before it logs it. */
const SAME_START_MS = 2 * SECOND_MS;

/** Finds certificates that have expired, or that lack the host name by which their node is called. */
export const certificate = errorObserver({ kinds: ['certificate_expired', 'certificate_wrong_name'], endOf, locate });

const isAddress = (id: string | null): boolean => /^(?:[\d.]+|\[.*\]):\d+$/.test(id ?? '');

function holdersOf(timeline: Timeline, errors: Errors): string[] {
  const all = uniqueIds(
    errors.map((one) => (one.kind === 'certificate_expired' ? expiredNode : misnamedNode)(timeline, one)),
  );
  // A handshake error gives only an IP address. Other errors may name the node, or the time of the expiry identifies its certificate.
  const dated = errors.flatMap(({ report }) => (isAddress(report.other) ? holdersNamedBy(timeline, report) : []));
  const named = uniqueIds([...all.filter((id) => !isAddress(id)), ...dated]);
  return named.length > 0 ? named : all;
}

/**
 * The node whose certificate has expired. The node logged the expiry itself, a caller refused its certificate, or it was called by the node
 * that refused it.
 */
function expiredNode({ names }: Timeline, { report: { node, other, says } }: ReportedCause): string | null {
  if (says.has('own_certificate_expired') || says.has('refused_as_expired')) {
    return node;
  }
  return says.has('tls') && other !== null && names.kindOf(other) !== 'chaincode' ? other : null;
}

const isKnown = ({ evidence }: Timeline, id: string): boolean => evidence.nodes.some((node) => node.id === id);

const certifiedIn = ({ names }: Timeline, { report: { says, certifiedNames } }: ReportedCause): string[] =>
  certifiedNames.map((name) => names.of({ ...(says.has('cluster_call') && { kind: 'orderer' }), name }));

/** A node that is called by a wrong name is identified by the names in its certificate. */
function misnamedNode(timeline: Timeline, error: ReportedCause): string | null {
  const [called, holders] = [error.report.other, certifiedIn(timeline, error)];
  const qualified = holders.find((id) => id.includes('.') && !/^[\d.]+$/.test(id));
  return called && ([called, ...holders].find((id) => isKnown(timeline, id)) ?? qualified ?? called);
}

/**
 * A node loads its certificates when it starts, so a restart can end the incident. Without its log, a caller that reaches it again is the
 * evidence.
 */
function endOf(timeline: Timeline, errors: Errors, overdueMs: number): End | null {
  const last = errors.at(-1)!.report;
  // The node's own warning is logged once, and holds until a restart. Callers repeat their last error for a while after that.
  const warning = errors.findLast(({ report }) => report.says.has('own_certificate_expired'));
  const times = holdersOf(timeline, errors).map((id) => {
    const { starts, work, contacts } = timeline.node(id);
    const start = firstAfter(starts, (warning ?? last).at + SAME_START_MS);
    const reached = contacts.find(({ at, by }) => by !== null && at > (start ?? last).at)?.at;
    return start === undefined ? (warning ? null : reached) : (firstAfter(work, start.at)?.at ?? reached);
  });
  if (times.length === 0) {
    return refusalEnd(timeline, errors, overdueMs);
  }
  return lastEnd([...times, last.at]) ?? (warning ? null : quietEnd(timeline, last, NODE_QUIET_MS));
}

/** The other node whose names the certificate of a node has. An address may lead to another node, so only those names say whose it is. */
export function otherOwner(timeline: Timeline, errors: Errors, nodes: readonly string[]): string | null {
  const owner = theOnly(certifiedIn(timeline, clearestOf(errors)).filter((id) => isKnown(timeline, id)));
  return nodes.length === 1 && owner !== nodes[0] ? owner : null;
}

function locate({ timeline }: Signals, { errors }: CauseEpisode): Particulars {
  const nodes = holdersOf(timeline, errors);
  const isExpired = clearestOf(errors).kind === 'certificate_expired';
  // A node presents its certificate on all its channels, whichever of them has shown the error so far.
  const joined = uniqueIds(
    nodes.filter((id) => isKnown(timeline, id)).flatMap((id) => Array.from(timeline.node(id).channels)),
  );
  return {
    area: 'certificates',
    nodes,
    ...(joined.length > 1 && { channel: null }),
    ...(nodes.length === 0 && refuseClient(timeline, errors) && { element: { part: 'credentials' } }),
    fitOfOthers: (transaction) => {
      const isOfNode = transaction.errors.some(({ called, says }) =>
        called === null ? says.has('too_few_peers') : nodes.includes(called),
      );
      if (nodes.length > 0 && transaction.summary.state === 'rejected' && isOfNode) {
        return 'by_cause';
      }
      return isExpired && isForbidden(transaction) ? 'by_time' : null;
    },
  };
}
