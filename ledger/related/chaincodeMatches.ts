import { getOrMake } from '#base/getOrMake.ts';
import { isCutKey, keyParts } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { mayHideFields } from '../tables/binaryValues.ts';
import type { StateEntry } from '../tables/ledgerReader.ts';
import type { Omission } from '../tables/omission.ts';
import { RecordKinds } from '../tables/recordKinds.ts';
import type { TableVariant } from '../tables/recordVariant.ts';
import type { Selector } from '../tables/selector.ts';
import { StateRow } from '../tables/stateRow.ts';
import { partsOf, recordTerms } from './ownIds.ts';
import { type Equality, equalityOf, mayContain, type Term } from './terms.ts';

/** The kinds of a chaincode are found among its matches and this many other records. */
const KIND_SAMPLE = 500;
/** Clients choose the names of fields, so the ways in which records are connected need a limit. */
const MAX_TALLIES = 1000;

const isPlain = ({ form, protobuf, cut }: ContentValue): boolean => form !== 'json' && protobuf === undefined && !cut;

/** The record whose related records are sought. */
export class Subject {
  readonly key: string;
  readonly isPlain: boolean;
  readonly ofKey: readonly Term[];
  readonly terms: ReadonlyMap<string, readonly Term[]>;
  /** The parts of its key that other keys of its type have too, so that they do not identify it. */
  readonly commonParts = new Set<Term>();

  /** @param entry null if no value of the record is known */
  constructor(key: string, entry: StateEntry | null) {
    this.key = key;
    this.isPlain = entry !== null && isPlain(entry.value);
    const { ofKey, ofFields } = recordTerms(key, entry && new StateRow(entry));
    this.ofKey = ofKey;
    this.terms = Map.groupBy([...ofKey, ...ofFields], ({ text }) => text);
  }
}

/** The records of one kind that are connected with the subject in the same way. */
export interface Match extends Equality {
  readonly kind: string;
  /** Of that kind's table. */
  readonly select: Selector | undefined;
  readonly own: Term;
  readonly other: Term;
  readonly values: ReadonlySet<string>;
  readonly keys: ReadonlySet<string>;
  readonly rows: readonly StateRow[];
}

interface Tally extends Equality {
  readonly variant: TableVariant;
  readonly own: Term;
  readonly other: Term;
  readonly values: Set<string>;
  readonly keys: Set<string>;
  /** One of the records neither names the subject nor is named by it. */
  hasStranger: boolean;
  readonly rows: StateRow[];
}

type Pair = Pick<Tally, 'own' | 'other' | keyof Equality>;

const wayOf = ({ relation, mayBeChance, own, other }: Pair) => [relation, mayBeChance, own.column, other.column];

const isSameType = (a: string, b: string): boolean => {
  const [one, other] = [keyParts(a), keyParts(b)];
  return one?.objectType === other?.objectType && one?.attributes.length === other?.attributes.length;
};

/** Whether two keys differ in one part and agree in several, as a request and its approval do. */
function areTwins(ofKey: readonly Term[], others: readonly Term[]): boolean {
  const parts = ofKey.filter(({ column }) => column !== 'key');
  const equal = parts.filter(({ column, text }) => others.some((one) => one.column === column && one.text === text));
  return equal.length > 1 && equal.length === parts.length - 1;
}

/** Compares the records of one chaincode with a subject. It keeps only keys and the first rows, so a hub takes little memory. */
export class ChaincodeMatches {
  readonly #subject: Subject;
  readonly #isHome: boolean;
  readonly #keptRows: number;
  readonly #mayName: (json: string) => boolean;
  readonly #kinds = new RecordKinds();
  readonly #sample: StateEntry[] = [];
  readonly #tallies = new Map<string, Tally>();
  readonly #unknown = { masked: 0, cut: 0, binary: 0 };
  #isFull = false;

  /** @param isHome the subject belongs to this chaincode */
  constructor(subject: Subject, isHome: boolean, keptRows: number) {
    this.#subject = subject;
    this.#isHome = isHome;
    this.#keptRows = keptRows;
    this.#mayName = mayContain(subject.ofKey.map(({ text }) => text));
  }

  add(entry: StateEntry): void {
    const { key, value } = entry;
    this.#unknown.masked += Number(value.form === 'masked' || (value.masked?.length ?? 0) > 0);
    this.#unknown.cut += Number(value.cut === true || isCutKey(key));
    this.#unknown.binary += Number(mayHideFields(value));
    const isSubject = this.#isHome && key === this.#subject.key;
    const needsFields =
      this.#mayName(value.protobuf ?? value.text) || partsOf(key).some((part) => this.#subject.terms.has(part));
    const row = !isSubject && needsFields ? new StateRow(entry) : null;
    const pairs = isSubject ? [] : this.#pairsWith(entry, row);
    if (pairs.length > 0) {
      this.#count(row ?? new StateRow(entry), pairs);
    } else if (this.#sample.length < KIND_SAMPLE) {
      this.#sample.push(entry);
    }
  }

