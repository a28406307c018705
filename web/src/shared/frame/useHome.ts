import { useSyncExternalStore } from 'react';
import { readStored, writeStored } from '../model/browserStorage.ts';
import { useOwnKey } from '../session/useOwnKey.ts';

const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Whether this account has made the dashboard its home page, and a function that changes it. */
export function useDashboardAsHome(): readonly [boolean, (isHome: boolean) => void] {
  const key = useOwnKey('home');
  const choose = (isHome: boolean) => {
    writeStored(key, isHome ? 'dashboard' : null);
    listeners.forEach((listener) => listener());
  };
  return [useSyncExternalStore(subscribe, () => readStored(key) === 'dashboard'), choose];
}
