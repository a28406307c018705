import type { Certificate, NetworkNode } from '../../shared/api/types.ts';
import { expiryOf } from '../../shared/certificates/expiry.ts';

export interface Organization {
  readonly msp: string;
  /** Peers, then orderers, by name. */
  readonly nodes: readonly NetworkNode[];
  /** Sorted by expiry, without renewed certificates. */
  readonly certificates: readonly Certificate[];
  readonly expired: number;
  readonly soon: number;
}

/** The organisations of nodes and certificates, by MSP ID. */
export function organizationsOf(
  nodes: readonly NetworkNode[],
  certificates: readonly Certificate[],
  now: number,
): readonly Organization[] {
  const own = nodes.filter(({ kind }) => kind === 'peer' || kind === 'orderer');
  const msps = new Set([...own.map(({ msp }) => msp ?? ''), ...certificates.map(({ msp }) => msp)]);
  msps.delete('');
  return [...msps].toSorted().map((msp) => {
    const current = certificates.filter((one) => one.msp === msp && one.newer === null);
    const states = current.map((one) => expiryOf(one, now).state);
    return {
      msp,
      nodes: own.filter((node) => node.msp === msp).toSorted(byKindAndName),
      certificates: current,
      expired: states.filter((state) => state === 'expired').length,
      soon: states.filter((state) => state === 'urgent' || state === 'soon').length,
    };
  });
}

function byKindAndName(a: NetworkNode, b: NetworkNode): number {
  return a.kind === b.kind ? (a.id < b.id ? -1 : 1) : a.kind === 'peer' ? -1 : 1;
}