  /** @param row null if the fields need no comparison */
  #pairsWith({ key, value }: StateEntry, row: StateRow | null): Pair[] {
    const subject = this.#subject;
    const { ofKey, ofFields } = recordTerms(key, row);
    const pairs: Pair[] = [];
    for (const other of [...ofKey, ...ofFields]) {
      // Two equal fields mean nothing, and two long lists would have very many such pairs.
      const equal =
        other.role === 'field'
          ? subject.ofKey.filter(({ text }) => text === other.text)
          : subject.terms.get(other.text);
      for (const own of equal ?? []) {
        const isPart = own.role === 'part' || (own.isInferred === true && other.isInferred === true);
        const isAlike = own.column === other.column && own.label === other.label && isSameType(key, subject.key);
        if (isPart && isAlike && this.#isHome) {
          subject.commonParts.add(own);
          if (!areTwins(subject.ofKey, ofKey)) {
            continue;
          }
        }
        const equality = equalityOf(own, other, (term) => (term === own ? subject.isPlain : isPlain(value)));
        if (equality !== null) {
          pairs.push({ ...equality, own, other });
        }
      }
    }
    return pairs;
  }

  #count(row: StateRow, pairs: readonly Pair[]): void {
    const { variant } = this.#kinds.addVersion(row, true);
    const isStranger = pairs.every(({ relation, mayBeChance }) => relation === 'shares' || mayBeChance);
    for (const pair of pairs) {
      const id = JSON.stringify([variant.number, wayOf(pair), pair.relation === 'shares' && pair.own.text]);
      if (this.#tallies.size >= MAX_TALLIES && !this.#tallies.has(id)) {
        this.#isFull = true;
        continue;
      }
      const tally = getOrMake(this.#tallies, id, () => ({
        ...pair,
        variant,
        values: new Set<string>(),
        keys: new Set<string>(),
        hasStranger: false,
        rows: [],
      }));
      tally.hasStranger ||= isStranger;
      tally.values.add(pair.own.text);
      if (!tally.keys.has(row.entry.key) && tally.keys.size < this.#keptRows) {
        tally.rows.push(row);
      }
      tally.keys.add(row.entry.key);
    }
  }

  /** Why a record that was added may be related without being listed. */
  omissions(): Omission[] {
    const unknown = (['masked', 'cut', 'binary'] as const).map((kind) => ({ kind, count: this.#unknown[kind] }));
    return [...unknown.filter(({ count }) => count > 0), ...(this.#isFull ? [{ kind: 'limit' } as const] : [])];
  }

  /** Call it once, after the subject's own chaincode was read. */
  matches(): Match[] {
    const tallies = [...this.#tallies.values()].filter(
      (tally) => tally.relation !== 'shares' || this.#isTelling(tally),
    );
    if (tallies.length > 0) {
      this.#sample.forEach((entry) => this.#kinds.addVersion(new StateRow(entry), true));
    }
    const tables = tallies.length > 0 ? this.#kinds.tables() : [];
    const kindOf = ({ variant }: Tally) => this.#kinds.ofVariant(variant);
    return Array.from(
      Map.groupBy(tallies, (tally) => JSON.stringify([kindOf(tally), wayOf(tally)])).values(),
      (alike): Match => ({
        ...alike[0]!,
        // An ID that other keys of the type have too does not name the subject.
        ...(this.#subject.commonParts.has(alike[0]!.own) && alike[0]!.relation === 'namedBy' && { relation: 'shares' }),
        kind: kindOf(alike[0]!),
        select: tables.find(({ name }) => name === kindOf(alike[0]!))?.select,
        values: new Set(alike.flatMap(({ values }) => [...values])),
        keys: new Set(alike.flatMap(({ keys }) => [...keys])),
        rows: alike.flatMap(({ rows }) => rows),
      }),
    );
  }

  /** A shared value, such as a product's name, counts only if it singles out one of the two sides, and if no name connects them already. */
  #isTelling({ own, other, keys, hasStranger }: Tally): boolean {
    const identifiesSubject = own.role !== 'field' && !this.#subject.commonParts.has(own);
    return hasStranger && (identifiesSubject || (other.role !== 'field' && keys.size === 1));
  }
}
