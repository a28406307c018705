import { networkAddress } from '../../shared/fleet/networkAddress.ts';

/** Each network has its own saved searches. */
const stored = (): string => `ftl.searches${networkAddress()}`;
const MAX_SAVED_SEARCHES = 20;

/** Search texts kept in this browser, oldest first. */
export function readSaved(): readonly string[] {
  try {
    const found: unknown = JSON.parse(localStorage.getItem(stored()) ?? '[]');
    return Array.isArray(found) ? found.filter((one) => typeof one === 'string').slice(-MAX_SAVED_SEARCHES) : [];
  } catch {
    // Storage may be blocked, or contain something else.
    return [];
  }
}

/** @returns the searches that are kept */
export function writeSaved(searches: readonly string[]): readonly string[] {
  const kept = searches.slice(-MAX_SAVED_SEARCHES);
  try {
    localStorage.setItem(stored(), JSON.stringify(kept));
  } catch {
    // Without storage, the searches are kept until the page is reloaded.
  }
  return kept;
}
