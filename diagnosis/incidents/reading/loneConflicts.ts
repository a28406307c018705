import type { TraceSummary } from '#trace/trace.ts';
import { isWithin, MINUTE, type Period } from '../../signals/time.ts';
import { MARGIN_MS } from '../stored/periodBasis.ts';

/** Transactions with longer pauses between them belong to different runs. */
const PAUSE_MS = MINUTE;
/** Fewer conflicts than this count as neither harm nor a storm. */
const MIN_RUN = 4;

type Judged = Pick<TraceSummary, 'code' | 'findings'>;
type Keep<T> = (summary: T, at: number) => void;

const isPlainConflict = ({ code, findings }: Judged): boolean =>
  code === 'MVCC_READ_CONFLICT' && findings.every((one) => one.code === 'mvcc_conflict' || one.severity === 'info');

/**
 * Passes on troubled transactions, except read conflicts with no other problem around them. A healthy network has such conflicts all the
 * time, so years of them would fill the memory and slow down each derivation.
 */
export class LoneConflictFilter<T extends Judged = TraceSummary> {
  readonly #incidents: readonly Period[];
  readonly #keep: Keep<T>;
  #held: Parameters<Keep<T>>[] = [];
  #isRunKept = false;
  #previous = NaN;

  /** @param incidents the stored incidents, which would be derived again if their periods lost a transaction */
  constructor(incidents: readonly Period[], keep: Keep<T>) {
    this.#incidents = incidents;
    this.#keep = keep;
  }

  /** Add the newest transaction first. @param at NaN if unknown */
  add(summary: T, at: number): void {
    if (this.#previous - at > PAUSE_MS) {
      this.#held = [];
      this.#isRunKept = false;
    }
    this.#previous = at;
    this.#held.push([summary, at]);
    this.#isRunKept ||=
      this.#held.length >= MIN_RUN ||
      Number.isNaN(at) ||
      !isPlainConflict(summary) ||
      this.#incidents.some((period) => isWithin(at, period, MARGIN_MS, MARGIN_MS));
    if (this.#isRunKept) {
      this.#held.splice(0).forEach((one) => this.#keep(...one));
    }
  }
}
