import { getOrMake } from '#base/getOrMake.ts';
import { giveWayIfDue } from '#base/priority.ts';
import type { Direction, Undecided } from './answers.ts';
import { type Descent, type Edge, farEnd, otherEnd, sideOf } from './descent.ts';
import type { Link, LinkQuery } from './linkReader.ts';
import type { KnownRecord } from './linkStore.ts';
import { hasTrait, TRAIT } from './linkTraits.ts';

const MAX_UNDECIDED = 1000;
/** Several edges can lead to one record. */
const SPARE_EDGES = 1000;
const EXAMPLES = 5;
const END = Number.MAX_SAFE_INTEGER;

export interface WalkLimits {
  /** The most records to reach. */
  readonly records: number;
  readonly depth?: number | undefined;
  /** Whether to keep all edges, for a picture. */
  readonly keepsEdges?: boolean;
}

export interface Reached {
  readonly record: KnownRecord;
  readonly depth: number;
  readonly edge: Edge;
}

/** A record, and the place since which it has contained the start, or until which its inputs went into the start. */
interface Visit {
  readonly record: KnownRecord;
  readonly place: number;
}

/** Follows descent from one record, breadth first. It respects time: what left a batch before a merge does not contain the merged goods. */
export class Walk {
  readonly edges = new Map<string, Edge>();
  /** The records whose edges were not all followed. */
  readonly unfinished = new Set<string>();
  /** Whether it stopped at its limit of records. */
  isCut = false;
  readonly #descent: Descent;
  readonly #direction: Direction;
  readonly #limits: WalkLimits;
  readonly #visits = new Map<number, Visit>();
  readonly #steps = new Map<number, Visit>();
  /** For each record, the place of the visit whose edges were followed last. */
  readonly #followed = new Map<number, number>();

  constructor(descent: Descent, start: KnownRecord, direction: Direction, limits: WalkLimits) {
    this.#descent = descent;
    this.#direction = direction;
    this.#limits = limits;
    this.#visits.set(start.id, this.#atAnyTime(start));
  }

