import { isDeepStrictEqual } from 'node:util';
import type { AnswerRow } from '#ledger/questions/answers.ts';
import { type Question, tablesOf } from '#ledger/questions/question.ts';
import { ApiProblem } from '#server/http/problems.ts';
import { IS_LONG } from '../../setup/testRuns.ts';
import { Dice } from '../../simulation/dice.ts';
import type { WithStore } from '../reference/compare.ts';
import { fillStore } from '../reference/fillStore.ts';
import { CHANNEL } from '../reference/generator/ledgerRecords.ts';
import { trueLedger } from '../reference/generator/trueLedger.ts';
import { Evidence } from '../reference/model/evidence.ts';
import { type Tables, tablesIn } from './askTables.ts';
import { drawQuestion } from './drawQuestion.ts';
import { naiveAnswer, plain } from './naiveAnswer.ts';
import { shopScenario } from './shop.ts';

/** For each ledger. */
export const QUESTIONS = 25;

/** An unknown cell and a partial total claim nothing. */
const fits = ({ cells, partial = [] }: AnswerRow, truth: readonly string[]): boolean =>
  cells.every((text, n) => text === null || partial.includes(n) || plain(text) === truth[n]);

const sorted = (rows: readonly (readonly (string | null)[])[]) => rows.map((row) => JSON.stringify(row)).toSorted();

/** The omissions that the damage of a ledger justifies. */
function justified(evidence: Evidence, { block = 0 }: Question): Record<string, boolean> {
  const { blocks, scenario } = evidence;
  const all = blocks.flatMap(({ transactions }) => transactions);
  const lacksRows = all.some((one) => !evidence.isReadable(one));
  return {
    lacksRows,
    masked: scenario.mask !== null && scenario.mask !== 'note',
    cut: all.some(({ isLong }) => isLong),
    blocks: block > blocks.length || blocks.some((one) => !evidence.hasBlock(one)),
    retention: scenario.dropBefore !== null,
    contents: all.some((one) => !evidence.hasContents(one)),
    unvalidated: blocks.some((one) => !evidence.hasCodes(one)),
    hidden: scenario.organization !== null,
    earlier_version: lacksRows,
  };
}

/** Says how the answer relates to the truth. A fault begins with `wrong`. */
async function judge({ query }: Tables, evidence: Evidence, question: Question): Promise<string> {
  const all = evidence.blocks.flatMap(({ transactions }) => transactions);
  const [answer, truth] = [await query(question), naiveAnswer(all, question)];
  const { rows, omissions, cannotTell, undecidedGroups } = answer;
  const { from, joins = [], block, show } = question;
  const applies = justified(evidence, question);
  const needless = omissions.find(({ kind }) => applies[kind] !== true);
  if (needless !== undefined) {
    return `wrong omission ${needless.kind}`;
  }
  if (rows.length < answer.count || cannotTell > 1000) {
    return 'more than a page';
  }
  if (omissions.length === 0) {
    const cells = rows.map((row) => row.cells.map((text) => text && plain(text)));
    const hasDoubt = cannotTell + undecidedGroups > 0 || rows.some(({ partial }) => partial !== undefined);
    return hasDoubt || !isDeepStrictEqual(sorted(cells), sorted(truth))
      ? 'wrong exact answer'
      : truth.length === 0
        ? 'exact and empty'
        : 'exact';
  }
  const areTrue = rows.every((row) => truth.some((one) => fits(row, one)));
  if (applies['lacksRows']) {
    // A record may be outdated, but nothing that was written is untrue, and no match is denied.
    const isLasting = show !== undefined && from.of !== 'records' && joins.every(({ keep }) => keep === 'unmatched');
    const hasWholeTotal = show === undefined && rows.some(({ partial }) => partial === undefined);
    return (isLasting || hasWholeTotal) && !areTrue ? 'wrong row of an incomplete ledger' : 'incomplete ledger';
  }
  if (!areTrue) {
    return show === undefined ? 'wrong total' : 'wrong row';
  }
  if (show === undefined) {
    return 'damaged totals';
  }
  for (const table of tablesOf(question)) {
    const counted = await query({ from: table, block, totals: [{ as: 'rows', total: 'count' }] });
    if (counted.omissions.length + (counted.other?.omissions.length ?? 0) > 0) {
      return 'incomplete table';
    }
  }
  const undecided = await query({ ...question, undecided: true });
  const isCovered = truth.every((one) => [...rows, ...undecided.rows].some((row) => fits(row, one)));
  return isCovered && undecided.count === cannotTell ? 'damaged rows' : 'wrong silence about a row';
}

/** A small or damaged ledger may lack the chaincode, a table or a column. */
function refused(error: unknown): string {
  if (error instanceof ApiProblem && (error.code === 'chaincode_not_found' || error.message.includes('FTL knows no'))) {
    return 'unknown name';
  }
  throw error;
}

/** Asks generated questions about the shop of each seed, and counts how the answers relate to those of plain loops. */
export async function compareAnswers(withStore: WithStore, seeds: readonly number[]) {
  const counts: Record<string, number> = {};
  const faults: string[] = [];
  for (const seed of seeds) {
    const scenario = shopScenario(seed);
    const [blocks, dice] = [trueLedger(scenario), new Dice(seed)];
    const evidence = new Evidence(scenario, blocks);
    await withStore(async (store) => {
      using tables = tablesIn(store, scenario.organization);
      await fillStore(store, scenario, blocks, () => tables.buildIndex(CHANNEL));
      for (let n = 0; n < QUESTIONS; n++) {
        const question = drawQuestion(dice, evidence.blocks.length);
        const verdict = await judge(tables, evidence, question).catch(refused);
        counts[verdict] = (counts[verdict] ?? 0) + 1;
        if (verdict.startsWith('wrong')) {
          faults.push(`${verdict}: TEST_SEED=${seed}, mask ${scenario.mask}, ${JSON.stringify(question)}`);
        }
      }
    });
  }
  if (IS_LONG || faults.length > 0) {
    process.stdout.write(
      `${JSON.stringify(counts)}\n${faults
        .toSorted((a, b) => a.length - b.length)
        .slice(0, 12)
        .join('\n')}\n`,
    );
  }
  return { counts, faults };
}
