import { memoised } from '#base/memoised.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { loadedCertificateIn } from '#trace/topology/loadedCertificates.ts';
import { configsOf } from './consenters.ts';
import { BRIEF_MS } from './durations.ts';
import type { Report } from './reports.ts';
import { firstAfter, isWithin, type Period } from './time.ts';
import type { Timeline } from './timeline.ts';

/** A certificate from its expiry until its holder is known to have replaced it. */
export interface ExpiredCertificate extends Period {
  /** The ID of a node or a client. */
  readonly holder: string;
  readonly use: 'identity' | 'tls';
  /** `log`: the holder's running process has loaded it. `probe`: the holder presented it to FTL. `block`: it may have been renewed since. */
  readonly source: 'log' | 'probe' | 'block';
  /** For `log`: the line that gives its end. */
  readonly record?: string;
}

/** The blocks do not show a renewal until the new certificate is used, and never if an orderer keeps its key. So they hold only for so long. */
const UNCONFIRMED_MS = DAY_MS;

/** Whether a certificate has reached its end, and was not replaced before that. */
const hasExpired = ({ at }: Timeline, { from, to }: Period): boolean => from <= at && from < (to ?? Infinity);

function ofLogs(timeline: Timeline) {
  return timeline.evidence.network.factsAt('node.identity').flatMap(({ id, record }): ExpiredCertificate | [] => {
    const loaded = loadedCertificateIn(record);
    if (loaded === null) {
      return [];
    }
    const holder = timeline.names.ofWriter(record, record.ftl.sender);
    // An orderer logs its certificates just before its start.
    const to = firstAfter(timeline.node(holder).starts, Date.parse(loaded.loadedAt) + BRIEF_MS)?.at ?? null;
    return { holder, use: loaded.use, source: 'log', record: id, from: Date.parse(loaded.notAfter), to };
  });
}

function ofBlocksAndProbes({ evidence: { certificates } }: Timeline): ExpiredCertificate[] {
  const seenAt = new Map(certificates.map((one) => [one.fingerprint, Date.parse(one.seenAt)]));
  return certificates.flatMap(({ presentedBy, identity, use, notAfter, newer }) => {
    const [holder, from] = [presentedBy ?? identity, Date.parse(notAfter)];
    const [source, lapse] = presentedBy ? (['probe', Infinity] as const) : (['block', from + UNCONFIRMED_MS] as const);
    const to = Math.min(seenAt.get(newer ?? '') ?? Infinity, lapse);
    return holder === null ? [] : { holder, use, source, from, to: to === Infinity ? null : to };
  });
}

function ofConsenters(timeline: Timeline): ExpiredCertificate[] {
  const { names, channels, evidence } = timeline;
  const listed = channels.flatMap((channel) =>
    configsOf(timeline, channel).flatMap(({ value }, n, all) =>
      (value.consenters ?? []).map(({ address, name, msp, not_after: notAfter = '' }) => {
        const [holder, from] = [names.of({ kind: 'orderer', address, name, msp }), Date.parse(notAfter)];
        return { holder, from, to: Math.min(all[n + 1]?.at ?? Infinity, from + UNCONFIRMED_MS) };
      }),
    ),
  );
  const expired = listed.filter((one) => hasExpired(timeline, one));
  // A subscription needs a new handshake, so it shows a renewal. Orderers are renewed together, and a peer may not call them all.
  const renewals = (expired.length === 0 ? [] : evidence.network.factsAt('deliver.subscribe')).flatMap(({ record }) => {
    const [at, orderer] = [Date.parse(record['@timestamp']), names.of({ kind: 'orderer', ...record.ftl.sender })];
    return expired.some(({ holder, from }) => holder === orderer && at > from + BRIEF_MS) ? { at } : [];
  });
  return expired.map(({ holder, from, to }) => {
    const renewedAt = firstAfter(renewals, from)?.at ?? Infinity;
    return { holder, use: 'tls', source: 'block', from, to: Math.min(to, renewedAt) };
  });
}

/** The certificates that expired before they were replaced, those with the most direct evidence first. */
export const expiredCertificatesOf = memoised((timeline: Timeline): ExpiredCertificate[] => {
  const [logged, seen] = [ofLogs(timeline), [...ofBlocksAndProbes(timeline), ...ofConsenters(timeline)]];
  // A node's own log, or else its response, says which certificate it has now.
  const isKnownBetter = ({ holder, use, source }: ExpiredCertificate) =>
    [...logged, ...(source === 'block' ? seen.filter((one) => one.source === 'probe') : [])].some(
      (one) => one.holder === holder && one.use === use,
    );
  return [...logged, ...seen.filter((one) => !isKnownBetter(one))].filter((one) => hasExpired(timeline, one));
});

/** Whether an error is what this certificate's holder gets, or causes, once the certificate has expired. */
export function isRefusalOf(certificate: ExpiredCertificate, { at, node, other, refused, says }: Report): boolean {
  const { holder, use } = certificate;
  const isOfUse =
    use === 'tls'
      ? node === holder && says.has('certificate_rejected')
      : (node === holder && says.has('blocks_forbidden')) ||
        (other === holder && says.has('identity_refused')) ||
        (refused === holder && says.has('forbidden'));
  return isOfUse && isWithin(at, certificate);
}

/** The nodes whose TLS certificates are known to have expired at the time that an error gives. */
export const holdersNamedBy = (timeline: Timeline, { at, expiredAt }: Report): string[] =>
  (expiredAt === null ? [] : expiredCertificatesOf(timeline))
    .filter((one) => one.use === 'tls' && one.source !== 'block' && one.from === expiredAt && isWithin(at, one))
    .map(({ holder }) => holder);
