import { tryParseJson } from '#base/json.ts';
import { networkAddress } from '../fleet/networkAddress.ts';
import { readStored, writeStored } from './browserStorage.ts';

/** The key of the list that people share without sign-in. Each network has its own. */
export const sharedSearchesKey = (): string => `ftl.searches${networkAddress()}`;
const MAX_SAVED = 20;

/** Searches kept in this browser, oldest first. */
export function readSaved(key: string): readonly string[] {
  const found = tryParseJson(readStored(key) ?? '[]');
  return Array.isArray(found) ? found.filter((one) => typeof one === 'string').slice(-MAX_SAVED) : [];
}

/** Gives an account the shared list, into which 0.5.0 also put the searches of accounts. The next account no longer finds it. */
export function takeOverSaved(key: string): readonly string[] {
  const shared = key === sharedSearchesKey() ? [] : readSaved(sharedSearchesKey());
  if (shared.length > 0) {
    writeSaved(key, [...new Set([...shared, ...readSaved(key)])]);
    writeSaved(sharedSearchesKey(), []);
  }
  return readSaved(key);
}

/** @returns the texts that are kept */
export function writeSaved(key: string, texts: readonly string[]): readonly string[] {
  const kept = texts.slice(-MAX_SAVED);
  writeStored(key, JSON.stringify(kept));
  return kept;
}
