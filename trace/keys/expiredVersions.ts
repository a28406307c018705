import type { KeyEntry } from './keyHistory.ts';
import type { PrivateState } from './privateState.ts';

type Entry = Pick<KeyEntry, 'outcome' | 'block' | 'followsPrevious'> & { readonly expiryBlock?: number | undefined };

interface History<T> {
  /** The latest first, from the first page on. */
  readonly items: readonly T[];
  readonly isCertain: boolean;
  readonly privateData?: Pick<PrivateState, 'state' | 'expiryBlock'> | undefined;
}

/** The versions of a private key that certainly expired before anything replaced them. */
export function expiredVersions<T extends Entry>({ items, isCertain, privateData }: History<T>): Set<T> {
  const versions = items.filter(({ outcome }) => outcome === 'applied');
  return new Set(
    versions.filter(({ expiryBlock = Infinity }, n) => {
      const next = versions[n - 1];
      return next === undefined
        ? isCertain && privateData?.state === 'expired' && privateData.expiryBlock === expiryBlock
        : next.followsPrevious === true && expiryBlock < next.block;
    }),
  );
}
