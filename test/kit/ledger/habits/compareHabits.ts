import type { Habits } from '#ledger/habits/answers.ts';
import { appendAndRefresh } from '#store/conformance/readEverything.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { only, seenBy } from '../indexFiles.ts';
import { fillStore } from '../reference/fillStore.ts';
import { BlockCollector } from '../reference/generator/ledgerRecords.ts';
import { Evidence } from '../reference/model/evidence.ts';
import { askHabits } from './askHabits.ts';
import type { HabitScenario, Period } from './habitScenario.ts';
import { judgeHabits } from './judgeHabits.ts';
import { casesOf } from './model/cases.ts';
import type { Spans } from './model/listing.ts';

export function spansOf(evidence: Evidence, { from, to = Infinity }: Period): Spans {
  const between =
    (start: number, end: number): Spans['period'] =>
    (transaction) =>
      evidence.blockOf(transaction).time >= start && evidence.blockOf(transaction).time < end;
  return {
    period: between(from ?? 0, to),
    ledger: between(0, to),
    previous: from === undefined ? null : between(2 * from - to, from),
  };
}

/** The omissions that an answer about the whole ledger owes its reader. */
function owedOmissions(evidence: Evidence): string[] {
  const { blocks, scenario } = evidence;
  const seen = blocks
    .filter((block) => evidence.hasBlock(block))
    .flatMap(({ transactions }) => transactions)
    .filter((one) => evidence.isVisible(one));
  const applies = {
    hidden: scenario.organization !== null,
    'blocks|retention': blocks.some((block) => !evidence.hasBlock(block)),
    contents: seen.some((one) => one.isValid && evidence.hasCodes(evidence.blockOf(one)) && !evidence.hasContents(one)),
    masked: seen.some(
      (one) =>
        one.isValid &&
        evidence.isReadable(one) &&
        JSON.stringify([one.writes, one.event]).includes(`"${scenario.mask}":`),
    ),
    unvalidated: seen.some((one) => !evidence.hasCodes(evidence.blockOf(one))),
  };
  return Object.entries(applies).flatMap(([kinds, isOwed]) => (isOwed ? kinds : []));
}

/** Lets the scenario happen to a store, and asks FTL about each of its periods. */
export async function compareHabits(scenario: HabitScenario): Promise<{ answers: Habits[]; faults: string[] }> {
  const { blocks, organization, periods } = scenario;
  const [store, indexes] = [await openSqliteStore(':memory:'), new LedgerIndexes()];
  const ask = (period?: Period) =>
    askHabits(organization === null ? store : seenBy(store, only(organization)), indexes, period);
  try {
    const collector = new BlockCollector(scenario.mask);
    for (const batch of scenario.arrivals) {
      await appendAndRefresh(
        store,
        batch.flatMap((block) => collector.records(block)),
      );
      await ask();
    }
    await fillStore(store, scenario, blocks, async () => void (await ask()));
    const evidence = new Evidence(scenario, blocks);
    const [cases, answers] = [casesOf(evidence), await Array.fromAsync(periods, ask)];
    const faults = periods.flatMap((period, at) =>
      judgeHabits(answers[at]!, evidence, cases, spansOf(evidence, period)).map((fault) => `period ${at}: ${fault}`),
    );
    const { omissions } = await ask();
    const unsaid = owedOmissions(evidence).filter(
      (kinds) => !omissions.some(({ kind }) => kinds.split('|').includes(kind)),
    );
    return { answers, faults: [...faults, ...unsaid.map((kinds) => `lacks the omission ${kinds}`)] };
  } finally {
    indexes.close();
    await store.close();
  }
}