  /** Each record comes once, the nearest first. */
  async *reached(): AsyncGenerator<Reached> {
    const { records, depth: maxDepth = Infinity, keepsEdges = false } = this.#limits;
    const hasRoom = () => this.edges.size < records * 10;
    let frontier = [...this.#visits.values()];
    for (let depth = 1; frontier.length > 0; depth++) {
      const next = new Map<number, Visit>();
      for (const visit of frontier) {
        // At a limit, it only looks whether there is more.
        const isLast = depth > maxDepth || this.isCut;
        const query = isLast ? this.#query(visit, 1) : this.#unfollowed(visit, records + SPARE_EDGES);
        const { edges, isCut } = await this.#edgesOf(visit, query, keepsEdges && (isLast || hasRoom()));
        this.isCut ||= isCut && !isLast;
        for (const edge of edges) {
          await giveWayIfDue();
          const record = farEnd(edge, this.#direction);
          const known = this.#visits.get(record.id);
          if (known === undefined && (isLast || this.#visits.size > records)) {
            this.isCut ||= !isLast;
            this.unfinished.add(visit.record.key);
            break;
          }
          if (keepsEdges && hasRoom()) {
            this.edges.set(`${edge.from.id} ${edge.to.id} ${edge.left.place}`, edge);
          }
          // A longer path can reach a record at a time that opens more of its edges.
          const arrival = this.#arrival(this.#direction === 'wentInto' ? edge.entered : edge.left, record);
          if (!isLast && (known === undefined || this.#isWider(arrival, known))) {
            this.#visits.set(record.id, arrival);
            next.set(record.id, arrival);
          }
          if (known === undefined) {
            yield { record, depth, edge };
          }
        }
        if (isCut) {
          this.unfinished.add(visit.record.key);
        }
      }
      frontier = [...next.values()];
    }
  }

  /** The further records to which undecided fields lead from the records that were reached. */
  async undecided(): Promise<Undecided[]> {
    const { reader, model } = this.#descent;
    const direction = this.#direction;
    const found = new Map<string, Omit<Undecided, 'count' | 'examples'> & { readonly keys: Set<string> }>();
    for (const visit of [...this.#visits.values(), ...this.#steps.values()]) {
      await giveWayIfDue();
      for (const follow of ['madeFrom', 'wentInto'] as const) {
        const side = sideOf(follow, direction);
        for (const number of this.#descent.fieldsOf(visit.record, side)) {
          const { id, possible } = model.fields.get(number)!;
          if (!possible.includes(follow)) {
            continue;
          }
          const { keys } = getOrMake(found, follow + id, () => ({
            field: id,
            direction,
            follow,
            keys: new Set<string>(),
          }));
          const query = this.#query(visit, keys.size < MAX_UNDECIDED ? MAX_UNDECIDED + this.#visits.size : 0);
          for (const link of await reader.links(visit.record, side, number, query)) {
            const further = await this.#beyond(link, otherEnd(link, side));
            further.forEach(({ key }) => keys.size < MAX_UNDECIDED && keys.add(key));
          }
        }
      }
    }
    return [...found.values()]
      .filter(({ keys }) => keys.size > 0)
      .map(({ keys, ...field }) => Object.assign(field, { count: keys.size, examples: [...keys].slice(0, EXAMPLES) }));
  }

  /** The first records that only this link would reach. It can lead to a known record at a time that opens more of that record's edges. */
  async #beyond(link: Link, record: KnownRecord): Promise<KnownRecord[]> {
    const known = this.#visits.get(record.id);
    if (known === undefined) {
      return this.#steps.has(record.id) ? [] : [record];
    }
    const arrival = this.#arrival(link, record);
    if (this.unfinished.size > 0 || !this.#isWider(arrival, known)) {
      return [];
    }
    const query = this.#addedTime(arrival, known.place, MAX_UNDECIDED);
    const { edges } = await this.#descent.edges(record, this.#direction, query, () => true);
    return edges.map((edge) => farEnd(edge, this.#direction)).filter(({ id }) => !this.#visits.has(id));
  }

  /** @param passesAgain whether to go through steps that were passed before, which lead to further edges, but not to further records */
  #edgesOf(visit: Visit, query: LinkQuery, passesAgain: boolean) {
    return this.#descent.edges(visit.record, this.#direction, query, (step) => {
      const isNew = !this.#steps.has(step.id);
      this.#steps.set(step.id, this.#atAnyTime(step));
      return isNew || passesAgain;
    });
  }

  #query({ place }: Visit, limit: number): LinkQuery {
    return { places: this.#direction === 'wentInto' ? [place, END] : [0, place], limit };
  }

  /** Ever longer paths can reach a record again and again. Each visit asks only for the time that it adds, so that a link is read once. */
  #unfollowed(visit: Visit, limit: number): LinkQuery {
    const { record, place } = visit;
    const followed = this.#followed.get(record.id);
    this.#followed.set(record.id, place);
    // A picture may have a link through several steps, and chooses among all of them.
    if (followed === undefined || (this.#limits.keepsEdges === true && this.#steps.size > 0)) {
      return this.#query(visit, limit);
    }
    return this.#addedTime(visit, followed, limit);
  }

  #addedTime({ place }: Visit, followed: number, limit: number): LinkQuery {
    const places = this.#direction === 'wentInto' ? ([place, followed - 1] as const) : ([followed + 1, place] as const);
    return { places, skipsEarly: true, limit };
  }

  #atAnyTime(record: KnownRecord): Visit {
    return { record, place: this.#direction === 'wentInto' ? 0 : END };
  }

  /** If a record was named before it existed, the ledger's order is not that of the goods. */
  #arrival({ place, traits }: Link, record: KnownRecord): Visit {
    return hasTrait(traits, TRAIT.early) ? this.#atAnyTime(record) : { record, place };
  }

  #isWider(one: Visit, other: Visit): boolean {
    return this.#direction === 'wentInto' ? one.place < other.place : one.place > other.place;
  }
}
