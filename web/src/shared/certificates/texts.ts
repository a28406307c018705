import { definePageTexts } from '../i18n/pageTexts.ts';

/** The texts about certificates that all pages share. */
export const certificateTexts = definePageTexts('certificate', {
  expiredDays: ['expired {count} days ago', '已过期 {count} 天', 'expired {count} day ago'],
  expiredToday: ['expired today', '今天已过期'],
  leftDays: ['in {count} days', '{count} 天后', 'in {count} day'],
  leftToday: ['today', '今天'],
  leftYears: ['in {count} years', '{count} 年后'],
  renewed: ['renewed', '已更新'],
  renewedPlain: [
    'A later block contains a newer certificate for the same subject, or the node now presents another certificate.',
    '之后的区块中有同一主体的新证书，或该节点现在出示另一个证书。',
  ],
  revoked: ['revoked in block {block}', '已在区块 {block} 中吊销'],
  revocation: ['Revocation', '吊销'],
  revokedIn: ['Revoked in block {block} of {channel}, {date}', '{date} 在 {channel} 的区块 {block} 中吊销'],
  revokes: [
    'Revoked the certificate of {name} ({msp}, serial number {serial})',
    '吊销了 {name} 的证书（{msp}，序列号 {serial}）',
  ],
  revokesSerial: [
    'Revoked a certificate of {msp} (serial number {serial})',
    '吊销了 {msp} 的一个证书（序列号 {serial}）',
  ],
  client: ['client', '客户端'],
  peer: ['peer', '节点'],
  orderer: ['orderer', '排序节点'],
  admin: ['administrator', '管理员'],
  ca: ['CA', 'CA'],
  tls: ['TLS', 'TLS'],
  subject: ['Subject', '主体'],
  issuer: ['Issuer', '颁发者'],
  serial: ['Serial number', '序列号'],
  fingerprint: ['SHA-256 fingerprint', 'SHA-256 指纹'],
  units: ['Organisational units', '组织单元'],
  validity: ['Valid', '有效期'],
  validFromTo: ['{from} to {to}', '{from} 至 {to}'],
  key: ['Key', '密钥'],
  seen: ['First seen', '首次发现'],
  unknown: ['unknown', '未知'],
});
