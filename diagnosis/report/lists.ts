import { countOf } from '#trace/figures.ts';
import { EFFECTS } from '../basics/incident.ts';
import { organizationTable } from './figureTables.ts';
import { type Content, lines, table, tag } from './markup.ts';
import type { PeriodReport } from './periodReport.ts';
import { formatCount, UNKNOWN, wordingOf } from './wording.ts';
import { incidentPath } from '#trace/pagePaths.ts';

/** The number of rows that fit on five A4 pages when every row has its maximum height. */
export const MAX_ROWS = {
  facts: 4,
  entries: 10,
  gaps: 4,
  organizations: 8,
  flows: 6,
  questions: 6,
  channels: 3,
  incidents: 7,
  changes: 6,
} as const;

/** The summary has the first rows of a list. The appendix has all rows, with details. */
export type List = (report: PeriodReport, isWhole: boolean) => Content;

export function shortened<Row>(
  report: PeriodReport,
  name: keyof typeof MAX_ROWS,
  all: readonly Row[],
  isWhole: boolean,
) {
  const rows = all.slice(0, isWhole ? Infinity : MAX_ROWS[name]);
  const count = all.length - rows.length;
  return { rows, rest: count > 0 && tag('p.note', wordingOf(report).say('more', { count })) };
}

export const channelList: List = (report, isWhole) => {
  const { say, duration } = wordingOf(report);
  const { rows, rest } = shortened(report, 'channels', report.channels, isWhole);
  const each = rows.map(({ channel, percent, unavailableMs, unseenMs }) => {
    const times = { down: duration(unavailableMs), unseen: duration(unseenMs) };
    return lines(1, [
      tag('b', channel),
      ' · ',
      percent === null ? say('unseen') : say('ofChannel', { percent: `${percent}`, ...times }),
    ]);
  });
  return report.channels.length > 1 && [each, rest];
};

export const organizationList: List = (report, isWhole) => {
  const { rows, rest } = shortened(report, 'organizations', report.organizations, isWhole);
  const { say } = wordingOf(report);
  const count = countOf('failed', report.period.withoutCreator);
  const note = count > 0 && tag('p.note', say('withoutCreator', { count: formatCount(count) }));
  return [organizationTable(report, rows) || tag('p', say('none')), note, rest];
};

/** Only the appendix has this list, because the first part of the dashboard says whether the ledgers agree. */
export function ledgerList(report: PeriodReport): Content {
  const { say, columns } = wordingOf(report);
  const cells = report.ledgers.map(({ channel, state, block, height, peers }) => {
    const same = peers.filter(({ ledger }) => ledger === 'same').length;
    const agree = say('agree', { same, peers: peers.length, block: block ?? UNKNOWN, last: height - 1 });
    const results = {
      same: agree,
      partly_known: say('othersUnknown', { agree }),
      different: tag('b.bad', say('differ', { block: block ?? UNKNOWN })),
      unknown: say('noHashes'),
    };
    const ofPeers = peers.map(({ id, ledger, lastBlock }) =>
      tag('div.note', `${id} · ${say(ledger)} · ${say('lastBlock')} ${lastBlock ?? UNKNOWN}`),
    );
    return [channel, [results[state], ofPeers]];
  });
  return table(columns({ channel: 25, comparison: 75 }), cells);
}

function costOf(report: PeriodReport, incidents: PeriodReport['incidents']): string {
  const { say, duration } = wordingOf(report);
  const downMs = incidents.reduce((sum, one) => sum + one.withoutCommitsMs, 0);
  const effects = EFFECTS.flatMap((effect) => {
    const count = incidents.reduce((sum, one) => sum + one.transactions[effect], 0);
    return count === 0 ? [] : say('affected', { count: formatCount(count), effect: say(effect) });
  });
  const down = downMs > 0 ? [say('downFor', { time: duration(downMs) })] : [];
  const isPartial = incidents.some(({ isCountPartial }) => isCountPartial);
  const counts = isPartial && effects.length > 0 ? [say('atLeast', { counts: effects.join(say('comma')) })] : effects;
  return [...down, ...counts].join(say('comma')) || say(isPartial ? 'uncounted' : 'noCost');
}

const linkTo = ({ id, title }: { id: string; title: string }) => tag('a', title, { href: incidentPath(id) });

