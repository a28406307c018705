import { BoundedMap } from '#base/boundedMap.ts';

const MAX_WAITING = 20_000;
const MAX_LENGTH = 300;
/** So many names are admitted late before the number of sightings that each needs is doubled. */
const STEP = 50;

/**
 * Decides which names get a place in memory when all free places are taken. Clients choose keys, fields and functions, so whoever comes first
 * must not keep out all others: a name that keeps coming back is admitted. The places grow with the logarithm of the rows.
 */
export class Admission {
  readonly #sightings = new BoundedMap<string, number>(MAX_WAITING);
  #admitted = 0;

  /** How many sightings the next name needs. */
  get bar(): number {
    return 2 ** (1 + Math.floor(this.#admitted / STEP));
  }

  /** Counts a sighting of a name that has no place, and says whether it gets one now. */
  admits(name: string): boolean {
    // Two long names that begin alike are only admitted sooner.
    const id = structuredClone(name.slice(0, MAX_LENGTH));
    const sightings = (this.#sightings.get(id) ?? 0) + 1;
    if (sightings < this.bar) {
      this.#sightings.set(id, sightings);
      return false;
    }
    this.#sightings.delete(id);
    this.#admitted++;
    return true;
  }
}
