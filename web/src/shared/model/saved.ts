import { tryParseJson } from '#base/json.ts';
import { networkAddress } from '../fleet/networkAddress.ts';
import { readStored, writeStored } from './browserStorage.ts';

/** Each network has its own. */
const stored = (): string => `ftl.searches${networkAddress()}`;
const MAX_SAVED = 20;

/** Searches kept in this browser, oldest first. */
export function readSaved(): readonly string[] {
  const found = tryParseJson(readStored(stored()) ?? '[]');
  return Array.isArray(found) ? found.filter((one) => typeof one === 'string').slice(-MAX_SAVED) : [];
}

/** @returns the texts that are kept */
export function writeSaved(texts: readonly string[]): readonly string[] {
  const kept = texts.slice(-MAX_SAVED);
  writeStored(stored(), JSON.stringify(kept));
  return kept;
}
