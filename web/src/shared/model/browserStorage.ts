import { tryOr } from '#base/tryOr.ts';

/** Returns null if nothing is stored, or if the browser blocks its storage. */
export const readStored = (key: string): string | null => tryOr(() => localStorage.getItem(key), null);

/** Null removes the value. If the browser blocks its storage, a choice lasts only until the page is loaded again. */
export function writeStored(key: string, value: string | null): void {
  tryOr(() => (value === null ? localStorage.removeItem(key) : localStorage.setItem(key, value)), undefined);
}
