import type { Habits } from '#ledger/habits/answers.ts';
import { ContentsAccess } from '#server/contents/contentsAccess.ts';
import { readHabits } from '#server/habits/readHabits.ts';
import type { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { Period } from './habitScenario.ts';

const iso = (time: number | undefined) => (time === undefined ? undefined : new Date(time).toISOString());

/** Asks as a command does, which waits until everything is counted. */
export function askHabits(store: UserStore, indexes: LedgerIndexes, { from, to }: Period = {}): Promise<Habits> {
  const contents = new ContentsAccess({ name: 'Ann', contents: true }, null, () => indexes);
  return readHabits({ store, contents }, { from: iso(from), to: iso(to) });
}
