import { DAY_MS } from '#base/timeUnits.ts';
import { dayOf } from '#base/timestamps.ts';
import { enumerate } from '#trace/findings/wording.ts';
import { identityId } from '#trace/record/identity.ts';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ChannelEvidence, ChannelFinding } from './networkFinding.ts';
import { NOTICE_DAYS } from './kinds.ts';

const TEXTS = defineTexts('consenterCertificate', {
  lacksHost: [
    'Channel {channel} lists the consenter {address}, but its TLS certificate is valid only for {names}.',
    '通道 {channel} 列出了共识节点 {address}，但其 TLS 证书仅对 {names} 有效。',
  ],
  lacksNames: [
    'Channel {channel} lists the consenter {address}, but its TLS certificate has no subject alternative names.',
    '通道 {channel} 列出了共识节点 {address}，但其 TLS 证书没有主体备用名称。',
  ],
  reissue: [
    'Other orderers cannot connect to it with this certificate. Issue a certificate that contains the host name (--csr.hosts of Fabric CA, SANS of cryptogen), and update the consenter in the configuration.',
    '其他排序节点无法通过该证书与它建立连接。请签发包含该主机名的证书（Fabric CA 的 --csr.hosts，cryptogen 的 SANS），并更新配置中的该共识节点。',
  ],
  expires: [
    'A certificate that channel {channel} lists for the consenter {address} expires on {day}.',
    '通道 {channel} 为共识节点 {address} 列出的一个证书将于 {day} 过期。',
  ],
  expired: [
    'A certificate that channel {channel} lists for the consenter {address} expired on {day}.',
    '通道 {channel} 为共识节点 {address} 列出的一个证书已于 {day} 过期。',
  ],
  renew: [
    'Unless the orderer already has a newer certificate with the same key, renew the certificate. With a new key, also update the configuration, one consenter at a time.',
    '除非该排序节点已有使用相同密钥的新证书，否则请更新证书。如果使用新密钥，还需更新配置，每次只更新一个共识节点。',
  ],
});

export type Consenter = NonNullable<ChannelConfig['consenters']>[number];

export function consenterOwner({ address, msp, name }: Consenter, all: readonly Consenter[]) {
  const isNamed = name !== undefined && all.filter((one) => one.name === name && one.msp === msp).length === 1;
  return {
    subject: isNamed ? name : address,
    organizations: msp === undefined ? [] : [msp],
    identities: msp !== undefined && isNamed ? [identityId(msp, name)] : [],
  };
}

export function consenterCertificates(config: ChannelConfig, { channel, now }: ChannelEvidence): ChannelFinding[] {
  return (config.consenters ?? []).flatMap((consenter, _, consenters) => {
    const { address, tls_only_for: names, not_after: notAfter } = consenter;
    const findings: ChannelFinding[] = [];
    if (names !== undefined) {
      const place = { channel, address };
      const what =
        names.length === 0 ? TEXTS.lacksNames(place) : TEXTS.lacksHost({ ...place, names: enumerate(names) });
      findings.push({
        code: 'consenter_wrong_name',
        ...consenterOwner(consenter, consenters),
        severity: consenters.length > 1 ? 'warning' : 'info',
        sentences: [what, TEXTS.reissue()],
        key: [address],
      });
    }
    const end = Date.parse(notAfter ?? '');
    if (notAfter !== undefined && end - now < NOTICE_DAYS * DAY_MS) {
      const what = TEXTS[end < now ? 'expired' : 'expires']({ channel, address, day: dayOf(notAfter) });
      findings.push({
        code: 'consenter_expires',
        ...consenterOwner(consenter, consenters),
        sentences: [what, TEXTS.renew()],
        key: [address, notAfter],
        firstSeenAt: new Date(end - NOTICE_DAYS * DAY_MS).toISOString(),
      });
    }
    return findings;
  });
}
