/**
 * - `failed`: something in the file contradicts a hash, a signature or another part;
 * - `proved`: signatures and hashes prove it, for everybody who trusts the certificates of the signers;
 * - `stated`: somebody says so, and nothing in the file proves it;
 * - `missing`: the file does not contain what would be needed to check it.
 */
export const PROOF_STATUSES = ['failed', 'proved', 'stated', 'missing'] as const;
export type ProofStatus = (typeof PROOF_STATUSES)[number];

export interface Statement {
  readonly verdict: ProofStatus;
  /** A stable code for scripts. docs/reference/formats.md lists all codes. */
  readonly code: string;
  readonly text: string;
}

/** Largest number of statements with the same code. */
const MAX_PER_CODE = 50;
const MAX_TEXT = 2000;

/** A statement that applies to several transactions. */
interface Group {
  readonly verdict: ProofStatus;
  readonly code: string;
  readonly one: string;
  readonly many: (count: number) => string;
  count: number;
}

/** Collects the results, without repetitions. */
export class Report {
  readonly #statements = new Map<string, Statement>();
  readonly #groups = new Map<string, Group>();
  /** By status and code. */
  readonly #counts = new Map<string, { readonly verdict: ProofStatus; readonly code: string; count: number }>();

  add(verdict: ProofStatus, code: string, text: string): void {
    const key = `${verdict}\0${code}\0${shortened(text)}`;
    if (this.#statements.has(key)) {
      return;
    }
    const counted = this.#counts.get(`${verdict}\0${code}`) ?? { verdict, code, count: 0 };
    this.#counts.set(`${verdict}\0${code}`, counted);
    if (++counted.count <= MAX_PER_CODE) {
      this.#statements.set(key, { verdict, code, text: shortened(text) });
    }
  }

  fail(code: string, text: string): void {
    this.add('failed', code, text);
  }

  /** Adds a result about one transaction. Results with the same `many` become one statement. @param one the text for a single result */
  addTo(verdict: ProofStatus, code: string, one: string, many: (count: number) => string): void {
    const key = `${verdict}\0${code}\0${many(0)}`;
    const group = this.#groups.get(key);
    if (group === undefined) {
      this.#groups.set(key, { verdict, code, one, many, count: 1 });
    } else {
      group.count++;
    }
  }

  get result(): 'correct' | 'incomplete' | 'wrong' {
    const statuses = new Set([...this.#counts.values(), ...this.#groups.values()].map(({ verdict }) => verdict));
    return statuses.has('failed') ? 'wrong' : statuses.has('missing') ? 'incomplete' : 'correct';
  }

  /** The statements, sorted by status. A wrong file gets only its failures and its signer, so that nobody quotes a forgery's proofs. */
  get statements(): readonly Statement[] {
    const groups = [...this.#groups.values()].map(
      ({ verdict, code, one, many, count }): Statement => ({
        verdict,
        code,
        text: shortened(count === 1 ? one : many(count)),
      }),
    );
    const more = [...this.#counts.values()].flatMap(({ verdict, code, count }): Statement[] =>
      count <= MAX_PER_CODE ? [] : [{ verdict, code, text: `… and ${count - MAX_PER_CODE} more like these.` }],
    );
    const isWrong = this.result === 'wrong';
    return [...this.#statements.values(), ...groups, ...more]
      .filter(({ verdict, code }) => !isWrong || verdict === 'failed' || code === 'exporter_signature')
      .toSorted((one, other) => PROOF_STATUSES.indexOf(one.verdict) - PROOF_STATUSES.indexOf(other.verdict));
  }
}

/** Texts contain names from the file, which can be of any length. */
const shortened = (text: string): string => (text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}…` : text);

/** `Block 3`, `Blocks 3 to 5, 9 and 12`; long lists are cut. */
export function blocksText(numbers: Iterable<number>): string {
  const sorted = [...new Set(numbers)].toSorted((one, other) => one - other);
  const ranges: string[] = [];
  for (let at = 0; at < sorted.length; ) {
    let end = at;
    while (sorted[end + 1] === (sorted[end] as number) + 1) {
      end++;
    }
    const [first, last] = [sorted[at] as number, sorted[end] as number];
    ranges.push(first === last ? `${first}` : end === at + 1 ? `${first}, ${last}` : `${first} to ${last}`);
    at = end + 1;
  }
  const shown = ranges.length > 12 ? `${ranges.slice(0, 12).join(', ')} and others` : ranges.join(', ');
  return sorted.length === 1 ? `Block ${shown}` : `${sorted.length} blocks (${shown})`;
}

/** Enough of an ID to recognise it. The file has all of it. */
export const shortId = (txId: string): string => (txId.length > 32 ? `${txId.slice(0, 16)}…` : txId);

export const transactionName = (txId: string): string => `Transaction ${shortId(txId)}`;

/** A name that does not begin a sentence. */
export const inSentence = (name: string): string => `${name.charAt(0).toLowerCase()}${name.slice(1)}`;
