import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { temporaryFolder } from '../../../kit/temporaryFolder.ts';
import { type Expected, type Fault, METRICS_FILE, readJson, readLog } from '../recording.ts';
import { diagnose, replay, switchOff } from './diagnose.ts';
import { type Diagnosis, type FaultScore, Judge } from './judge.ts';
import { judgeReplay, type Replayed, type Statement } from './judgeReplay.ts';
import { FIRST_CLUES, isProduction, ProductionJudge } from './productionJudge.ts';
import { type Result, tableOf } from './table.ts';

export interface ScoreOptions {
  /** `all`, or the MSP ID of the organisation whose logs and metrics FTL gets. Null for `all` and the first organisation with clients. */
  readonly views: readonly string[] | null;
  readonly replaySeconds: number | null;
  /** Checks to switch off. */
  readonly without: readonly string[];
  readonly verbose: boolean;
}

export async function printScores(folders: readonly string[], options: ScoreOptions): Promise<void> {
  switchOff(options.without);
  using scratch = temporaryFolder();
  const first = readJson(folders[0]!, 'incidents.json') as Fault[];
  const views = options.views ?? ['all', ...Object.keys(first[0]?.seenBy ?? {}).slice(0, 1)];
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
      const paths = [...logs, 'blocks'].map((path) => join(folder, path));
      const { diagnoses, records } = await diagnose([...paths, ...metricsOf(folder, view, scratch.path)]);
      const steps =
        options.replaySeconds === null
          ? null
          : replay(records, Date.parse(expected.loadFrom), options.replaySeconds * 1000);
      const result = { ...judge.score(diagnoses), replayed: steps && (await judgeReplay(judge, steps, diagnoses)) };
      printResult(result, options.verbose);
      results.push(result);
    }
  }
  console.log(`\n${tableOf(byView, isProduction(first))}`);
}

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

function printResult({ faults, falseAlarms, neutral, replayed }: Result, verbose: boolean): void {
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
    printAll('NOTIFIED AGAIN', replayed?.notifications.get(score.fault)?.slice(1));
  }
  falseAlarms.forEach((one) => print('FALSE ALARM', one));
  neutral.forEach((one) => print('neutral', one));
  printAll('WRONG', replayed?.wrong.values());
  printAll('FALSE ALARM', replayed?.falseAlarms.values());
  printAll('NOTIFIED WITHOUT NEED', replayed?.notifications.get(null));
  replayed?.onlyReplayed.forEach((one) => print(`only in the replay, with ${one.txIds.length} tied:`, one));
  replayed?.onlyImported.forEach((one) => print(`only in the import, with ${one.txIds.length} tied:`, one));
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

function clockOf(time: string | number): string {
  return new Date(time).toISOString().slice(11, 19);
}

function shortened(text: string): string {
  return text.replaceAll('.example.com', '');
}
