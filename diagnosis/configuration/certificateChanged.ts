import { compareText } from '#base/compareText.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { dayOf } from '#base/timestamps.ts';
import { identityId } from '#trace/record/identity.ts';
import type { Severity } from '#trace/findings/rule.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { type NetworkFinding, networkFinding, ownerValue } from './networkFinding.ts';
import { RENEWAL_DAYS } from './kinds.ts';

const TEXTS = defineTexts('certificateChanged', {
  changed: [
    'Since {day}, blocks contain {certificate} of {owner}.',
    '自 {day} 起，区块中包含 {owner} 的 {certificate}。',
  ],
  ca: ['the CA {name} of {msp}', '{msp} 的 CA {name}'],
  previousValid: [
    'The previous certificate is valid until {day}, unless it was revoked.',
    '除非已被吊销，否则前一个证书在 {day} 之前有效。',
  ],
  renewed: [
    'It was renewed {times} times since the first known certificate.',
    '自第一个已知证书以来，它已更新 {times} 次。',
  ],
  tlsCertificate: ['TLS certificate', 'TLS 证书'],
  certificate: ['certificate', '证书'],
  older: ['another, older {certificate}', '另一个较旧的 {certificate}'],
  new: ['a new {certificate}', '新 {certificate}'],
  selfSigned: ['It is self-signed.', '它是自签名证书。'],
  sameIssuer: ['The issuer is the same: {issuer}.', '颁发者相同：{issuer}。'],
  otherIssuer: ['The issuer is different: {issuer} instead of {former}.', '颁发者不同：由 {former} 变为 {issuer}。'],
});

/** Returns one finding for each notable change, and one finding for all ordinary renewals of a certificate. */
export function certificateChanges(certificates: readonly Certificate[]): NetworkFinding[] {
  const inBlocks = certificates.filter(({ presentedBy }) => presentedBy === undefined);
  return [...Map.groupBy(inBlocks, holderOf).values()].flatMap(changesOf);
}

/** CAs have no identity ID. Their subject distinguishes them. */
const holderOf = ({ msp, use, role, name, subject, identity }: Certificate) =>
  JSON.stringify([msp, use, role === 'ca', role === 'ca' ? subject : (identity ?? name ?? subject)]);

interface Change {
  readonly severity: Severity;
  readonly previous: Certificate;
  readonly next: Certificate;
}

function changesOf(certificates: readonly Certificate[]): NetworkFinding[] {
  const [first, ...later] = certificates.toSorted(
    (a, b) =>
      compareText(a.seenAt, b.seenAt) ||
      compareText(a.notBefore, b.notBefore) ||
      compareText(a.fingerprint, b.fingerprint),
  );
  if (first === undefined || (first.use === 'tls' && haveSharedName(certificates))) {
    return [];
  }
  const changes: Change[] = [];
  let previous = first;
  for (const next of later) {
    changes.push({ severity: severityOf(previous, next), previous, next });
    previous = next.notBefore < previous.notBefore ? previous : next;
  }
  const { info: renewals = [], warning: others = [] } = Object.groupBy(changes, ({ severity }) => severity);
  const last = renewals.at(-1);
  return [...others.map((change) => findingOf(change, 1)), ...(last ? [findingOf(last, renewals.length)] : [])];
}

/**
 * Several TLS certificates with the same name in one block mean that servers share the name. A different certificate is then not a change.
 */
const haveSharedName = (certificates: readonly Certificate[]) =>
  new Set(certificates.map(({ seenAt }) => seenAt)).size < certificates.length;

function severityOf(previous: Certificate, next: Certificate): Severity {
  if (next.role === 'ca' || next.issuer !== previous.issuer) {
    return 'warning';
  }
  return next.role === 'client' || validDaysAfter(previous, next) <= RENEWAL_DAYS ? 'info' : 'warning';
}

const validDaysAfter = (previous: Certificate, next: Certificate) =>
  (Date.parse(previous.notAfter) - Date.parse(next.seenAt)) / DAY_MS;

function findingOf({ severity, previous, next }: Change, times: number): NetworkFinding {
  const { msp, name, use, seenAt, fingerprint, role } = next;
  const id = next.identity ?? identityId(msp, name ?? next.subject);
  const certificate = use === 'tls' ? TEXTS.tlsCertificate() : TEXTS.certificate();
  return networkFinding('certificate_changed', [msp, use, fingerprint], {
    severity,
    sentences: [
      TEXTS.changed({
        day: dayOf(seenAt),
        certificate: (next.notBefore < previous.notBefore ? TEXTS.older : TEXTS.new)({ certificate }),
        owner: role === 'ca' ? TEXTS.ca({ name: name ?? next.subject, msp }) : ownerValue(role, id),
      }),
      issuerSentence(previous, next),
      ...(validDaysAfter(previous, next) > 0 ? [TEXTS.previousValid({ day: dayOf(previous.notAfter) })] : []),
      ...(times > 1 ? [TEXTS.renewed({ times })] : []),
    ],
    subject: id,
    identities: role === 'ca' || name === null ? [] : [id],
    organizations: [msp],
    firstSeenAt: seenAt,
    lastSeenAt: seenAt,
    search: next.identity === null ? null : { participant: next.identity, from: seenAt },
  });
}

function issuerSentence(previous: Certificate, next: Certificate): Text {
  if (next.issuer === next.subject) {
    return TEXTS.selfSigned();
  }
  const issuer = commonNameOf(next.issuer);
  return next.issuer === previous.issuer
    ? TEXTS.sameIssuer({ issuer })
    : TEXTS.otherIssuer({ issuer, former: commonNameOf(previous.issuer) });
}

/** Extracts the common name from a name such as `CN=ca.org1.example.com,O=org1.example.com`. Returns the whole name if it has none. */
const commonNameOf = (name: string): string => /(?:^|,)CN=((?:\\.|[^,\\])*)/.exec(name)?.[1] ?? name;
