import type { ChannelConfig } from '../record/recordedNetwork.ts';
import type { FromBlock } from './summaries.ts';

/** An entry of a revocation list in a channel's configuration. */
export interface Revocation {
  readonly channel: string;
  readonly msp: string;
  /** Lower-case hex. */
  readonly serial: string;
  /** Null if the list's signature could not be checked. */
  readonly issuer: string | null;
  /** The first collected configuration block that lists the entry, and that block's time. */
  readonly block: number;
  readonly at: string;
  /** The previous configuration was collected, so this block is the one that revoked the certificate. */
  readonly isNew: boolean;
  /** The configuration that no longer lists the entry; null while it is in force. */
  readonly lifted: { readonly block: number; readonly at: string } | null;
}

/** @param configs sorted by block */
export function revocationsOf(channel: string, configs: readonly FromBlock<ChannelConfig>[]): Revocation[] {
  const lifted: Revocation[] = [];
  let current = new Map<string, Revocation>();
  for (const [n, { block, at, value }] of configs.entries()) {
    const isNew = block === 0 || configs[n - 1]?.value.sequence === value.sequence - 1;
    const next = new Map<string, Revocation>();
    for (const { msp, revoked = [] } of value.organizations) {
      for (const { serial, issuer = null } of revoked) {
        const key = `${msp}\0${serial}\0${issuer}`;
        next.set(key, current.get(key) ?? { channel, msp, serial, issuer, block, at, isNew, lifted: null });
      }
    }
    for (const [key, revocation] of current) {
      if (!next.has(key)) {
        lifted.push({ ...revocation, lifted: { block, at } });
      }
    }
    current = next;
  }
  return [...lifted, ...current.values()].toSorted((a, b) => a.block - b.block);
}

/** Returns the revocations of one configuration block. */
export function revokedIn(revocations: readonly Revocation[], channel: string, block: number): Revocation[] {
  return revocations.filter((one) => one.isNew && one.block === block && one.channel === channel);
}

/** Serial numbers are unique only within one CA. Fabric does not check the TLS certificates of nodes against the lists. */
export function isRevokedBy(
  certificate: { readonly msp: string; readonly serial: string; readonly issuer: string; readonly use: string },
  { msp, serial, issuer }: Revocation,
): boolean {
  return (
    certificate.serial === serial &&
    certificate.msp === msp &&
    certificate.use === 'identity' &&
    (issuer === null || certificate.issuer === issuer)
  );
}
