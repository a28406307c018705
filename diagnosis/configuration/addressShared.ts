import { listOf } from '#trace/findings/wording.ts';
import type { AddressTime, NodeSummary } from '#trace/topology/summaries.ts';
import { hostName, normaliseAddress } from '#trace/topology/address.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type NetworkFinding, networkFinding } from './networkFinding.ts';

const TEXTS = defineTexts('addressShared', {
  shared: [
    '{nodes} used the address {address} at the same time or alternately. They have different certificates.',
    '{nodes} 同时或交替使用了地址 {address}。它们的证书不同。',
  ],
});

interface Use extends AddressTime {
  readonly node: NodeSummary;
}

export function sharedAddresses(nodes: readonly NodeSummary[]): NetworkFinding[] {
  const uses = nodes
    .filter(({ msp }) => msp !== null)
    .flatMap((node) => node.addresses.map((one): Use => ({ ...one, node })));
  return [...Map.groupBy(uses, ({ address }) => normaliseAddress(address))].flatMap(([address, own]) => {
    if (address === null || address.startsWith('127.')) {
      return [];
    }
    const together = own.filter((use) => own.some((other) => areTogether(use, other)));
    if (together.length < 2) {
      return [];
    }
    const ids = together.map(({ node }) => node.id).toSorted();
    const times = (name: 'firstSeenAt' | 'lastSeenAt') => together.map((use) => use[name]).toSorted();
    return networkFinding('address_shared', [address, ...ids], {
      severity: isLocal(address) ? 'info' : 'warning',
      sentences: [TEXTS.shared({ nodes: listOf(ids), address })],
      subject: address,
      identities: ids,
      organizations: together.flatMap(({ node }) => node.msp ?? []),
      firstSeenAt: times('firstSeenAt')[1]!,
      lastSeenAt: times('lastSeenAt').at(-2)!,
    });
  });
}

/** Whether two nodes used an address at the same time. An address that one node took over from another is not a finding. */
function areTogether(a: Use, b: Use): boolean {
  return haveDifferentCertificates(a.node, b.node) && a.firstSeenAt < b.lastSeenAt && b.firstSeenAt < a.lastSeenAt;
}

/** Logs can describe one node under two names. Only certificates prove that there are two. */
const haveDifferentCertificates = (a: NodeSummary, b: NodeSummary) =>
  areDifferent(a.pkiId, b.pkiId) || areDifferent(a.fingerprint, b.fingerprint);

/** An unknown value does not count as a difference. */
const areDifferent = (a: string | null = null, b: string | null = null) => a !== null && b !== null && a !== b;

function isLocal(address: string): boolean {
  const host = hostName(address);
  return host === null ? /^172\.(?:1[6-9]|2\d|3[01])\./.test(address) : !host.includes('.');
}
