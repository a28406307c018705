// The facts that refute the warning that a certificate will expire.
import { HOUR_MS } from '#base/timeUnits.ts';
import { EXITS } from '#trace/record/nodeEvents.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { ownWarningsOf, START_MS, WARNED_MS } from '../signals/expiryWarnings.ts';

/** That a certificate is in use until it expires. */
export interface ExpiryClaim {
  readonly kind: 'node' | 'client' | 'ca';
  readonly use: 'identity' | 'tls';
  /** Milliseconds. */
  readonly at: number;
  /** False if the time may be up to an hour earlier. */
  readonly isExact: boolean;
}

type ExpiryRefuter = (claim: ExpiryClaim, holder: NodeSummary) => boolean;

/** A node's summary has at most this many events, so a full list may lack a warning. */
const MAX_EVENTS = 100;

/** Whether a claim may be about the certificate that expires at this time. */
export const mayExpireAt = ({ at, isExact }: Pick<ExpiryClaim, 'at' | 'isExact'>, time: number): boolean =>
  Math.abs(at - time) <= (isExact ? 0 : HOUR_MS + START_MS);

/** At its latest start, the node logged that its certificates of this use last longer. */
const loadedAnother: ExpiryRefuter = (claim, holder) => {
  const loaded = (holder.loadedCertificates ?? []).filter(({ use }) => use === claim.use);
  const latest = [...new Map(loaded.map((one) => [one.role, one])).values()];
  const since = Math.max(...latest.map(({ loadedAt }) => Date.parse(loadedAt)));
  const isClaimed = ({ notAfter }: (typeof loaded)[number]) => mayExpireAt(claim, Date.parse(notAfter));
  return (
    // An orderer does not log the certificate of a separate cluster port. Only a start in its last week must have been its renewal.
    (loaded.some(isClaimed) || since > claim.at - WARNED_MS) &&
    latest.every((one) => !isClaimed(one) && Date.parse(one.notAfter) > claim.at) &&
    // A later start at a higher log level may have brought the old certificate back.
    !ownWarningsOf(holder).some(
      ({ use, loggedAt }) => use === claim.use && loggedAt > since + START_MS && loggedAt < claim.at,
    )
  );
};

/** The node has started so late that it would have warned, and has not warned since. Later starts that failed change nothing. */
const startedWithoutWarning: ExpiryRefuter = ({ at }, holder) => {
  const { starts, events, lastSeenAt } = holder;
  const times = starts.map((one) => Date.parse(one)).toSorted((a, b) => a - b);
  const exits = events.filter(({ kind }) => EXITS.has(kind)).map(({ to }) => Date.parse(to));
  const hasChecked = (start: number) =>
    Date.parse(lastSeenAt ?? '') >= start + START_MS &&
    ![...times, ...exits].some((end) => end > start && end < start + START_MS);
  const start = times.findLast(hasChecked) ?? -Infinity;
  const warnings = ownWarningsOf(holder);
  // Only Go nodes are known to warn in a line that FTL reads.
  const isGo = warnings.length > 0 || events.some(({ release }) => release !== undefined);
  return (
    isGo &&
    start > at - WARNED_MS &&
    events.filter(({ to }) => Date.parse(to) >= start - START_MS).length < MAX_EVENTS &&
    !warnings.some(({ loggedAt }) => loggedAt >= start - START_MS)
  );
};

/** Clients and CAs have no log. The blocks show their renewals, so their old certificates are never claimed to be in use. */
const EXPIRY_REFUTERS: Readonly<Record<ExpiryClaim['kind'], readonly ExpiryRefuter[]>> = {
  node: [loadedAnother, startedWithoutWarning],
  client: [],
  ca: [],
};

/** Whether the holder's own log shows that it no longer uses the certificate. @param holder undefined if it is not a known node */
export const isExpiryRefuted = (claim: ExpiryClaim, holder: NodeSummary | undefined): boolean =>
  holder !== undefined &&
  holder.observed &&
  holder.hidden?.includes('events') !== true &&
  EXPIRY_REFUTERS[claim.kind].some((refutes) => refutes(claim, holder));
