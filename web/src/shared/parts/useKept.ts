import { useState } from 'react';

const byKey = new Map<string, unknown>();

/**
 * The last known value, so that a failing server does not empty the page.
 *
 * @param key also keeps the value while the component is unmounted, as when a wall screen rotates between networks
 */
export function useKept<T>(value: T | undefined, key: string | null = null): T | undefined {
  const [kept, setKept] = useState(() => value ?? (key === null ? undefined : (byKey.get(key) as T | undefined)));
  if (value !== undefined && value !== kept) {
    setKept(value);
  }
  if (value !== undefined && key !== null) {
    byKey.set(key, value);
  }
  return value ?? kept;
}
