import type { Fault } from '../recording.ts';
import { type Column, markdownOf, mean, share } from './figures.ts';
import type { Diagnosis, FaultScore, Score } from './judge.ts';
import { deniesHarm, misleads, namesCause } from './judgePage.ts';
import type { Replayed } from './judgeReplay.ts';
import { type Member, messageRows, sideRows } from './memberRows.ts';
import { chatMessageOf } from './page.ts';

const NOTICE_MS = 30_000;

/** The score of one recording in one view. */
export interface Result extends Score {
  readonly replayed: Replayed | null;
  /** Null for the view with all logs. */
  readonly member: Member | null;
}

const among = (some: readonly FaultScore[], test: (one: FaultScore) => boolean): string =>
  share(some.filter(test).length, some.length);

function bySeverity(diagnoses: readonly Diagnosis[]): string {
  const warnings = diagnoses.filter(({ severity }) => severity === 'warning').length;
  return `${diagnoses.length - warnings}, ${warnings}`;
}

function column(results: readonly Result[]): Column {
  const all = results.flatMap(({ faults }) => faults);
  const harmful = all.filter(({ counts }) => counts);
  const replays = results.flatMap(({ replayed }) => replayed ?? []);
  const ofFaults = (test: (one: FaultScore) => boolean): string => share(harmful.filter(test).length, harmful.length);
  const sum = (key: keyof FaultScore['transactions']): number =>
    harmful.reduce((total, one) => total + one.transactions[key], 0);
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
      ...pageRows(harmful, replays),
      'replay: incidents only at its end, only in the import': [
        replays.flatMap(({ onlyReplayed }) => onlyReplayed).length,
        replays.flatMap(({ onlyImported }) => onlyImported).length,
      ].join(', '),
    }),
  };
}

function productionColumn(results: readonly Result[]): Column {
  const all = results.flatMap(({ faults }) => faults);
  const harmful = all.filter(({ counts }) => counts);
  const noticed = harmful.filter(({ diagnoses }) => diagnoses.length > 0);
  const replays = results.flatMap(({ replayed }) => replayed ?? []);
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
      ...pageRows(harmful, replays),
      'replay: incidents with a false statement': replays.reduce((total, { wrong }) => total + wrong.size, 0),
    }),
  };
}

/** The grades of the notifications as they were sent. */
function pageRows(harmful: readonly FaultScore[], replays: readonly Replayed[]): Column {
  const pagesOf = (fault: Fault | null) => replays.flatMap((one) => one.notifications.get(fault) ?? []);
  const paged = harmful.filter(({ fault }) => pagesOf(fault).length > 0);
  const withPage = (test: typeof misleads): string =>
    share(paged.filter(({ fault }) => pagesOf(fault).some((page) => test(page, fault))).length, harmful.length);
  const delays = paged.map(({ fault, feltAt }) => (pagesOf(fault)[0]!.at - feltAt) / 1000);
  return {
    'replay: faults that paged': share(paged.length, harmful.length),
    'replay: pages for one such fault': mean(paged.map(({ fault }) => pagesOf(fault).length)),
    'replay: mean seconds until the first page': mean(delays),
    'replay: faults that a page names': withPage(namesCause),
    'replay: faults with a page that misleads': withPage(misleads),
    'replay: faults with a page that denies their harm': withPage(deniesHarm),
    'replay: pages without a fault': pagesOf(null).length,
    'replay: pages that are not about an incident': replays.flatMap(({ otherPages }) => otherPages).length,
  };
}

/** The rows on whose problem it is, which only a member's view has, and on the messages. */
function memberRows(results: readonly Result[]): Column {
  const replays = results.flatMap(({ replayed }) => replayed ?? []);
  const notified = results.flatMap(({ faults, member, replayed }) =>
    member === null
      ? []
      : faults.map(({ fault }) => ({ fault, member, pages: replayed?.notifications.get(fault) ?? [] })),
  );
  const pages = replays.flatMap(({ notifications, otherPages }) => [...notifications.values(), otherPages].flat());
  const rows = { ...(notified.length > 0 && sideRows(notified)), ...messageRows(pages, pages.map(chatMessageOf)) };
  return Object.fromEntries(
    Object.entries(replays.length > 0 ? rows : {}).map(([name, cell]) => [`replay: ${name}`, cell]),
  );
}

/** Markdown, with one column for each view. */
export function tableOf(byView: ReadonlyMap<string, readonly Result[]>, isProduction: boolean): string {
  const columnOf = isProduction ? productionColumn : column;
  return markdownOf(
    new Map([...byView].map(([view, results]) => [view, { ...columnOf(results), ...memberRows(results) }])),
  );
}
