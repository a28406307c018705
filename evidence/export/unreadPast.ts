import type { Completeness } from '#trace/history/completeness.ts';
import type { Missing, Subject } from '../format.ts';
import { isPeriodSubject } from '../selection.ts';

/** Lists what a file may lack because its period begins before the store is complete. Keys and statements report their own gaps. */
export function unreadPast(subject: Subject, completeness: Completeness | null): Missing[] {
  if (completeness === null || !isPeriodSubject(subject)) {
    return [];
  }
  const { from, unread, summarising } = completeness;
  const own = unread.filter(({ channel }) => channel === (subject.channel ?? channel)).map(({ before }) => before);
  const time = summarising === null ? own.toSorted().at(-1) : from;
  if (time === undefined || Date.parse(subject.from ?? '') >= Date.parse(time)) {
    return [];
  }
  const text = `FTL's store was complete only from ${time}, so earlier transactions may be missing. This is not a gap in the ledger.`;
  return [{ what: 'other_transactions', text }];
}
