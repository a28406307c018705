import { ENTRY_SOURCES } from '#trace/entrySources.ts';
import { latestOf } from './found.ts';
import type { Entry, Report, Source } from './schemas.ts';

/** Turns in each round. They add up to ten, so the first ten entries have every source that has an entry. `TEXTS.ranking` says this. */
const TURNS: Readonly<Record<Source, number>> = {
  changes: 2,
  rules: 2,
  habits: 2,
  participants: 1,
  payments: 1,
  transitions: 1,
  behaviour: 1,
};

const namesOf = ({ transactions }: Report): string[] => transactions.map(({ channel, txId }) => `${channel} ${txId}`);

/**
 * Joins each report to the first earlier one that has all its transactions. A mere overlap joins nothing, because one busy client would
 * then tie the whole list into one entry.
 */
export function merged(reports: readonly Report[]): Entry[] {
  const groups: Report[][] = [];
  const byTransaction = new Map<string, Report[][]>();
  for (const report of reports) {
    // A sample of many transactions says nothing about the others.
    const names = report.transactions.length === report.transactionCount ? namesOf(report) : [];
    const hasAll = (group: Report[]) => names.every((name) => byTransaction.get(name)?.includes(group));
    const found = byTransaction.get(names[0] ?? '')?.find(hasAll);
    if (found === undefined) {
      const group = [report];
      groups.push(group);
      names.forEach((name) => byTransaction.set(name, [...(byTransaction.get(name) ?? []), group]));
    } else {
      found.push(report);
    }
  }
  return groups.map((group) => ({ at: latestOf(group.map(({ at }) => at)), reports: group }));
}

/** Lets lists take turns, the first list first. */
export function inTurns<T>(lists: readonly (readonly T[])[], turnsOf: (list: number) => number = () => 1): T[] {
  return lists
    .flatMap((list, n) => list.map((item, place) => ({ item, round: place / turnsOf(n) })))
    .toSorted((a, b) => a.round - b.round)
    .map(({ item }) => item);
}

const sourceCount = ({ reports }: Entry): number => new Set(reports.map(({ source }) => source)).size;

/**
 * The one ranking. Within a source, an entry that other sources report too counts as the stronger one.
 * @param entries those of each source with the strongest first
 */
export function ranked(entries: readonly Entry[]): Entry[] {
  const lists = ENTRY_SOURCES.map((source) =>
    entries.filter(({ reports }) => reports[0]!.source === source).toSorted((a, b) => sourceCount(b) - sourceCount(a)),
  );
  return inTurns(lists, (n) => TURNS[ENTRY_SOURCES[n]!]);
}
