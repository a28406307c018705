import type { Habits } from '#ledger/habits/answers.ts';
import type { ChannelHabits } from '#ledger/habits/findHabits.ts';
import { addOmissions } from '#ledger/tables/omission.ts';
import type { TimeRange } from '#ledger/time/period.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { openLedgers, unopenedChannels } from '../contents/openLedgers.ts';
import type { RequestContext } from '../http/operation.ts';

export interface HabitsQuestion extends TimeRange {
  readonly channel?: string | undefined;
  /** Waits until all ledgers are counted. */
  readonly isExport?: boolean;
}

/**
 * The broken habits of a period, in all channels that the user sees.
 * @throws ApiProblem `forbidden` without the right to see contents
 */
export async function readHabits(
  { store, contents }: Pick<RequestContext, 'store'> & ContentsContext,
  { channel, isExport = false, ...range }: HabitsQuestion,
): Promise<Habits> {
  contents.require();
  const found: (ChannelHabits & { readonly channel: string })[] = [];
  for await (const opened of openLedgers(store, (name) => contents.ledger(store, name, { isExport }), channel)) {
    found.push({ channel: opened.channel, ...(await opened.ledger.habits()).read(range) });
  }
  const omissions = [...found.map((one) => one.omissions), await unopenedChannels(store, found, channel)];
  if (store.visibility?.organizations) {
    omissions.push([{ kind: 'hidden' }]);
  }
  // The count of this omission is the limit, which is the same for all channels.
  const limit = omissions.flat().find(({ kind }) => kind === 'limit');
  return {
    hasContents: found.length > 0,
    transactions: found.reduce((all, { transactions }) => all + transactions, 0),
    items: found.flatMap(({ items }) => items).toSorted((a, b) => b.score - a.score),
    transitions: found.flatMap(({ transitions }) => transitions),
    omissions: addOmissions(...omissions).map((one) => (one.kind === 'limit' ? limit! : one)),
  };
}
