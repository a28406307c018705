import type { StateKey, StateReader } from '#fabric/state/stateReader.ts';

/**
 * The state that FTL has derived from the blocks that it has, which need not begin with block 0. A key that it does not know reads as absent.
 * Only definitions have their values.
 */
export interface KnownState extends StateReader {
  /** Whether it was derived from block 0 on. */
  readonly isWhole: boolean;
  /** Whether it knows the key's version, or that the key is absent. */
  knowsVersion(key: StateKey): boolean;
  /** Whether it knows the key's own endorsement policy, or that the key has none. */
  knowsPolicy(key: StateKey): boolean;
  /** Whether it can list all keys of a namespace. */
  knowsRanges(namespace: string): boolean;
  /** Takes the word of a valid transaction that an unknown key is absent. */
  assumeAbsent(key: StateKey): void;
  /** A key is disputed if the peers may hold another version, because a transaction that writes it has an unexpected code. */
  isDisputed(key: StateKey): boolean;
  hasDisputes(namespace: string): boolean;
  setDisputed(key: StateKey, isDisputed: boolean): void;
}

/** Stands for each value that the state does not keep. */
export const SOME_VALUE: Uint8Array = Uint8Array.of(0);
