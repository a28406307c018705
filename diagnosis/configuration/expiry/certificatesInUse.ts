import { DAY_MS } from '#base/timeUnits.ts';
import { identityId } from '#trace/record/identity.ts';
import { type Certificate, currentCertificates } from '#trace/topology/certificates.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { isExpiryRefuted } from '../../refutations/expiryRefuters.ts';
import { type Consenter, consenterOwner } from '../consenterCertificates.ts';
import { AFTER_EXPIRY_MS, BATCH_MS, type ExpiringCertificate, type ExpiryEvidence, STAGES } from './expiry.ts';
import { isSameAsLogged, loggedExpiries } from './loggedExpiries.ts';

/** A participant is no longer in use if the rest of the network has worked this long without it. An idle network loses nobody. */
const UNUSED_MS = 7 * DAY_MS;
/** Automatic renewal usually happens with a third of the lifetime left, so a warning is due only in the last quarter. */
const ROUTINE_SHARE = 1 / 4;

const expiryOf = ({ notAfter }: Certificate): number => Date.parse(notAfter);
const holderOf = ({ presentedBy, identity, msp, name, subject }: Certificate): string =>
  presentedBy ?? identity ?? identityId(msp, name ?? subject);
const isOfNode = ({ role, presentedBy }: Certificate): boolean =>
  role === 'peer' || role === 'orderer' || presentedBy !== undefined;

/** The ID of the node that a consenter is, or else its address. */
export function consenterId(consenter: Consenter, all: readonly Consenter[], nodes: readonly NodeSummary[]): string {
  const [named] = consenterOwner(consenter, all).identities;
  const node =
    nodes.find(({ id }) => id === named) ??
    nodes.find(
      ({ kind, addresses }) => kind === 'orderer' && addresses.some((one) => one.address === consenter.address),
    );
  return node?.id ?? named ?? consenter.address;
}

/** The certificates on which the network depends, from configurations, blocks, probes and logs. Each counts once. */
export function certificatesInUse(evidence: ExpiryEvidence, now: number): ExpiringCertificate[] {
  const { certificates, nodes } = evidence;
  const isActive = activityIn(evidence);
  // A certificate that has just expired is still current, because nothing else says that it is missed.
  const current = currentCertificates(certificates, now - AFTER_EXPIRY_MS).filter(({ revoked }) => !revoked);
  const used = current.filter(
    (one) => one.role !== 'ca' && (one.identity ?? one.presentedBy) != null && isActive(holderOf(one)),
  );
  const consenters = listedConsenters(evidence);
  const leaves = [...used, ...consenters.flatMap(({ certificate }) => certificate ?? [])];
  const exact = [
    ...consenters.map(({ expiring }) => expiring),
    ...used.map((one) => expiringOf(one, certificates)),
    ...current.filter(({ role }) => role === 'ca').flatMap((ca) => authorityInUse(ca, leaves, consenters, evidence)),
  ];
  const logged = nodes
    .filter(({ id }) => isActive(id))
    .flatMap(loggedExpiries)
    .filter((one) => !exact.some((other) => isSameAsLogged(one, other)));
  const distinct = new Map([...exact, ...logged].map((one) => [`${one.holder} ${one.use} ${one.at}`, one]));
  const byId = new Map(nodes.map((node) => [node.id, node]));
  // What a node presents to a probe needs no second opinion from its log.
  const isPresented = ({ holder, at }: ExpiringCertificate) =>
    used.some((one) => one.presentedBy === holder && expiryOf(one) === at);
  return [...distinct.values()].filter(
    (one) =>
      one.stages.length > 0 &&
      one.at > now - AFTER_EXPIRY_MS &&
      (isPresented(one) || !isExpiryRefuted(one, byId.get(one.holder))),
  );
}

function activityIn({ certificates, nodes, probed }: ExpiryEvidence): (id: string) => boolean {
  const signs = [
    ...nodes.map(({ id, lastSeenAt }) => ({ id, at: Date.parse(lastSeenAt ?? '') })),
    ...certificates.map(({ identity, lastUsedAt }) => ({ id: identity, at: Date.parse(lastUsedAt ?? '') })),
  ].filter(({ at }) => !Number.isNaN(at));
  const latest = signs.reduce((max, { at }) => Math.max(max, at), -Infinity);
  const active = new Set([...signs.filter(({ at }) => latest - at <= UNUSED_MS), ...probed].map(({ id }) => id));
  return (id) => active.has(id);
}

