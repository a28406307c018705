// Compares what FTL said at each step of a replay with the truth.
import type { Fault } from '../recording.ts';
import type { Diagnosis, Judge } from './judge.ts';
import type { Page, SentPage } from './page.ts';

export interface Step {
  readonly at: number;
  readonly diagnoses: readonly Diagnosis[];
  /** The alerts that began to fire. */
  readonly pages: readonly Page[];
}

/** An incident as it was at one step. */
export interface Statement extends Diagnosis {
  readonly at: number;
}

export interface Replayed {
  /** For each fault, the time from the end of the first harmed call until FTL noticed it. */
  readonly noticedAfterMs: Map<Fault, number>;
  /** For each fault, the first statement of each incident ID. */
  readonly incidents: Map<Fault, Statement[]>;
  /** The notifications of each fault. The key null holds the notifications without harm or risk. */
  readonly notifications: Map<Fault | null, SentPage[]>;
  /** The notifications that are not about an incident, such as the warning that a certificate will expire. */
  readonly otherPages: SentPage[];
  /** The wrong statements, by incident ID. */
  readonly wrong: Map<string, Statement>;
  readonly falseAlarms: Map<string, Statement>;
  /** The incidents of the last step that the import lacks, and the reverse. */
  readonly onlyReplayed: readonly Diagnosis[];
  readonly onlyImported: readonly Diagnosis[];
}

export async function judgeReplay(
  judge: Pick<Judge, 'score'>,
  steps: AsyncIterable<Step> | Iterable<Step>,
  imported: readonly Diagnosis[],
): Promise<Replayed> {
  const all: Omit<Replayed, 'onlyReplayed' | 'onlyImported'> = {
    noticedAfterMs: new Map(),
    incidents: new Map(),
    notifications: new Map(),
    otherPages: [],
    wrong: new Map(),
    falseAlarms: new Map(),
  };
  let last: readonly Diagnosis[] = [];
  for await (const { at, diagnoses: said, pages } of steps) {
    last = said;
    const stated = (one: Diagnosis): Statement => ({ ...one, at });
    const sent = pages.map((page) => Object.assign({ at }, page));
    all.otherPages.push(...sent.filter(({ incident }) => incident === null));
    const addNotifications = (fault: Fault | null, about: readonly Diagnosis[]) =>
      append(
        all.notifications,
        fault,
        sent.filter(({ incident }) => about.some(({ id }) => id === incident)),
      );
    const { faults, falseAlarms } = judge.score(said);
    for (const { fault, diagnoses, wrong, feltAt } of faults) {
      if (diagnoses.length > 0 && at >= Date.parse(fault.from) && !all.noticedAfterMs.has(fault)) {
        all.noticedAfterMs.set(fault, at - feltAt);
      }
      const known = new Set(all.incidents.get(fault)?.map(({ id }) => id));
      append(all.incidents, fault, diagnoses.filter(({ id }) => !known.has(id)).map(stated));
      addNotifications(fault, diagnoses);
      wrong.filter(({ id }) => !all.wrong.has(id)).forEach((one) => all.wrong.set(one.id, stated(one)));
    }
    addNotifications(null, falseAlarms);
    // A false alarm with the severity error stays an error, even if it is downgraded to a warning later.
    for (const one of falseAlarms.filter(({ id }) => (all.falseAlarms.get(id)?.severity ?? 'warning') === 'warning')) {
      all.falseAlarms.set(one.id, stated(one));
    }
  }
  return { ...all, onlyReplayed: without(last, imported), onlyImported: without(imported, last) };
}

function append<Key, Item>(lists: Map<Key, Item[]>, key: Key, more: readonly Item[]): void {
  lists.set(key, [...(lists.get(key) ?? []), ...more]);
}

const contentOf = ({ kind, severity, certainty, from, nodes, txIds }: Diagnosis): string =>
  JSON.stringify([kind, severity, certainty, from, nodes, txIds.length]);

function without(all: readonly Diagnosis[], others: readonly Diagnosis[]): Diagnosis[] {
  const known = new Set(others.map(contentOf));
  return all.filter((one) => !known.has(contentOf(one)));
}
