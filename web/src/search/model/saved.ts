import { tryParseJson } from '#base/json.ts';
import { networkAddress } from '../../shared/fleet/networkAddress.ts';
import { readStored, writeStored } from '../../shared/model/browserStorage.ts';

/** Each network has its own saved searches. */
const stored = (): string => `ftl.searches${networkAddress()}`;
const MAX_SAVED_SEARCHES = 20;

/** Search texts kept in this browser, oldest first. */
export function readSaved(): readonly string[] {
  const found = tryParseJson(readStored(stored()) ?? '[]');
  return Array.isArray(found) ? found.filter((one) => typeof one === 'string').slice(-MAX_SAVED_SEARCHES) : [];
}

/** @returns the searches that are kept */
export function writeSaved(searches: readonly string[]): readonly string[] {
  const kept = searches.slice(-MAX_SAVED_SEARCHES);
  writeStored(stored(), JSON.stringify(kept));
  return kept;
}
