import { getOrMake } from '#base/getOrMake.ts';
import type { HabitSubject, Operand, RecordGroup } from './answers.ts';
import { type Pair, planPairs } from './pairs.ts';
import type { Layout } from './recordFields.ts';
import type { RelatedRecord } from './relatedRecords.ts';
import { Tally } from './tally.ts';

// The tallies that a call feeds are looked up once for each function and layout, so that a transaction only compares and counts.

type Source = Operand['of'];
type Owner = Pick<HabitSubject, 'call' | 'records' | 'related'>;

/** The tallies of one function for a group of records, or for their related records in one relation. */
export class Scope {
  readonly #owner: Owner;
  readonly #budget: { size: number };
  readonly #single = new Map<string, Tally>();
  readonly #fields = new Map<string, Map<string, Tally>>();
  readonly #layouts = new Map<string, Map<Layout, readonly Tally[]>>();
  readonly #pairs = new Map<Layout, Map<Layout, Partial<Record<Source, Partial<Record<Source, Pair[]>>>>>>();
  readonly #groups = new Map<RecordGroup, Scope>();
  readonly #relations = new Map<RecordGroup, Record<RelatedRecord['by'], Map<string | undefined, Scope>>>();

  /** @param budget counts the tallies of all scopes */
  constructor(owner: Owner, budget: { size: number }) {
    this.#owner = owner;
    this.#budget = budget;
  }

  group(records: RecordGroup): Scope {
    return getOrMake(this.#groups, records, () => new Scope({ ...this.#owner, records }, this.#budget));
  }

  relation({ by, field, record: { group } }: RelatedRecord): Scope {
    const ways = getOrMake(this.#relations, group, () => ({ id: new Map(), field: new Map(), read: new Map() }));
    return getOrMake(ways[by], field, () => {
      const related = { ...group, by, ...(field !== undefined && { field }) };
      return new Scope({ ...this.#owner, related }, this.#budget);
    });
  }

  tally(type: 'total' | 'caller' | 'effect' | 'repeat' | 'missing'): Tally {
    return getOrMake(this.#single, type, () => this.#make(type));
  }

  /** The tally of a field of the written value. */
  field(type: 'sum' | 'unique', field: string): Tally {
    const own = getOrMake(this.#fields, type, () => new Map<string, Tally>());
    return getOrMake(own, field, () => this.#make(type, { operands: [{ of: 'after', field }] }));
  }

  /** A tally for each field of a layout. */
  fields(plan: keyof typeof FIELD_PLANS, layout: Layout): readonly Tally[] {
    const own = getOrMake(this.#layouts, plan, () => new Map<Layout, readonly Tally[]>());
    return getOrMake(own, layout, () => {
      const [type, of] = FIELD_PLANS[plan];
      return layout.names.map((field) => this.#make(type, { operands: [{ of, field }] }));
    });
  }

  pairs(leftOf: Source, left: Layout, rightOf: Source, right: Layout): readonly Pair[] {
    const plans: Partial<Record<Source, Partial<Record<Source, Pair[]>>>> = getOrMake(
      getOrMake(this.#pairs, left, () => new Map()),
      right,
      () => ({}),
    );
    return ((plans[leftOf] ??= {})[rightOf] ??= planPairs([leftOf, left], [rightOf, right], (operands, compares) =>
      this.#make('pair', { operands, compares }),
    ));
  }

  #make(type: HabitSubject['type'], details?: Pick<HabitSubject, 'operands' | 'compares'>): Tally {
    this.#budget.size++;
    return new Tally({ type, ...this.#owner, ...details });
  }
}

const FIELD_PLANS = {
  signerAfter: ['signer', 'after'],
  signerBefore: ['signer', 'before'],
  signerRelated: ['signer', 'related'],
  statusBefore: ['status', 'before'],
  statusRelated: ['status', 'related'],
  transition: ['transition', 'before'],
} as const;
