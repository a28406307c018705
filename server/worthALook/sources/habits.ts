import type { BrokenHabit, HabitEntry } from '#ledger/habits/answers.ts';
import { questionPath, searchPath } from '#trace/pagePaths.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { readHabits } from '../../habits/readHabits.ts';
import { longPart } from '../../http/longPart.ts';
import { type Found, MAX_TRANSACTIONS, type Scope, type SourceResult } from '../found.ts';
import { pathOfTransactions, searchOfFilters, SELECTIONS } from '../ruleDrafts.ts';
import { blockTimes, lacksOf, type LedgerContext, type TimeOfLatest } from './ledgers.ts';
import { rareTransitions } from './transitions.ts';

const TEXTS = defineTexts('worthALookHabits', {
  also: ['Also an exception to this count: {habit}', '它也是以下计数中的例外：{habit}'],
});

/** Two sources share one reading of the counts. */
export const countedSources = longPart({
  id: 'countedSources',
  long: { reads: 'ledger', module: import.meta.url },
  async read(scope: Scope, context: LedgerContext): Promise<Record<'habits' | 'transitions', SourceResult>> {
    const { from, to, channel } = scope;
    const { items, transitions, omissions } = await readHabits(context, { from, to, channel });
    const timeOf = await blockTimes(
      context,
      [...items, ...transitions].map((one) => one.channel),
    );
    const lacks = lacksOf(null, omissions);
    return {
      habits: { found: items.flatMap((item) => reportsOf(item, timeOf)), lacks },
      transitions: { found: rareTransitions(transitions, timeOf), lacks },
    };
  },
});

/** Which of an entry's habits leads it changes with the counts, so a decision may be about any of them. */
const reportsOf = (item: HabitEntry, timeOf: TimeOfLatest): Found[] => [
  foundOf(item, { ...item, text: item.summary }, timeOf),
  ...item.also
    .filter(({ exceptions }) => exceptions.length > 0)
    .map((habit) => {
      const text = paragraph(habit.text, habit.exceptions[0]!.text);
      return Object.assign(foundOf({ ...item, also: [] }, { ...habit, text }, timeOf), { isAside: true });
    }),
];

function foundOf({ channel, chaincode, also }: HabitEntry, habit: BrokenHabit, timeOf: TimeOfLatest): Found {
  const { subject, exceptions, period, comparison } = habit;
  const transactions = Array.from(
    Map.groupBy(exceptions, ({ txId }) => txId),
    ([txId, own]) => ({
      channel,
      txId,
      // The summary already tells a single exception.
      ...(exceptions.length > 1 && { note: paragraph(...own.map(({ text }) => text)) }),
    }),
  );
  const isWhole = exceptions.length >= period.exceptions;
  return {
    identity: { key: [channel, subject], usesContents: true },
    text: habit.text,
    notes: [...(comparison === null ? [] : [comparison]), ...also.map(({ text }) => TEXTS.also({ habit: text }))],
    at: timeOf(channel, exceptions[0]!),
    channel,
    chaincode,
    transactions: transactions.slice(0, MAX_TRANSACTIONS),
    transactionCount: isWhole ? transactions.length : null,
    ...(selectionOf(habit) ?? {
      path: pathOfTransactions(channel, transactions),
      ...callsOf(channel, chaincode, habit),
    }),
  };
}

/** The draft for a habit that no search or question expresses. Its warning asks the reader to narrow it. */
function callsOf(
  channel: string,
  chaincode: string,
  { subject, exceptions }: BrokenHabit,
): Pick<Found, 'rule' | 'selects'> {
  const name = exceptions[0]!.function;
  if (name === null) {
    return { rule: null };
  }
  const filters = { channel, chaincode: subject.call?.chaincode ?? chaincode, function: name, state: 'valid' };
  return { rule: { search: searchOfFilters(filters) }, selects: SELECTIONS.calls({ name }) };
}

/** Null without an exact search or question. */
function selectionOf({ search, question }: BrokenHabit): Pick<Found, 'path' | 'rule' | 'selects'> | null {
  if (question !== undefined) {
    return { path: questionPath(question), rule: { search: '', question }, selects: 'exact' };
  }
  return search === undefined ? null : { path: searchPath(search), rule: { search }, selects: 'exact' };
}
