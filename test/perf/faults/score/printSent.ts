// Grades what the servers that watched a recording sent, with one column for each server.
import { globSync } from 'node:fs';
import { basename } from 'node:path';
import type { ToldAlert } from '../../../kit/monitoring/alertWebhook.ts';
import { type Expected, type Fault, memberOf, readJson, readLog, sentFile } from '../recording.ts';
import { clockOf, type Column, markdownOf, mean, share, shortened } from './figures.ts';
import { deniesHarm, gradeOf, misleads, namesCause } from './judgePage.ts';
import { eventOf, type FiredPage, firstHarmOf } from './judgeSent.ts';
import { harmsMember, hasWrongSide, Member, messageRows, type Notified, sideRows, wordsIn } from './memberRows.ts';
import { pageOf } from './page.ts';

const ENDING = /^\[FTL[^\]]*\] (Resolved|Withdrawn)/;

interface WebhookBody {
  readonly alerts: readonly (ToldAlert & { readonly startsAt: string })[];
}
interface SlackBody {
  readonly blocks: readonly { readonly text: { readonly type: string; readonly text: string } }[];
}

/** What one server sent. */
export interface Sent {
  /** The faults and the routine work, in the order of the recording. */
  readonly events: readonly Notified[];
  /** The notifications that belong to no event. */
  readonly others: readonly FiredPage[];
  readonly chat: readonly { readonly at: string; readonly text: string }[];
}

function requestsIn<Body>(folder: string, file: string): (Body & { readonly at: string })[] {
  const lines = readLog(folder, file).match(/.+/g) ?? [];
  return lines.map((line) => JSON.parse(line) as Body & { at: string });
}

function readSent(folder: string, server: string): Sent {
  const faults = readJson(folder, 'incidents.json') as Fault[];
  const member = new Member(memberOf(faults), (readJson(folder, 'expected.json') as Expected).nodes);
  const pages = requestsIn<WebhookBody>(folder, sentFile(server, 'webhook')).flatMap(({ at, alerts }) =>
    alerts
      .filter(({ status }) => status === 'firing')
      .map((alert) => Object.assign(pageOf(alert), { at: Date.parse(at), from: Date.parse(alert.startsAt) })),
  );
  const byEvent = Map.groupBy(pages, (page) => eventOf(page, faults));
  return {
    events: faults.map((fault) => ({
      fault: { ...fault, words: fault.ownWords ?? fault.words },
      member,
      pages: byEvent.get(fault) ?? [],
    })),
    others: byEvent.get(null) ?? [],
    chat: requestsIn<SlackBody>(folder, sentFile(server, 'slack')).flatMap(({ at, blocks }) =>
      blocks.filter(({ text }) => text.type === 'plain_text').map(({ text: { text } }) => ({ at, text })),
    ),
  };
}

/** Joins the parts of a recording by server. */
export function sentByServer(folders: readonly string[]): Map<string, Sent> {
  const files = folders.flatMap((folder) => globSync(sentFile('*', 'webhook'), { cwd: folder }));
  const servers = new Set(files.map((file) => basename(file).split('.')[0]!).toSorted());
  return new Map(
    [...servers].map((server) => {
      const parts = folders.map((folder) => readSent(folder, server));
      const sent = {
        events: parts.flatMap(({ events }) => events),
        others: parts.flatMap(({ others }) => others),
        chat: parts.flatMap(({ chat }) => chat),
      };
      return [server, sent];
    }),
  );
}

const secondsUntil = (at: number, fault: Fault): number => (at - firstHarmOf(fault)) / 1000;
const delayOf = ({ fault, pages }: Notified): number => secondsUntil(pages[0]!.at, fault);
const hasPage = ({ fault, pages }: Notified, test: typeof misleads): boolean => pages.some((page) => test(page, fault));

/** @param all what each server sent, because delays are comparable only for the faults that all of them notified */
export function sentColumn({ events, others, chat }: Sent, all: readonly Sent[]): Column {
  const faults = events.filter(({ fault }) => !fault.quiet);
  const harmful = faults.filter(harmsMember);
  const notified = harmful.filter(({ pages }) => pages.length > 0);
  const common = notified.filter((one) => all.every((sent) => sent.events[events.indexOf(one)]!.pages.length > 0));
  const texts = chat.map(({ text }) => text);
  return {
    'faults that harmed the member and were notified': share(notified.length, harmful.length),
    ...sideRows(faults),
    'faults with a notification that misleads by its text or its side': faults.filter(
      (one) => hasPage(one, misleads) || hasWrongSide(one),
    ).length,
    'faults with a notification that denies their harm': faults.filter((one) => hasPage(one, deniesHarm)).length,
    'cause named by the first notification': share(
      notified.filter(({ fault, pages }) => namesCause(pages[0]!, fault)).length,
      harmful.length,
    ),
    'notifications for one notified fault': mean(notified.map(({ pages }) => pages.length)),
    'notifications for routine work': events.flatMap(({ fault, pages }) => (fault.quiet ? pages : [])).length,
    'notifications outside of all events': others.length,
    'mean seconds until the first notification': mean(notified.map(delayOf)),
    'mean seconds for the faults that all servers notified': mean(common.map(delayOf)),
    ...messageRows(
      [...events.flatMap(({ pages }) => pages), ...others],
      texts.filter((text) => !ENDING.test(text)),
    ),
    'words of a chat message about an end: mean, most': wordsIn(texts.filter((text) => ENDING.test(text))),
  };
}

function printEvent(index: number, byServer: ReadonlyMap<string, Sent>): void {
  for (const [position, [server, { events }]] of [...byServer].entries()) {
    const event = events[index]!;
    const { fault, member, pages } = event;
    if (position === 0) {
      const truth = fault.quiet ? 'routine work' : member.rightSides(fault).join(' or ');
      const harm = fault.quiet || harmsMember(event) ? '' : ', no harm to the member';
      console.log(`${clockOf(fault.from)} ${fault.kind}: ${truth}${harm}`);
    }
    if (pages.length === 0 && harmsMember(event)) {
      console.log(`    ${server}: MISSED`);
    }
    for (const page of pages) {
      const grade = fault.quiet ? 'WITHOUT NEED' : `${member.describe(page, fault)}, ${gradeOf(page, fault)}`;
      const when = `at ${clockOf(page.at)}, after ${Math.round(secondsUntil(page.at, fault))} s`;
      console.log(shortened(`    ${server} ${when} (${grade}) ${page.severity}: ${page.summary}`));
    }
  }
}

/** Prints nothing if no server watched. @param withChat prints each chat message too */
export function printSent(folders: readonly string[], withChat: boolean): void {
  const byServer = sentByServer(folders);
  const all = [...byServer.values()];
  if (all.length === 0) {
    return;
  }
  console.log(`\n${folders.join(', ')}, as sent`);
  all[0]!.events.forEach((_, index) => printEvent(index, byServer));
  for (const [server, { others, chat }] of byServer) {
    for (const { at, severity, summary } of others) {
      console.log(shortened(`${server} at ${clockOf(at)} (outside of all events) ${severity}: ${summary}`));
    }
    for (const { at, text } of withChat ? chat : []) {
      console.log(`\n${server} to the chat at ${clockOf(at)}:\n${text.replaceAll(/^/gm, '    ')}`);
    }
  }
  console.log(`\n${markdownOf(new Map([...byServer].map(([server, sent]) => [server, sentColumn(sent, all)])))}`);
}
