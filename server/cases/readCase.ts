import { compareText } from '#base/compareText.ts';
import { approximateTime } from '#base/timestamps.ts';
import type { CaseFile, CaseStep, Occurrence } from '#ledger/cases/answers.ts';
import { exactOccurrences } from '#ledger/cases/occurrences.ts';
import type { IndexedStep } from '#ledger/cases/termReader.ts';
import { soughtTerms } from '#ledger/cases/terms.ts';
import { effectsOf } from '#ledger/cases/writtenRecords.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import type { KeyLookup, LedgerReader } from '#ledger/tables/ledgerReader.ts';
import { addOmissions, type Omission } from '#ledger/tables/omission.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { openLedgers, unopenedChannels } from '../contents/openLedgers.ts';
import { withSearchables } from '../traces/searchables.ts';
import { cursorOf, positionOf } from './caseCursor.ts';

const MAX_OCCURRENCES = 20;

export interface CaseQuestion {
  readonly value: string;
  readonly limit: number;
  readonly cursor?: string | undefined;
  /** Waits until all ledgers are read. */
  readonly isExport?: boolean;
}

interface Found {
  readonly channel: string;
  readonly ledger: LedgerReader & KeyLookup;
  readonly steps: readonly IndexedStep[];
}

/**
 * Reads a page of the file of a value. The ledger index of each channel finds the steps, and their contents show where the value occurs.
 * @throws ApiProblem `forbidden`, `invalid_request`
 */
export async function readCase(
  source: ContentsContext & { readonly store: UserStore },
  { value, limit, cursor, isExport = false }: CaseQuestion,
): Promise<CaseFile> {
  const { store, contents } = source;
  contents.require();
  const position = new Map(positionOf(cursor));
  const terms = soughtTerms(value, await accountNamesOf(store));
  const found: Found[] = [];
  const omissions: Omission[][] = [store.visibility?.organizations ? [{ kind: 'hidden' }] : []];
  let total = 0;
  for await (const { channel, ledger } of openLedgers(store, (name) => contents.ledger(store, name, { isExport }))) {
    found.push({ channel, ledger, steps: ledger.terms.steps(terms, position.get(channel) ?? 0, limit + 1) });
    omissions.push(ledger.terms.omissions());
    total += ledger.terms.count(terms);
  }
  const merged = interleaved(found);
  const items: CaseStep[] = [];
  for await (const [{ place, ...step }, searchable] of withSearchables(source, merged.slice(0, limit))) {
    position.set(step.channel, place);
    const listed = firstOf(exactOccurrences(searchable, value, terms));
    if (listed.occurrences.length === 0) {
      // Another term has the same hash, or the contents have just expired.
      total--;
    } else {
      const { ledger } = found.find(({ channel }) => channel === step.channel)!;
      items.push({ ...step, ...listed, ...effectsOf(step, searchable, terms, ledger) });
    }
  }
  const next = merged.length > limit ? cursorOf(position) : null;
  return { value, total, items, next, omissions: addOmissions(...omissions, await unopenedChannels(store, found)) };
}

function firstOf(all: Iterable<Occurrence>): Pick<CaseStep, 'occurrences' | 'moreOccurrences'> {
  const listed = new Map<string, Occurrence>();
  let more = 0;
  for (const one of all) {
    if (listed.size < MAX_OCCURRENCES) {
      listed.set(JSON.stringify(one), one);
    } else {
      more++;
    }
  }
  return { occurrences: [...listed.values()], ...(more > 0 && { moreOccurrences: more }) };
}

/** Sorts by the times of blocks, which never contradict the order of a ledger. The timestamps of clients can. */
function interleaved(found: readonly Found[]): (IndexedStep & { readonly channel: string })[] {
  const needsTimes = found.filter(({ steps }) => steps.length > 0).length > 1;
  const timed = found.flatMap(({ channel, ledger, steps }) => {
    let latest = 0;
    return steps.map((step) => {
      if (needsTimes) {
        latest = Math.max(latest, ledger.timeOf(step.block) ?? (step.time === null ? 0 : approximateTime(step.time)));
      }
      return { step: { channel, ...step }, time: latest };
    });
  });
  return timed
    .toSorted((a, b) => a.time - b.time || compareText(a.step.channel, b.step.channel) || a.step.place - b.step.place)
    .map(({ step }) => step);
}
