import { existsSync, globSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { temporaryFolder } from '../../../kit/temporaryFolder.ts';
import { type Expected, type Fault, memberOf, METRICS_FILE, readJson, readLog } from '../recording.ts';
import { diagnose, switchOff } from './diagnose.ts';
import { clockOf, shortened } from './figures.ts';
import { type Diagnosis, type FaultScore, Judge } from './judge.ts';
import { gradeOf } from './judgePage.ts';
import { judgeReplay, type Replayed, type Statement } from './judgeReplay.ts';
import { Member } from './memberRows.ts';
import type { SentPage } from './page.ts';
import { printSent } from './printSent.ts';
import { FIRST_CLUES, isProduction, ProductionJudge } from './productionJudge.ts';
import { replay } from './replay.ts';
import { type Result, tableOf } from './table.ts';

export interface ScoreOptions {
  /**
   * The MSP ID of the organisation whose logs and metrics FTL gets, `all`, or `sent` for what the watching servers sent. Null for the
   * member and the other two.
   */
  readonly views: readonly string[] | null;
  readonly replaySeconds: number | null;
  /** Checks to switch off. */
  readonly without: readonly string[];
  /** Scores only the faults of these kinds, and replays only their time. Null for all. */
  readonly kinds: readonly string[] | null;
  readonly verbose: boolean;
  /** Prints each notification of a replay in full, and each chat message that was sent. */
  readonly pages: boolean;
}

/** A replay of some faults begins this long before the first one, and ends this long after the last one. */
const [LEAD_MS, AFTERMATH_MS] = [10_000, 130_000];

export async function printScores(folders: readonly string[], options: ScoreOptions): Promise<void> {
  const first = readJson(folders[0]!, 'incidents.json') as Fault[];
  const views = options.views ?? [memberOf(first), 'all', 'sent'];
  const imports = views.filter((view) => view !== 'sent');
  if (imports.length > 0) {
    console.log(`\n${tableOf(await scoreViews(folders, imports, options), isProduction(first))}`);
  }
  if (views.includes('sent')) {
    printSent(folders, options.pages);
  }
}

/** Prints the result of each recording in each view, and returns the results by view. */
async function scoreViews(
  folders: readonly string[],
  views: readonly string[],
  options: ScoreOptions,
): Promise<Map<string, Result[]>> {
  switchOff(options.without);
  using scratch = temporaryFolder();
  const byView = new Map(views.map((view): [string, Result[]] => [view, []]));
  for (const folder of folders) {
    const expected = readJson(folder, 'expected.json') as Expected;
    const faults = readJson(folder, 'incidents.json') as Fault[];
    for (const [view, results] of byView) {
      const logs = expected.nodes.filter(({ mspId }) => view === 'all' || mspId === view).map(({ log }) => log);
      if (logs.length === 0) {
        throw new Error(`${folder} has no log of ${view}. Use all, or an MSP ID such as Org1MSP`);
      }
      console.log(`\n${folder}, ${view}: ${expected.harmedWithoutFault.length} calls were harmed outside the faults`);
      const judge = new (isProduction(faults) ? ProductionJudge : Judge)(
        faults,
        expected,
        view === 'all' ? null : view,
      );
      const paths = [...logs, ...globSync('blocks{,.tar.gz}', { cwd: folder })].map((path) => join(folder, path));
      const { diagnoses, ...imported } = await diagnose([...paths, ...metricsOf(folder, view, scratch.path)]);
      const chosen = faults.filter(({ kind }) => options.kinds?.includes(kind) ?? true);
      const since = Date.parse(expected.loadFrom);
      const times = { since, ...(options.kinds === null ? { from: since, to: Infinity } : timeAround(chosen)) };
      const steps =
        options.replaySeconds === null ? null : replay(imported, { ...times, stepMs: options.replaySeconds * 1000 });
      const score = judge.score(diagnoses);
      const result = {
        ...score,
        faults: score.faults.filter(({ fault }) => chosen.includes(fault)),
        member: view === 'all' ? null : new Member(view, expected.nodes),
        replayed: steps && (await judgeReplay(judge, steps, diagnoses)),
      };
      printResult(result, options);
      results.push(result);
    }
  }
  return byView;
}

const timeAround = (faults: readonly Fault[]) => ({
  from: Math.min(...faults.map(({ from }) => Date.parse(from))) - LEAD_MS,
  to: Math.max(...faults.map(({ until }) => Date.parse(until))) + AFTERMATH_MS,
});

/** Copies the series that a view may see to the scratch folder, and returns the paths to import. */
function metricsOf(folder: string, view: string, scratch: string): string[] {
  if (!existsSync(join(folder, METRICS_FILE))) {
    return [];
  }
  const lines = readLog(folder, METRICS_FILE)
    .split('\n')
    .filter((line) => view === 'all' || !line.includes('{') || line.includes(`msp="${view}"`));
  writeFileSync(join(scratch, METRICS_FILE), gzipSync(lines.join('\n'), { level: 1 }));
  return [join(scratch, METRICS_FILE)];
}

function printResult(
  { faults, falseAlarms, neutral, replayed, member }: Result,
  { verbose, pages, kinds }: ScoreOptions,
): void {
  const print = (label: string, diagnosis: Diagnosis): void => {
    const { from, severity, kind, certainty, nodes, parties, title, cause, remedy = '', clues = [] } = diagnosis;
    const line = `${label} ${clockOf(from)} ${severity} ${kind}, ${certainty} [${(nodes.length > 0 ? nodes : parties).join(' ')}] ${title}`;
    const details = [
      `cause: ${cause}`,
      `remedy: ${remedy}`,
      ...clues.slice(0, FIRST_CLUES).map((one) => `clue: ${one}`),
    ];
    console.log(shortened([line, ...(verbose ? details : [])].join('\n        ')));
  };
  const printAll = (label: string, all: Iterable<Statement> = []): void =>
    [...all].forEach((one) => print(`replay at ${clockOf(one.at)}: ${label}`, one));
  for (const score of faults) {
    const { from, kind, node, party, subject, steps, function: name } = score.fault;
    const place = [node ?? party ?? subject ?? [], name ?? []].flat().join(' ');
    console.log(shortened(`${clockOf(from)} ${kind} [${place}]: ${outcomeOf(score, replayed)}`));
    if (verbose) {
      steps.forEach(({ at, what }) => console.log(shortened(`    truth ${clockOf(at)}: ${what}`)));
    }
    score.diagnoses.forEach((one) => print(score.wrong.includes(one) ? '    WRONG' : '   ', one));
    printAll('FURTHER ID', replayed?.incidents.get(score.fault)?.slice(1));
    for (const page of replayed?.notifications.get(score.fault) ?? []) {
      printPage(gradeOf(page, score.fault), page, pages);
      if (member !== null) {
        console.log(`        ${member.describe(page, score.fault)}`);
      }
    }
  }
  falseAlarms.forEach((one) => print('FALSE ALARM', one));
  neutral.forEach((one) => print('neutral', one));
  printAll('WRONG', replayed?.wrong.values());
  printAll('FALSE ALARM', replayed?.falseAlarms.values());
  replayed?.notifications.get(null)?.forEach((page) => printPage('WITHOUT NEED', page, pages));
  replayed?.otherPages.forEach((page) => printPage('not about an incident', page, pages));
  if (kinds === null) {
    replayed?.onlyReplayed.forEach((one) => print(`only in the replay, with ${one.txIds.length} tied:`, one));
    replayed?.onlyImported.forEach((one) => print(`only in the import, with ${one.txIds.length} tied:`, one));
  }
}

function printPage(grade: string, { at, severity, summary, description, cost }: SentPage, isWhole: boolean): void {
  const lines = [
    `    page at ${clockOf(at)} (${grade}) ${severity}: ${summary}`,
    ...(isWhole ? [description, cost] : []),
  ];
  console.log(shortened(lines.join('\n        ')));
}

function outcomeOf(
  { fault, counts, diagnoses, isPlaced, hasClue, cause, transactions }: FaultScore,
  replayed: Replayed | null,
): string {
  if (!counts) {
    return 'no harm in this view';
  }
  const afterMs = replayed?.noticedAfterMs.get(fault);
  return [
    diagnoses.length === 0 ? 'MISSED' : `${isPlaced ? 'placed' : 'NOT PLACED'}, cause ${cause}`,
    ...(hasClue === undefined ? [] : [hasClue ? 'decisive clue' : 'NO DECISIVE CLUE']),
    `${transactions.tied} of ${transactions.traceable} tied, ${transactions.tiedElsewhere} elsewhere`,
    ...(afterMs === undefined ? [] : [`noticed after ${Math.round(afterMs / 1000)} s`]),
  ].join(', ');
}
