// Assigns the notifications that a running FTL sent to the events of a recording. They name no transactions, so time and text decide.
import type { Fault } from '../recording.ts';
import { beginsIn, nodesOf } from './judge.ts';
import type { SentPage } from './page.ts';
import { matches } from './productionJudge.ts';

/** An incident that begins in no event belongs to an event that ended at most this long before the notification. */
const LATE_MS = 60_000;

export interface FiredPage extends SentPage {
  /** When the alert says that it began. */
  readonly from: number;
}

export const firstHarmOf = ({ firstHarm, from }: Fault): number => Date.parse(firstHarm ?? from);

/** The stated side plays no part, because it would assign each notification to a fault for which it is right. */
export function eventOf(page: FiredPage, events: readonly Fault[]): Fault | null {
  const begun = events.filter(({ from }) => Date.parse(from) <= page.at);
  const text = `${page.summary}. ${page.description}`;
  const fit = (fault: Fault): number =>
    Number(matches(fault.ownWords ?? fault.words, text)) +
    Number(matches(fault.subject, text) || nodesOf(fault).some((node) => text.includes(node)));
  const distance = (fault: Fault): number => Math.abs(page.from - firstHarmOf(fault));
  const [best] = begun
    .filter(({ from, until }) => beginsIn(page, from, until))
    .toSorted((a, b) => fit(b) - fit(a) || distance(a) - distance(b));
  const recent = begun.findLast(({ until }) => page.incident !== null && page.at <= Date.parse(until) + LATE_MS);
  return best ?? recent ?? null;
}
