import type { Diagnosis, FaultScore, Score } from './judge.ts';
import type { Replayed } from './judgeReplay.ts';

const NOTICE_MS = 30_000;

/** The score of one recording in one view. */
export interface Result extends Score {
  readonly replayed: Replayed | null;
}

const share = (part: number, whole: number): string =>
  whole === 0 ? '–' : `${part} of ${whole} (${Math.round((100 * part) / whole)} %)`;

function bySeverity(diagnoses: readonly Diagnosis[]): string {
  const warnings = diagnoses.filter(({ severity }) => severity === 'warning').length;
  return `${diagnoses.length - warnings}, ${warnings}`;
}

function column(results: readonly Result[]): Record<string, string | number> {
  const all = results.flatMap(({ faults }) => faults);
  const harmful = all.filter(({ counts }) => counts);
  const replays = results.flatMap(({ replayed }) => replayed ?? []);
  const ofFaults = (test: (one: FaultScore) => boolean): string => share(harmful.filter(test).length, harmful.length);
  const sum = (key: keyof FaultScore['transactions']): number =>
    harmful.reduce((total, one) => total + one.transactions[key], 0);
  const notifications = (fault: FaultScore['fault'] | null): number =>
    replays.flatMap((one) => one.notifications.get(fault) ?? []).length;
  return {
    'harmful faults noticed': ofFaults(({ diagnoses }) => diagnoses.length > 0),
    'as exactly one incident': ofFaults(({ diagnoses }) => diagnoses.length === 1),
    'right place (one organisation: right party)': ofFaults(({ isPlaced }) => isPlaced),
    'right cause, stated': ofFaults(({ cause }) => cause === 'right'),
    'right cause, stated or suspected': ofFaults(({ cause }) => cause !== 'not named'),
    'wrong causes stated as fact': all.flatMap(({ wrong }) => wrong).length,
    'errors, warnings without harm or risk': bySeverity(results.flatMap(({ falseAlarms }) => falseAlarms)),
    'affected transactions tied to their fault': share(sum('tied'), sum('traceable')),
    'tied to another incident': share(sum('tiedElsewhere'), sum('traceable')),
    'incidents that count neither way': results.flatMap(({ neutral }) => neutral).length,
    ...(replays.length > 0 && {
      'replay: noticed within 30 s': ofFaults(({ fault }) =>
        replays.some((one) => (one.noticedAfterMs.get(fault) ?? Infinity) <= NOTICE_MS),
      ),
      'replay: wrong causes stated as fact': replays.reduce((total, { wrong }) => total + wrong.size, 0),
      'replay: errors, warnings without harm or risk': bySeverity(
        replays.flatMap(({ falseAlarms }) => Array.from(falseAlarms.values())),
      ),
      'replay: with exactly one ID': ofFaults(({ fault }) =>
        replays.some((one) => one.incidents.get(fault)?.length === 1),
      ),
      'replay: notified exactly once': ofFaults(({ fault }) => notifications(fault) === 1),
      'replay: repeated notifications': all.reduce(
        (total, { fault }) => total + Math.max(0, notifications(fault) - 1),
        0,
      ),
      'replay: notifications without harm or risk': notifications(null),
      'replay: incidents only at its end, only in the import': [
        replays.flatMap(({ onlyReplayed }) => onlyReplayed).length,
        replays.flatMap(({ onlyImported }) => onlyImported).length,
      ].join(', '),
    }),
  };
}

function productionColumn(results: readonly Result[]): Record<string, string | number> {
  const all = results.flatMap(({ faults }) => faults);
  const harmful = all.filter(({ counts }) => counts);
  const noticed = harmful.filter(({ diagnoses }) => diagnoses.length > 0);
  const replays = results.flatMap(({ replayed }) => replayed ?? []);
  const among = (some: readonly FaultScore[], test: (one: FaultScore) => boolean): string =>
    share(some.filter(test).length, some.length);
  const pages = (fault: FaultScore['fault'] | null): number =>
    replays.flatMap((one) => one.notifications.get(fault) ?? []).length;
  const paged = harmful.map(({ fault }) => pages(fault)).filter((count) => count > 0);
  return {
    noticed: share(noticed.length, harmful.length),
    'right place': among(harmful, ({ isPlaced }) => isPlaced),
    'decisive evidence among the first three clues': among(
      harmful.filter(({ hasClue }) => hasClue !== undefined),
      ({ hasClue }) => hasClue === true,
    ),
    'right cause, stated or as the first suspicion': among(harmful, ({ cause }) => cause !== 'not named'),
    'faults with a false statement': among(all, ({ wrong }) => wrong.length > 0),
    'incidents for one noticed fault': mean(noticed.map(({ diagnoses }) => diagnoses.length)),
    'errors, warnings without a fault': bySeverity(results.flatMap(({ falseAlarms }) => falseAlarms)),
    ...(replays.length > 0 && {
      'replay: faults that paged': share(paged.length, harmful.length),
      'replay: pages for one such fault': mean(paged),
      'replay: pages without a fault': pages(null),
      'replay: incidents with a false statement': replays.reduce((total, { wrong }) => total + wrong.size, 0),
    }),
  };
}

function mean(counts: readonly number[]): string {
  return counts.length === 0 ? '–' : (counts.reduce((a, b) => a + b) / counts.length).toFixed(2);
}

/** Markdown, with one column for each view. */
export function tableOf(byView: ReadonlyMap<string, readonly Result[]>, isProduction: boolean): string {
  const columns = [...byView.values()].map(isProduction ? productionColumn : column);
  const head = ['', ...byView.keys()];
  const rows = Object.keys(columns[0] ?? {}).map((name) => [name].concat(columns.map((one) => String(one[name]))));
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
