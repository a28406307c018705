import { Admission } from '#ledger/tables/admission.ts';
import { MASK } from '#trace/contents/flatten.ts';

/** Clients choose the names of functions, and chaincodes may put data into those of events. */
const FREE_NAMES = 250;

/** The functions, or the events, that get variants of their own. */
export class KnownNames {
  /** Those that have had one from their first row on. A masked name may be any, so its rows must not hide among those with rare names. */
  readonly complete = new Set([MASK]);
  readonly #late = new Set<string>();
  readonly #admission = new Admission();

  admits(name: string, client: string): boolean {
    if (this.complete.has(name) || this.complete.size <= FREE_NAMES) {
      this.complete.add(name);
    } else if (this.#late.has(name) || this.#admission.admit(name, client) > 0) {
      this.#late.add(name);
    }
    return this.complete.has(name) || this.#late.has(name);
  }
}
