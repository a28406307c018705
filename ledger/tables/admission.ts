import { BoundedMap } from '#base/boundedMap.ts';

const MAX_WAITING = 20_000;
const MAX_LENGTH = 300;
/** So many names are admitted for coming back, before the number of sightings that each needs is doubled. */
const STEP = 50;
/** So many clients have so many places of their own. */
const MAX_CLIENTS = 20;
const OWN_PLACES = 10;

/**
 * Decides which names get a place in memory when all free places are taken. Clients choose keys, fields and functions, so the first client
 * must not keep out all others: each client has some places, and a name that keeps coming back is admitted. The places grow with the
 * logarithm of the rows.
 */
export class Admission {
  readonly #sightings = new BoundedMap<string, number>(MAX_WAITING);
  readonly #ofClients = new Map<string, number>();
  #admitted = 0;

  /** Counts a sighting of a name that has no place. Returns its sightings if it gets one now, and otherwise 0. */
  admit(name: string, client: string): number {
    // Two long names that begin alike are only admitted sooner.
    const id = structuredClone(name.slice(0, MAX_LENGTH));
    const sightings = (this.#sightings.get(id) ?? 0) + 1;
    const taken = this.#ofClients.get(client) ?? (this.#ofClients.size < MAX_CLIENTS ? 0 : OWN_PLACES);
    if (taken < OWN_PLACES) {
      this.#ofClients.set(client, taken + 1);
    } else if (sightings >= 2 ** (1 + Math.floor(this.#admitted / STEP))) {
      this.#admitted++;
    } else {
      this.#sightings.set(id, sightings);
      return 0;
    }
    this.#sightings.delete(id);
    return sightings;
  }
}