function expiringOf(certificate: Certificate, all: readonly Certificate[], holder = holderOf(certificate)) {
  const kind = certificate.role === 'ca' ? 'ca' : isOfNode(certificate) ? 'node' : 'client';
  const isShortFor = (days: number) => (one: Certificate) =>
    (expiryOf(one) - Date.parse(one.notBefore)) * ROUTINE_SHARE < days * DAY_MS;
  // Applications often enrol again by themselves. For a node, only a short-lived predecessor shows that renewal is routine.
  const isRoutine = (days: number) =>
    isShortFor(days)(certificate) &&
    (kind === 'client' || all.some((one) => one.newer === certificate.fingerprint && isShortFor(days)(one)));
  return {
    holder,
    kind,
    use: certificate.use,
    at: expiryOf(certificate),
    isExact: true,
    stages: STAGES.filter((days) => !isRoutine(days)),
    nodes: kind === 'node' ? [holder] : [],
  } satisfies ExpiringCertificate;
}

interface ListedConsenter {
  /** Undefined if the reader may not see it. */
  readonly certificate: Certificate | undefined;
  readonly expiring: ExpiringCertificate;
}

/** A renewal with the same key leaves the old certificate in the configuration, so a newer certificate of the node counts instead. */
function listedConsenters({ channels, certificates, nodes }: ExpiryEvidence): ListedConsenter[] {
  const ofOrderers = certificates.filter(({ role, presentedBy }) => role === 'orderer' || presentedBy !== undefined);
  return channels.flatMap(({ config }) =>
    (config?.consenters ?? []).flatMap((consenter, _, all): ListedConsenter | [] => {
      const [holder, at] = [consenterId(consenter, all, nodes), Date.parse(consenter.not_after ?? '')];
      const own = ofOrderers.filter((one) => one.name === consenter.name && expiryOf(one) === at);
      const certificate = own.find(({ use }) => use === 'tls') ?? own[0];
      const use = certificate?.use ?? 'tls';
      const isRenewed = ofOrderers.some(
        (one) =>
          holderOf(one) === holder &&
          one.use === use &&
          one.newer === null &&
          expiryOf(one) > at + BATCH_MS &&
          // An orderer may have a second certificate for its cluster port, which is no renewal if it is as old as the first.
          Date.parse(one.notBefore) > Date.parse(certificate?.notBefore ?? '1970'),
      );
      if (Number.isNaN(at) || isRenewed) {
        return [];
      }
      const expiring: ExpiringCertificate = certificate
        ? expiringOf(certificate, certificates, holder)
        : { holder, kind: 'node', use, at, isExact: true, stages: STAGES, nodes: [holder] };
      return { certificate, expiring };
    }),
  );
}

/** A configuration record does not list its CAs. A CA counts if it issued a certificate in use, or is its organisation's latest. */
function authorityInUse(
  ca: Certificate,
  leaves: readonly Certificate[],
  consenters: readonly ListedConsenter[],
  { channels, certificates }: ExpiryEvidence,
): ExpiringCertificate | [] {
  const isAlike = (one: Certificate) => one.msp === ca.msp && one.use === ca.use;
  const isIssued = (one: Certificate | undefined) => one !== undefined && isAlike(one) && one.issuer === ca.subject;
  const isMember = channels.some(({ config }) => config?.organizations.some(({ msp }) => msp === ca.msp));
  const isLatest = !certificates.some((one) => one.role === 'ca' && isAlike(one) && one.seenAt > ca.seenAt);
  const issued = leaves.filter(isIssued);
  const nodes = [
    ...issued.filter(isOfNode).map(holderOf),
    ...consenters.filter(({ certificate }) => isIssued(certificate)).map(({ expiring }) => expiring.holder),
  ];
  return isMember && (isLatest || issued.length > 0)
    ? { ...expiringOf(ca, certificates), nodes: [...new Set(nodes)] }
    : [];
}
