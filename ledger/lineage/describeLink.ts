import { BoundedMap } from '#base/boundedMap.ts';
import type { Effect, LineageEvidence, LineageLink, Quantity } from './answers.ts';
import type { Descent, Edge } from './descent.ts';
import type { RecordDescriber } from './describeRecord.ts';
import type { Link } from './linkReader.ts';
import type { KnownRecord } from './linkStore.ts';
import { hasTrait, TRAIT } from './linkTraits.ts';
import { type Numbers, numbersBeside, numbersOf, reductions } from './quantities.ts';

const EFFECTS: readonly (readonly [trait: number, Effect])[] = [
  [TRAIT.deleted, 'deleted'],
  [TRAIT.reduced, 'reduced'],
  [TRAIT.created, 'created'],
  [TRAIT.rewritten, 'changed'],
];

/** What a transaction took from a record, and whether it all went one way. */
interface Taken {
  readonly amounts: readonly Quantity[];
  readonly isShared: boolean;
}

/** Gives links their evidence and their quantities. */
export class LinkDescriber {
  readonly #descent: Descent;
  readonly #records: RecordDescriber;
  /** By record and place, which many links share. */
  readonly #taken = new BoundedMap<string, Taken>(10_000);

  constructor(descent: Descent, records: RecordDescriber) {
    this.#descent = descent;
    this.#records = records;
  }

  evidence({ by, named, field, spot, place, traits }: Link): LineageEvidence {
    const { reader, model } = this.#descent;
    const { txId, block } = reader.transaction(place);
    return {
      namedBy: by.key,
      named: named.key,
      field: model.fields.get(field)!.id,
      rule: model.fields.get(field)!.rule,
      place: spot || 'value',
      txId,
      block,
      isRead: hasTrait(traits, TRAIT.readsUnknown) ? null : hasTrait(traits, TRAIT.read),
      effect: EFFECTS.find(([trait]) => hasTrait(traits, trait))?.[1] ?? 'none',
    };
  }

  async link(edge: Edge): Promise<LineageLink> {
    const { from, to, step, left } = edge;
    const used = this.#used(edge, await this.#takenFrom(from, left.place));
    // A number beside a name can be a price, so it is confirmed only if it has the name of the input's confirmed quantity.
    const isChosen = (name: string) => `.${used?.field}`.endsWith(`.${name}`);
    const quantity = used && { ...used, isGuessed: !this.#records.chosenQuantities(from).some(isChosen) };
    const lives = { ...(from.life && { fromLife: from.life.number }), ...(to.life && { toLife: to.life.number }) };
    return { from: from.key, to: to.key, ...lives, step: step?.key ?? null, ...this.evidence(left), quantity };
  }

  /** A number counts only if no other could be meant. */
  #used({ from, to, step, left }: Edge, { amounts, isShared }: Taken): Quantity | null {
    const isNested = left.spot.includes('.') || hasTrait(left.traits, TRAIT.member);
    const beside = isNested ? numbersBeside(this.#numbersAt(left.by, left.place) ?? new Map(), left) : [];
    const reduced = new Set(beside.length > 0 ? amounts.map(({ amount }) => amount) : []);
    const agreeing = beside.find(({ amount }) => reduced.has(amount));
    const [taken] = amounts;
    if (agreeing !== undefined || (amounts.length === 1 && !isShared)) {
      return agreeing ?? taken!;
    }
    const names = [...this.#records.quantityFields(from), ...amounts.map(({ field }) => field)];
    // An embedded copy of the input has its whole quantity, and not the part that was used.
    const isCopy = this.#descent.model.fields.get(left.field)!.field.path.includes('**');
    const alike = beside.filter(({ field }) => names.some((name) => field.endsWith(`.${name}`)));
    const [stated, ...others] = isCopy ? [] : alike.length > 0 ? alike : beside;
    if (stated !== undefined) {
      return others.length === 0 && !this.#isWhole(stated, from, left, amounts) ? stated : null;
    }
    // The parts of a split each have their share in the field that the input lost.
    const isPart = amounts.length === 1 && step === null && to.since === left.place && left.by.id === to.id;
    const own = isPart ? this.#numbersAt(to, left.place)?.get(taken!.field) : undefined;
    return own === undefined || hasTrait(left.traits, TRAIT.listed)
      ? null
      : { ...taken!, amount: own, source: 'record' };
  }

  /** Whether a number only repeats a field of an input that the transaction did not use up. */
  #isWhole({ amount, field }: Quantity, from: KnownRecord, left: Link, taken: readonly Quantity[]): boolean {
    const name = field.slice(field.lastIndexOf('.') + 1);
    return taken.length > 0 && this.#numbersAt(from, left.place - 1)?.get(name) === amount;
  }

  async #takenFrom(record: KnownRecord, place: number): Promise<Taken> {
    const id = `${record.id} ${place}`;
    let taken = this.#taken.get(id);
    if (taken === undefined) {
      const amounts = this.#reductions(record, place);
      const query = { places: [place, place], limit: 2 } as const;
      const found = amounts.length > 0 ? await this.#descent.edges(record, 'wentInto', query, () => true) : null;
      taken = { amounts, isShared: found !== null && (found.isCut || found.edges.length > 1) };
      this.#taken.set(id, taken);
    }
    return taken;
  }

  #reductions(record: KnownRecord, place: number): Quantity[] {
    const [before, after] = [place - 1, place].map((at) => this.#numbersAt(record, at));
    if (!before || before === after) {
      return [];
    }
    const names = this.#records.quantityFields(record);
    const whole = names.flatMap((field) => {
      const amount = before.get(field);
      return amount === undefined ? [] : { amount, field, source: 'reduced' as const };
    });
    const all = after ? reductions(before, after) : whole.slice(0, 1);
    const known = all.filter(({ field }) => field === names[0]);
    return known.length > 0 ? known : all;
  }

  /** Null if the record did not exist then. */
  #numbersAt(record: KnownRecord, place: number): Numbers | null {
    const value = this.#descent.reader.version(record, place)?.value;
    return value ? numbersOf(value) : null;
  }
}
