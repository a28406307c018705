import type { NodeSummary } from '#trace/topology/summaries.ts';
import { mayExpireAt } from '../../refutations/expiryRefuters.ts';
import { ownWarningsOf, WARNED_MS } from '../../signals/expiryWarnings.ts';
import { BATCH_MS, type ExpiringCertificate, STAGES } from './expiry.ts';

/**
 * The certificates of which a node has warned in its log. Without probes, nothing else shows the TLS certificate of a peer. A warning gives
 * only the hour, and the line that the node logged at its start gives the second.
 */
export function loggedExpiries(node: NodeSummary): ExpiringCertificate[] {
  const { id, loadedCertificates = [] } = node;
  const warnings = ownWarningsOf(node).flatMap(({ use, loggedAt, at }) => (at === null ? [] : { use, loggedAt, at }));
  return [...Map.groupBy(warnings, ({ use }) => use)].flatMap(([use, own]) => {
    const { at, loggedAt } = own.toSorted((a, b) => a.loggedAt - b.loggedAt).at(-1)!;
    // A renewal that left less than a week again shows that the certificates are short-lived by design.
    const isRoutine = own.some((one) => one.at < at - BATCH_MS && one.at > loggedAt - WARNED_MS);
    const stages = isRoutine ? [] : STAGES;
    const warned = { holder: id, kind: 'node', use, at, isExact: false, stages, nodes: [id] } as const;
    const exact = loadedCertificates
      .filter((one) => one.use === use && mayExpireAt(warned, Date.parse(one.notAfter)))
      .map(({ notAfter }) => Object.assign({}, warned, { at: Date.parse(notAfter), isExact: true }));
    return exact.length > 0 ? exact : [warned];
  });
}

/** Whether the log may mean this certificate, whose exact time is known. */
export const isSameAsLogged = (logged: ExpiringCertificate, exact: ExpiringCertificate): boolean =>
  exact.holder === logged.holder && exact.use === logged.use && mayExpireAt(logged, exact.at);
