import { BoundedMap } from '#base/boundedMap.ts';
import { ValueLayout } from '#ledger/questions/valueLayout.ts';

/** Clients choose keys and values, so the memory for their layouts is limited. */
const MAX_GROUPS = 100;
const LAYOUTS_PER_GROUP = 16;
const MAX_SCALARS = 300;
const MAX_LENGTH = 16_384;
/** If layouts do not repeat, learning them is wasted. After the first ones, each has to be earned by this many matches. */
const FREE_LAYOUTS = 200;
const MATCHES_PER_LAYOUT = 10;

/** Remembers what was found out about the layouts of recent values. */
export class KnownLayouts<Known> {
  /** The layout that matched last comes first. */
  readonly #groups = new BoundedMap<string, { readonly layout: ValueLayout; readonly known: Known }[]>(MAX_GROUPS);
  #credit = FREE_LAYOUTS * MATCHES_PER_LAYOUT;

  find(group: string, json: string): { readonly known: Known; readonly texts: string[] } | null {
    const entries = this.#groups.get(group) ?? [];
    for (let n = 0; n < entries.length; n++) {
      const entry = entries[n]!;
      const texts = entry.layout.textsOf(json);
      if (texts !== null) {
        if (n > 0) {
          entries.copyWithin(1, 0, n)[0] = entry;
        }
        this.#credit++;
        return { known: entry.known, texts };
      }
    }
    return null;
  }

  /** @param scalars how many the JSON has */
  learn(group: string, json: string, scalars: number, describe: () => Known): void {
    if (scalars <= MAX_SCALARS && json.length <= MAX_LENGTH && this.#credit >= MATCHES_PER_LAYOUT) {
      this.#credit -= MATCHES_PER_LAYOUT;
      const others = this.#groups.get(group)?.slice(0, LAYOUTS_PER_GROUP - 1) ?? [];
      this.#groups.set(group, [{ layout: new ValueLayout(json), known: describe() }, ...others]);
    }
  }
}
