import { MINUTE_MS } from '#base/timeUnits.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { uniqueIds } from '../basics/distinct.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import { factOf, type Observation } from '../observations/observation.ts';
import { consentersOf } from '../signals/consenters.ts';
import { type ExpiredCertificate, expiredCertificatesOf, isRefusalOf } from '../signals/expiredCertificates.ts';
import { loggedLines } from '../signals/loggedLines.ts';
import { nodeList } from '../signals/seen.ts';
import { between, endOf, isWithin, timeValue } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Check } from './candidate.ts';

const TEXTS = defineTexts('incident.knownExpiry', {
  tls: ['The TLS certificate of {holders} expired', '{holders} 的 TLS 证书已过期'],
  identity: ['The enrolment certificate of {holders} expired', '{holders} 的登记证书已过期'],
  since: ['The certificate of {holders} expired at {time}.', '{holders} 的证书已于 {time} 过期。'],
  mayBeRenewed: [
    'FTL knows this certificate only from the blocks, so it may have been renewed.',
    'FTL 仅从区块得知该证书，因此它可能已经更新。',
  ],
  test: [
    'Check the installed certificate with `openssl x509 -noout -enddate -in FILE`.',
    '请用 `openssl x509 -noout -enddate -in FILE` 检查实际安装的证书。',
  ],
  remedy: [
    'Renew the certificate with the same key (`fabric-ca-client reenroll --csr.keyrequest.reusekey`), and restart {holders}.',
    '请使用相同的密钥更新证书（`fabric-ca-client reenroll --csr.keyrequest.reusekey`），并重启 {holders}。',
  ],
});

/** The faults that an expired certificate can look like. It delays no call, and ends no process. */
const LOOKALIKES: ReadonlySet<IncidentKind> = new Set<IncidentKind>([
  'transactions_failing',
  'repeated_error',
  'misconfiguration',
  'organization_absent',
  'peer_behind',
  'node_unreachable',
  'node_cut_off',
  'no_leader',
  'blocks_overdue',
]);
/** A failure whose errors do not point to a certificate is connected with an expiry only if it begins this soon after it. */
const SOON_MS = 10 * MINUTE_MS;
const MAX_CLIENTS = 3;

/** The nodes and clients whose certificates the failed work needed. */
function holdersAt(timeline: Timeline, observed: Observation): (id: string) => boolean {
  const { kind, nodes, channel, from, harm } = observed;
  const errors = factOf(observed, 'errors')?.errors ?? [];
  const calls = [...(harm?.transactions ?? []), ...errors.flatMap(({ transaction }) => transaction ?? [])];
  const isOfOrdering = kind === 'no_leader' || kind === 'blocks_overdue' || harm?.place.stage === 'order';
  const ids = new Set([
    ...nodes,
    ...(isOfOrdering && channel !== null ? consentersOf(timeline, channel).at(from) : []),
    ...errors.flatMap(({ report }) => [report.node, report.other, report.refused]),
    // The creator of a transaction that reached a block had a valid certificate.
    ...calls.map(({ summary }) => (summary.block === null ? summary.creator : null)),
  ]);
  const organization = observed.element?.organization;
  return (id) => ids.has(id) || (organization !== undefined && mspIdOf(id) === organization);
}

/** A certificate that FTL knows to have expired explains the failures that need it, however vague their errors are. */
export const knownExpiry: Check = (observed, signals) => {
  const { timeline } = signals;
  const expired = LOOKALIKES.has(observed.kind) ? expiredCertificatesOf(timeline) : [];
  const current = expired.filter((one) => isWithin(observed.from, one));
  if (current.length === 0) {
    return [];
  }
  const isAtPlace = holdersAt(timeline, observed);
  const cited = new Set(observed.evidence.flatMap(({ records }) => records));
  const errors = between(loggedLines(signals), observed.from - 1, endOf(observed) + MINUTE_MS)
    .map(({ report }) => report)
    .filter(({ record }) => cited.has(record));
  const isRefused = (one: ExpiredCertificate) => errors.some((error) => isRefusalOf(one, error));
  const refused = current.filter(isRefused);
  const isSoon = (one: ExpiredCertificate) => isAtPlace(one.holder) && observed.from - one.from <= SOON_MS;
  // An error that gives another reason is not explained by the time alone.
  const hasReason = observed.error?.id !== undefined && observed.isAmbiguous !== true && observed.type === 'errors';
  const [first, ...others] = refused.length > 0 || hasReason ? refused : current.filter(isSoon);
  if (first === undefined) {
    return [];
  }
  const alike = [first, ...others.filter(({ use }) => use === first.use)];
  const ids = uniqueIds(alike.map(({ holder }) => holder));
  const nodes = ids.filter((id) => timeline.nodes.some((node) => node.id === id) || timeline.isOrderer(id));
  const holders =
    nodes.length > 0 ? nodeList(nodes) : { list: ids.slice(0, MAX_CLIENTS).map((client) => ({ client })) };
  return [
    {
      name: TEXTS[first.use]({ holders }),
      kind: 'certificate_expired',
      suspects: nodes,
      reasons: [TEXTS.since({ holders, time: timeValue(first.from) })],
      isDecisive: refused.length > 0,
      ...(first.source === 'block' && { against: TEXTS.mayBeRenewed() }),
      test: TEXTS.test(),
      remedy: TEXTS.remedy({ holders }),
    },
  ];
};
