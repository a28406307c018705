import { dayOf } from '#base/timestamps.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type NetworkFinding, networkFinding, ownerValue } from './networkFinding.ts';

const TEXTS = defineTexts('certificateExpired', {
  inUse: [
    'The certificate of {owner} expired on {expiry}, but it took part in transactions until {lastUse}.',
    '{owner} 的证书已于 {expiry} 过期，但它直到 {lastUse} 仍参与了交易。',
  ],
  noNewer: ['No collected block contains a newer certificate.', '已收集的区块均不包含更晚颁发的证书。'],
});

export function expiredCertificatesInUse(certificates: readonly Certificate[]): NetworkFinding[] {
  return [...Map.groupBy(certificates, ({ identity }) => identity)].flatMap(([identity, own]) => {
    const [latest] = own.toSorted((a, b) => Date.parse(b.notAfter) - Date.parse(a.notAfter));
    const { fingerprint, msp, role, notAfter, lastUsedAt } = latest!;
    if (identity === null || lastUsedAt === null || Date.parse(lastUsedAt) <= Date.parse(notAfter)) {
      return [];
    }
    return networkFinding('certificate_expired', [msp, fingerprint], {
      sentences: [
        TEXTS.inUse({ owner: ownerValue(role, identity), expiry: dayOf(notAfter), lastUse: dayOf(lastUsedAt) }),
        TEXTS.noNewer(),
      ],
      subject: identity,
      identities: [identity],
      organizations: [msp],
      firstSeenAt: notAfter,
      lastSeenAt: lastUsedAt,
      search: { participant: identity, from: notAfter },
    });
  });
}
