import { BoundedMap } from '#base/boundedMap.ts';
import { starterOf } from '#trace/organizationOf.ts';
import { wordsWithoutNumbers } from '#trace/record/nodeEvents.ts';
import type { ReadTransaction, TransactionError } from './readTransaction.ts';
import type { Report } from './reports.ts';
import { byTime } from './time.ts';
import type { Timeline } from './timeline.ts';

/** A warning or an error of a node, about itself or about a call. */
export interface LoggedLine {
  readonly at: number;
  readonly template: string;
  /** How many lines the record stands for. */
  readonly count: number;
  readonly report: Report;
}

/** The error of a call, as a report of the node that recorded it. */
export const reportOfCall = ({ summary }: ReadTransaction, { by, called, ...error }: TransactionError): Report => ({
  ...error,
  node: by!,
  kind: 'request_refused',
  channel: summary.channel === '' ? null : summary.channel,
  other: called,
  isEnd: false,
  starter: starterOf(summary),
  source: 'log',
});

const TEMPLATES = new BoundedMap<string, string>(50_000);

function templateOf(message: string): string {
  const template = TEMPLATES.get(message) ?? wordsWithoutNumbers(message);
  TEMPLATES.set(message, template);
  return template;
}

/** FTL itself words the reports of probes and of gateway calls without a transaction. */
const isLogged = ({ isEnd, source, kind, message }: Report): boolean =>
  !isEnd && source !== 'probe' && !kind.startsWith('call_') && message !== '';

/** Sorted by time. */
export function loggedLines(timeline: Timeline, transactions: readonly ReadTransaction[]): LoggedLine[] {
  const ofCalls = transactions
    .filter(({ isSampled }) => isSampled)
    .flatMap((call) => call.errors.filter(({ by }) => by !== null).map((error) => reportOfCall(call, error)));
  const latest = new Map<string, Report>();
  return [...timeline.reports.filter(isLogged), ...ofCalls].toSorted(byTime).flatMap((report) => {
    const { at, node, channel, message, count = 1 } = report;
    const template = templateOf(message);
    const key = `${node} ${channel} ${template}`;
    const before = latest.get(key);
    latest.set(key, report);
    // A record has the running total of its burst, and one line can give several records.
    const added = Math.max(before?.at === at ? 0 : 1, count - (before?.count ?? 1));
    return added === 0 ? [] : { at, template, count: added, report };
  });
}
