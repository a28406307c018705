import { distinct, enumerate } from '#trace/findings/wording.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import type { ExpiringCertificate, ExpiryBatch } from './expiry.ts';

const TEXTS = defineTexts('expiry', {
  on: ['on {time} UTC', '于 {time} UTC'],
  from: ['from {time} UTC', '最早于 {time} UTC'],
  by: ['by {time} UTC', '最迟于 {time} UTC'],
  one: ['a certificate of {holders}', '{holders} 的证书'],
  several: ['{count} certificates', '{count} 个证书'],
  expire: ['{what} expire {when}', '{what}将{when} 过期', '{what} expires {when}'],
  expired: ['{what} expired {when}', '{what}已{when} 过期'],
  title: ['Certificate expiry: {fact}', '证书过期：{fact}'],
  stops: ['{fact}, which can stop {channels}', '{fact}，可能导致 {channels} 停止'],
  quorum: [
    'That leaves {channels} without a quorum, so ordering stops once the nodes have to reconnect.',
    '这将使 {channels} 失去法定人数，因此一旦节点需要重新连接，排序就会停止。',
  ],
  peers: ['This affects every known peer of {channels}.', '这涉及 {channels} 的所有已知节点。'],
  tls: [
    'After the expiry, new TLS connections with {holders} are refused.',
    '过期后，与 {holders} 的新 TLS 连接将被拒绝。',
  ],
  identity: [
    'After the expiry, nodes refuse the requests that {holders} sign.',
    '过期后，节点将拒绝 {holders} 签名的请求。',
    'After the expiry, nodes refuse the requests that {holders} signs.',
  ],
  authority: [
    'The CA certificate of {holders} expires, on which all certificates that it issued depend.',
    '{holders} 的 CA 证书将过期，其颁发的所有证书都依赖于它。',
  ],
  unseen: ['FTL has seen no renewal.', 'FTL 尚未发现证书已更新。'],
  renewNodes: [
    'Renew the nodes’ certificates with the same keys (fabric-ca-client reenroll --csr.keyrequest.reusekey), and restart one node at a time. With a new key, an orderer also needs a configuration update in each of its channels before the expiry.',
    '请使用原密钥更新节点的证书（fabric-ca-client reenroll --csr.keyrequest.reusekey），并逐个重启节点。如果使用新密钥，还须在过期之前更新该排序节点所在各通道的配置。',
  ],
  renewClients: [
    'Enrol the clients again (fabric-ca-client reenroll), and give their applications the new certificates.',
    '请为客户端重新登记（fabric-ca-client reenroll），并将新证书提供给其应用程序。',
  ],
  askOthers: [
    'Send this warning to {organizations}, and ask whether their certificates have been renewed.',
    '请将此警告发送给 {organizations}，并询问其证书是否已更新。',
  ],
  renewAuthorities: [
    'Renew the CA’s certificate, and put it into the organisation’s MSP in each channel and on each node before the expiry.',
    '请更新 CA 证书，并在过期之前将其加入各通道和各节点上该组织的 MSP。',
  ],
});

const named = ({ holder, kind }: ExpiringCertificate): TextValue =>
  kind === 'node' ? { node: holder } : kind === 'client' ? { client: holder } : holder.slice(holder.indexOf('/') + 1);

function holdersOf(certificates: readonly ExpiringCertificate[]) {
  const holders = [...new Map(certificates.map((one) => [one.holder, named(one)])).values()];
  return { holders: enumerate(holders), count: holders.length };
}

/** Says what expires when, as a clause that starts in lower case. */
export function expiryFact(batch: ExpiryBatch, now: number): Text {
  const { at, certificates, withoutQuorum, withoutPeers } = batch;
  const count = certificates.length;
  const time = new Date(at).toISOString().slice(0, 19).replace('T', ' ');
  const when = !certificates[0]!.isExact ? TEXTS.by : certificates.at(-1)!.at === at ? TEXTS.on : TEXTS.from;
  const what = count === 1 ? TEXTS.one(holdersOf(certificates)) : TEXTS.several({ count });
  const values = { what, when: when({ time }), count };
  const fact = at < now ? TEXTS.expired(values) : TEXTS.expire(values);
  const channels = distinct([...withoutQuorum, ...withoutPeers]);
  return channels.length === 0 ? fact : TEXTS.stops({ fact, channels: enumerate(channels) });
}

export const expiryTitle = (batch: ExpiryBatch, now: number): Text => TEXTS.title({ fact: expiryFact(batch, now) });

/** Says what will stop. */
export function expiryImpact({ certificates, withoutQuorum, withoutPeers }: ExpiryBatch): Text {
  const groups = Object.groupBy(certificates, ({ kind, use }) => (kind === 'ca' ? 'authority' : use));
  return paragraph(
    groups.authority ? TEXTS.authority(holdersOf(groups.authority)) : null,
    groups.identity ? TEXTS.identity(holdersOf(groups.identity)) : null,
    groups.tls ? TEXTS.tls(holdersOf(groups.tls)) : null,
    withoutQuorum.length === 0 ? null : TEXTS.quorum({ channels: enumerate(withoutQuorum) }),
    withoutPeers.length === 0 ? null : TEXTS.peers({ channels: enumerate(withoutPeers) }),
    TEXTS.unseen(),
  );
}

export function expiryRemedy({ certificates, others = [] }: ExpiryBatch): Text {
  const own = certificates.filter(({ holder }) => !others.includes(mspIdOf(holder) ?? ''));
  const has = (kind: ExpiringCertificate['kind']) => own.some((one) => one.kind === kind);
  return paragraph(
    has('ca') ? TEXTS.renewAuthorities() : null,
    has('node') ? TEXTS.renewNodes() : null,
    has('client') ? TEXTS.renewClients() : null,
    others.length === 0 ? null : TEXTS.askOthers({ organizations: enumerate(others) }),
  );
}