export const incidentList: List = (report, isWhole) => {
  const { say, time, duration, columns } = wordingOf(report);
  const { rows } = shortened(report, 'incidents', report.incidents, isWhole);
  const rest = report.incidents.slice(rows.length);
  const cells = rows.map((incident) => {
    const { from, to, title, channel, cause } = incident;
    const length = to === null ? say('stillOpen') : duration(Date.parse(to) - Date.parse(from));
    const name = lines(2, [linkTo(incident), channel !== null && !title.includes(channel) && ` · ${channel}`]);
    const cost = lines(2, costOf(report, [incident]));
    return [[time(from), tag('div.note', length)], [name, isWhole && tag('div.note', cause)], cost];
  });
  return [
    table(columns({ when: 22, incident: isWhole ? 56 : 43, cost: isWhole ? 22 : 35 }), cells) ||
      tag('p', say('noIncidents')),
    rest.length > 0 && tag('p.note', say('moreIncidents', { count: rest.length, cost: costOf(report, rest) })),
  ];
};

export const isNewWeakening = (one: PeriodReport['changes'][number]) => one.isWeakening && one.undoes === undefined;

/** Whether one of the first entries of "Worth a look" has the words of this change. Its row stays if it adds an incident. */
const isAnEntry = ({ dashboard }: PeriodReport, change: PeriodReport['changes'][number]): boolean =>
  change.incident === undefined &&
  (dashboard.worthALook?.items ?? [])
    .slice(0, MAX_ROWS.entries)
    .map(({ reports }) => reports[0]!)
    .some(
      ({ channel, at, message }) => channel === change.channel && at === change.at && message.includes(change.message),
    );

export const changeList: List = (report, isWhole) => {
  const { say, time, columns } = wordingOf(report);
  const changes = report.changes.filter((one) => isWhole || !isAnEntry(report, one));
  const count = report.changes.length - changes.length;
  const { rows, rest } = shortened(report, 'changes', [...changes, ...report.nodeChanges], isWhole);
  const cells = rows.map((one) => {
    const harm = one.incident !== undefined && lines(1, [say('ledTo'), linkTo(one.incident)]);
    if ('nodes' in one) {
      return [time(one.at), [isWhole ? tag('div', one.message) : lines(2, one.message), harm], ''];
    }
    const { at, channel, block, message, undoes, author, signers } = one;
    const who = { block, author: author ?? say('unknown'), signers: signers.join(', ') || say('unknown') };
    const undo = undoes !== undefined && tag('b', say('undoes', { block: `${undoes}` }));
    const change = [lines(2, [undo, isNewWeakening(one) ? tag('span.bad', message) : message]), harm];
    const when = [time(at), tag('div.note', `${say('block')} ${block}`)];
    return [when, [change, isWhole && tag('div.note', say('signed', who))], lines(2, channel)];
  });
  return [
    table(columns({ when: 22, change: 62, channel: 16 }), cells) || (count === 0 && tag('p', say('noChanges'))),
    count > 0 && tag('p', say('amongEntries', { count })),
    rest,
    report.omittedUpdates > 0 && tag('p.note', say('omitted', { count: report.omittedUpdates })),
  ];
};

export const unseenList: List = (report, isWhole) => {
  const { say, span, duration, columns } = wordingOf(report);
  const { nodesWithoutLogs: nodes, channelsWithoutBlocks: channels } = report;
  const cells = report.unseen.map(({ reason, ms, count, longest }) => {
    const rest = count > longest.length && say('andShorter', { count: count - longest.length });
    const when = isWhole || count === 1 ? [longest.map(span).join(say('comma')), rest] : say('periods', { count });
    return [duration(ms), say(reason), when];
  });
  const notes = [
    // The first part of the dashboard counts these nodes, and the appendix names them.
    isWhole && nodes.length > 0 && say('withoutLogs', { count: nodes.length, names: nodes.join(', ') }),
    channels.length > 0 && say('withoutBlocks', { names: channels.join(', ') }),
    (report.period.hasExpired || report.before.hasExpired) && say('expired'),
    report.hasFailedChecks && say('failedChecks'),
  ];
  return [
    table(columns({ length: 17, reason: 38, when: 45 }), cells),
    notes.map((note) => note && tag('p.lines1', note)),
  ];
};
