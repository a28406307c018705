import { approximateTime } from '#base/timestamps.ts';
import type { BlockTransaction } from './blockTransaction.ts';
import { caseOf, type Subject } from './format.ts';

export type PeriodSubject = Extract<Subject, { readonly kind: 'period' | 'organization' }>;

export const isPeriodSubject = (subject: Subject): subject is PeriodSubject =>
  (subject.kind === 'period' && caseOf(subject) === undefined) || subject.kind === 'organization';

/** How many blocks must confirm that a period has not begun, or is over. One block may have a late or a future timestamp. */
export const CONFIRMING_BLOCKS = 2;

/** Which transactions of a block belong to a period or an organisation. The exporter and the verifier use this one rule. */
export class Selection {
  readonly subject: PeriodSubject;
  /** Microseconds; infinite without a bound, NaN if the subject's text is not a time. */
  readonly from: number;
  readonly to: number;

  constructor(subject: PeriodSubject) {
    this.subject = subject;
    this.from = subject.from === undefined ? -Infinity : timeOf(subject.from);
    this.to = subject.to === undefined ? Infinity : timeOf(subject.to);
  }

  includes({ time, organizations }: BlockTransaction): boolean {
    return this.hasTime(time) && this.hasOrganization(organizations);
  }

  /** A transaction without a time belongs only to a period without bounds. */
  hasTime(time: number | null, margin = 0): boolean {
    return time === null
      ? this.from === -Infinity && this.to === Infinity
      : time >= this.from - margin && time < this.to + margin;
  }

  hasOrganization(organizations: readonly (string | null)[]): boolean {
    return this.subject.kind === 'period' || organizations.includes(this.subject.msp);
  }

  /** Whether a block shows that the period has not begun (`start`) or is over (`end`): it has no time in the period, and one beyond it. */
  isBoundary(side: 'start' | 'end', transactions: readonly Pick<BlockTransaction, 'time'>[]): boolean {
    return (
      !transactions.some(({ time }) => this.hasTime(time)) &&
      transactions.some(({ time }) => time !== null && (side === 'start' ? time < this.from : time >= this.to))
    );
  }

  /** Whether a block is a boundary even without its invalid transactions, which any client can repeat at any time. */
  confirmsBoundary(side: 'start' | 'end', transactions: readonly BlockTransaction[]): boolean {
    return (
      this.isBoundary(side, transactions) &&
      this.isBoundary(
        side,
        transactions.filter(({ isInvalid }) => !isInvalid),
      )
    );
  }
}

/** Microseconds as the store reads a time; NaN for other text. */
export function timeOf(text: string): number {
  return Number.isNaN(Date.parse(text)) ? Number.NaN : approximateTime(text);
}
