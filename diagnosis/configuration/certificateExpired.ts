import type { Certificate } from '#trace/topology/certificates.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { dayOf, type NetworkFinding, networkFindingId, ownerValue } from './networkFinding.ts';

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
    if (identity === null || latest === undefined || latest.lastUsedAt === null) {
      return [];
    }
    const { fingerprint, msp, role, notAfter, lastUsedAt } = latest;
    if (Date.parse(lastUsedAt) <= Date.parse(notAfter)) {
      return [];
    }
    return {
      id: networkFindingId('certificate_expired', msp, fingerprint),
      code: 'certificate_expired' as const,
      severity: 'warning' as const,
      text: paragraph(
        TEXTS.inUse({ owner: ownerValue(role, identity), expiry: dayOf(notAfter), lastUse: dayOf(lastUsedAt) }),
        TEXTS.noNewer(),
      ),
      subject: identity,
      identities: [identity],
      organizations: [msp],
      firstSeenAt: notAfter,
      lastSeenAt: lastUsedAt,
      search: { participant: identity, from: notAfter },
    };
  });
}
