import { hasFailed } from '#trace/hasFailed.ts';
import type { WholeReader } from '#trace/reader.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { SuccessQuestion } from '../../signals/evidence.ts';
import { isoOf } from '../../signals/time.ts';

/**
 * Caches the store's answers to the questions that the derivation asks. The derivation is pure, so it is repeated whenever it has asked a
 * new question.
 */
export class Successes {
  readonly #store: WholeReader;
  readonly #answers = new Map<string, number | null>();
  readonly #open = new Map<string, SuccessQuestion>();
  /** The questions for which the store had no success yet. */
  readonly #awaited = new Map<string, SuccessQuestion>();

  constructor(store: WholeReader) {
    this.#store = store;
  }

  /** Also returns null if the store has not been asked yet. */
  readonly first = (question: SuccessQuestion): number | null => {
    const key = JSON.stringify(question);
    if (!this.#answers.has(key)) {
      this.#open.set(key, question);
    }
    const answer = this.#answers.get(key) ?? null;
    if (answer === null) {
      this.#awaited.set(key, question);
    }
    return answer;
  };

  /** Returns the questions that got no success since the last call. */
  takeAwaited(): SuccessQuestion[] {
    const awaited = [...this.#awaited].filter(([key]) => (this.#answers.get(key) ?? null) === null);
    this.#awaited.clear();
    return awaited.map(([, question]) => question);
  }

  clear(): void {
    this.#answers.clear();
  }

  /** Forgets old answers. The derivation asks again for those that it still needs. */
  keepOnly(isKept: (at: number) => boolean): void {
    for (const [key, answer] of this.#answers) {
      if (answer !== null && !isKept(answer)) {
        this.#answers.delete(key);
      }
    }
  }

  /** Forgets the answers that these transactions may change. */
  update(changed: readonly TraceSummary[]): void {
    const at = this.#answers.size === 0 ? 0 : Math.min(...changed.map((one) => startOf(one) ?? Infinity));
    for (const [key, answer] of this.#answers) {
      if (answer === null || answer >= at) {
        this.#answers.delete(key);
      }
    }
  }

  /** Asks the store the open questions. Returns whether any answer differs from the result that `first` returned. */
  async ask(): Promise<boolean> {
    let isAnyFound = false;
    for (const [key, question] of this.#open) {
      const at = question.hasResponded
        ? await this.#firstResponse(question)
        : startOf(await this.#find(question, question.after));
      this.#answers.set(key, at);
      isAnyFound ||= at !== null;
    }
    this.#open.clear();
    return isAnyFound;
  }

  async #find(question: SuccessQuestion, from: number, order: 'asc' | 'desc' = 'asc') {
    const { after: _after, hasResponded: _hasResponded, isCommitted, isUnknown, ...conditions } = question;
    // Also accept `unknown`, which is the state of a successful call if no blocks are collected. `hasProblem` excludes failed calls.
    const state = (['valid', 'query', 'unknown'] as const).filter(
      (one) => isCommitted === undefined || isCommitted === (one === 'valid'),
    );
    const query = { ...conditions, state: isUnknown ? ('unknown' as const) : state, from: isoOf(from), order };
    // Another peer that lacks the block does not undo a success. Otherwise a new peer would reopen incidents until it has caught up.
    const isHarmless = ({ severity, code, identities = [] }: TraceSummary['findings'][number]) =>
      severity === 'info' || (code === 'not_committed_by' && !identities.includes(question.participant!));
    const { items, next } = await this.#store.traces({ ...query, limit: NEAREST_CALLS });
    const near = items.find(({ findings }) => findings.every(isHarmless));
    return near || next === null
      ? near
      : (await this.#store.traces({ ...query, hasProblem: false, limit: 1 })).items[0];
  }

  /** Calls to a node fail while it is away and succeed afterwards, so a binary search finds the first response. */
  async #firstResponse(question: SuccessQuestion): Promise<number | null> {
    const responseOf = async (summary: TraceSummary | undefined): Promise<number | null> => {
      const trace = summary === undefined ? null : await this.#store.trace(summary);
      const edges = trace?.edges.filter(({ to }) => to === question.participant) ?? [];
      const calls = edges.filter(({ point }) => point === 'broadcast' || point === 'endorse');
      return calls.some((call) => !hasFailed(call) && call.status !== null) ? startOf(summary) : null;
    };
    let low = question.after;
    let high = null as number | null;
    for (let step = FIRST_STEP_MS; high === null; step *= 2) {
      const next = await this.#find(question, low + step);
      high = await responseOf(next ?? (await this.#find(question, low, 'desc')));
      if (high === null && next === undefined) {
        return null;
      }
      low = high === null ? startOf(next)! : low;
    }
    let found = high;
    for (let until = found; until - low > FIRST_STEP_MS; ) {
      const middle = (low + until) / 2;
      const at = await responseOf(await this.#find(question, middle));
      [low, until] = at === null ? [middle, until] : [low, middle];
      found = Math.min(found, at ?? found);
    }
    return found;
  }
}

const NEAREST_CALLS = 30;
const FIRST_STEP_MS = 2000;

const startOf = (summary: TraceSummary | undefined): number | null =>
  summary?.startedAt ? Date.parse(summary.startedAt) : null;
