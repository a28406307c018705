import { excerptOf } from '#base/excerpt.ts';
import { dayOf } from '#base/timestamps.ts';
import { holdsDespiteLag, isBlindSpot, isInconclusive } from '../incidents/blindness.ts';
import type { Incident } from '../basics/incident.ts';
import { causeIdOf } from '../basics/subject.ts';
import { STOPPING_MS } from '../signals/durations.ts';
import { nodeList } from '../signals/seen.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { failedVerification, judgeAreas, type JudgedArea } from './areas.ts';
import type { VerdictEvidence } from './evidence.ts';
import { type ExplainedError, explainedErrors } from './explainedErrors.ts';
import { isStopped } from './isStopped.ts';
import { HEADLINES as TEXTS } from './texts.ts';
import { unrecognizedErrors } from './unrecognizedErrors.ts';
import type { Moment, Verdict } from './verdict.ts';

/** A network counts as idle after this much silence. Idle Fabric nodes log nothing at level info. */
const IDLE_MS = 60_000;
/** After this long, logs that no longer arrive are as likely as an idle network. */
const SILENT_MS = 60 * 60_000;
/** A collector's read position may lag this far behind the records that it has stored. */
const READ_LAG_MS = 60_000;
/** The maximum number of errors outside incidents that the verdict explains. */
const MAX_EXPLAINED = 2;
const MAX_NOTICES = 3;
const MAX_QUOTE = 300;

type Conclusion = Pick<Verdict, 'state' | 'headline' | 'detail'>;
type Facts = Omit<Verdict, keyof Conclusion | 'areas'> & { readonly areas: readonly JudgedArea[] };

/** The verdict about now, or about the end of the records. Pure. */
export function judgeNetwork(evidence: VerdictEvidence): Verdict {
  const { report, nodes, ledgers, hasTransactions, configurationFindings, lag } = evidence;
  const times = nodes.flatMap(({ lastSeenAt }) => lastSeenAt ?? []);
  const read = {
    nodes: nodes.filter(({ observed }) => observed).length,
    hasBlocks: ledgers.length > 0,
    hasTransactions,
    lastRecordAt: times.toSorted().at(-1) ?? null,
  };
  const about = momentOf(evidence, read);
  const at = about === 'nothing_read' ? null : (report.at ?? read.lastRecordAt);
  const current = report.incidents.filter((one) => one.to === null && holdsDespiteLag(one, lag, report.isLive));
  const open = current.filter((one) => !isInconclusive(one));
  const { notices = [] } = evidence;
  // A known error that is a notice raises no doubt, because it is known to harm nothing by itself.
  const unrecognized = unrecognizedErrors(nodes, at, report.incidents).filter(
    ({ cause }) => cause === null || !notices.some((one) => causeIdOf(one) === cause.id),
  );
  const facts: Facts = {
    about,
    at,
    areas: judgeAreas({ ...evidence, report: { ...report, at } }, current, unrecognized),
    open,
    ended: report.incidents.filter(({ to }) => to !== null),
    unrecognized,
    configurationFindings,
    lag,
    read,
  };
  const inconclusive = current.find(isInconclusive);
  const stale = blindness(evidence, facts, current.find(isBlindSpot)) ?? staleness(evidence, facts);
  const conclusion =
    about === 'nothing_read' && lag === null
      ? withoutRecords(evidence)
      : conclude(facts, stale, explainedErrors(evidence, at, isWorking(facts)), inconclusive);
  const defect = report.failedChecks && TEXTS.failedChecks({ checks: [...report.failedChecks.keys()].join(', ') });
  // An incident takes the headline, and may take the area of the ledgers.
  const altered = open.length === 0 ? null : failedVerification(evidence);
  const notes = [...(altered?.hint ? [altered.hint] : []), ...noticeTexts(notices), ...ambiguousZones(evidence)];
  const doubt = stale?.detail ?? (defect && TEXTS.incomplete());
  return {
    ...(defect && conclusion.state === 'ok' ? unknown(TEXTS.incomplete(), null) : conclusion),
    ...((defect || notes.length > 0) && { detail: paragraph(defect ?? null, conclusion.detail, ...notes) }),
    ...facts,
    areas: facts.areas.map(({ area, state, summary, hint, incidents }) =>
      // If the records are out of date, show a healthy area as unknown, because it may have failed since.
      state === 'ok' && doubt !== undefined
        ? { area, state: 'unknown', summary, hint: doubt, incidents }
        : { area, state, summary, hint, incidents },
    ),
  };
}

function noticeTexts(notices: readonly Incident[]): Text[] {
  const open = notices.filter(({ to }) => to === null);
  return open
    .slice(0, MAX_NOTICES + 1)
    .map(({ id, title }, n) => (n < MAX_NOTICES ? TEXTS.notice({ title, id }) : TEXTS.moreNotices()));
}

const ambiguousZones = ({ nodes }: VerdictEvidence): Text[] =>
  [...Map.groupBy(nodes, ({ ambiguousZone }) => ambiguousZone)].flatMap(([zone, own]) =>
    zone === undefined ? [] : TEXTS.ambiguousZone({ nodes: nodeList(own.map(({ id }) => id)), zone }),
  );

function momentOf({ report, readUntil }: VerdictEvidence, read: Verdict['read']): Moment {
  if (read.nodes === 0 && !read.hasBlocks && !read.hasTransactions && report.incidents.length === 0) {
    return 'nothing_read';
  }
  if (report.isLive) {
    return 'now';
  }
  const isImportedSince = Date.parse(read.lastRecordAt ?? '') > Date.parse(readUntil ?? '') + READ_LAG_MS;
  return readUntil === null || isImportedSince ? 'end_of_logs' : 'collector_stopped';
}

/** Milliseconds since the latest record of a node; 0 unless the verdict is about now. */
function silenceOf({ about, at, read: { lastRecordAt } }: Facts): number {
  return about !== 'now' || at === null || lastRecordAt === null ? 0 : Date.parse(at) - Date.parse(lastRecordAt);
}

/** Whole minutes, so that the verdict does not change with every second. */
const inMinutes = (ms: number) => ({ durationUs: Math.floor(ms / 60_000) * 60e6 });

/** Describes a running collector that gets no log at all. It must not be reported as stopped or as behind. */
function blindness({ isCollecting, nodes }: VerdictEvidence, { about }: Facts, spot?: Incident): Conclusion | null {
  const isTotal = about !== 'now' || nodes.every(({ id, observed }) => !observed || spot?.nodes.includes(id));
  return spot !== undefined && isCollecting === true && isTotal ? leftOpenBy(spot) : null;
}

/** Why the records unexpectedly fail to show the current state; null if they show it. */
function staleness(
  { nodes, readUntil, isProbing, probed = [], lag }: VerdictEvidence,
  facts: Facts,
): Conclusion | null {
  if (lag !== null) {
    return unknown(TEXTS.behind(), lag.reading === null ? TEXTS.behindSummarising() : TEXTS.behindReading());
  }
  if (facts.about === 'collector_stopped' && readUntil !== null) {
    return unknown(TEXTS.stopped(), TEXTS.stoppedDetail({ day: dayOf(readUntil), time: { time: readUntil } }));
  }
  // Only a stop that a collector has followed becomes an incident, and only after a moment.
  const observed = nodes.filter((node) => node.observed);
  if (facts.about === 'now' && observed.length > 0 && observed.every(endsWithStop)) {
    return unknown(TEXTS.allStopped(), TEXTS.allStoppedDetail());
  }
  const silence = silenceOf(facts);
  return silence > SILENT_MS && !isProbing && probed.length === 0
    ? unknown(TEXTS.silent({ duration: inMinutes(silence) }), TEXTS.silentDetail())
    : null;
}

/** A node that logs long after its stop is running, even if its log lacks the start. */
const endsWithStop = (node: NodeSummary): boolean =>
  isStopped(node) &&
  node.events.some(
    ({ kind, to }) => kind === 'stopped' && Date.parse(node.lastSeenAt ?? to) - Date.parse(to) < STOPPING_MS,
  );

const unknown = (headline: Text, detail: Text | null): Conclusion => ({ state: 'unknown', headline, detail });
const leftOpenBy = ({ title, cause, remedy }: Incident): Conclusion => unknown(title, paragraph(cause, remedy));

const withoutRecords = ({ isAllLeftOut = false, isCollecting = false }: VerdictEvidence): Conclusion =>
  isAllLeftOut
    ? unknown(TEXTS.allLeftOut(), TEXTS.allLeftOutDetail())
    : unknown(TEXTS.nothingRead(), isCollecting ? TEXTS.nothingReadYet() : TEXTS.nothingReadDetail());

const isWorking = ({ areas }: Facts): boolean =>
  areas.some(
    ({ area, state, isFromBlocks }) => state === 'ok' && !isFromBlocks && ['ordering', 'peers'].includes(area),
  );

/** Returns null if there are no sentences. */
const detailOf = (...sentences: readonly (Text | null)[]): Text | null =>
  sentences.every((one) => one === null) ? null : paragraph(...sentences);

const mention = ({ node, to, cause: { title, cause, remedy } }: ExplainedError): Text[] => [
  TEXTS.reported({ node: { node }, time: { time: to }, title }),
  cause,
  remedy,
];

const mentions = (errors: readonly ExplainedError[], limit = MAX_EXPLAINED): Text[] =>
  errors.slice(0, limit + 1).flatMap((error, n) => (n < limit ? mention(error) : TEXTS.moreErrors()));

function leadWith({ node, to, message, cause }: ExplainedError, errors: readonly ExplainedError[]): Conclusion {
  const others = errors.filter((other) => other.cause.id !== cause.id);
  const quote = TEXTS.wrote({ time: { time: to }, message: { quote: excerptOf(message, MAX_QUOTE), by: node } });
  const detail = paragraph(quote, cause.cause, cause.remedy, ...mentions(others, MAX_EXPLAINED - 1));
  return unknown(TEXTS.reports({ node: { node }, title: cause.title }), detail);
}

function conclude(
  facts: Facts,
  stale: Conclusion | null,
  errors: readonly ExplainedError[],
  inconclusive: Incident | undefined,
): Conclusion {
  const { about, open, areas, unrecognized, configurationFindings, lag, read } = facts;
  const failed = open[0]?.title ?? areas.find(({ state }) => state === 'incident')?.summary;
  const unread = about === 'collector_stopped' || lag !== null ? stale : null;
  if (failed !== undefined) {
    return { state: 'incident', headline: failed, detail: unread?.detail ?? null };
  }
  if (unread !== null) {
    return lag === null ? unknown(unread.headline, paragraph(unread.detail, TEXTS.noneOpenThen())) : unread;
  }
  // An outage that is known in advance matters more than any doubt about the present.
  const expiry = areas.find(({ isImminent }) => isImminent);
  if (expiry !== undefined) {
    return unknown(TEXTS.doubt({ summary: expiry.summary }), detailOf(expiry.hint, ...mentions(errors)));
  }
  const error = unrecognized.find(({ isCurrent }) => isCurrent);
  if (error?.cause != null) {
    return leadWith({ ...error, cause: error.cause }, errors);
  }
  if (error !== undefined) {
    const { node, to, message, isLast } = error;
    return unknown(
      (isLast ? TEXTS.lastLine : TEXTS.unrecognized)({ node: { node } }),
      TEXTS.unrecognizedDetail({ time: { time: to }, message: { quote: message, by: node } }),
    );
  }
  if (stale !== null) {
    return stale;
  }
  if (inconclusive !== undefined) {
    return leftOpenBy(inconclusive);
  }
  const doubt = areas.find(({ isSuspect }) => isSuspect);
  if (doubt !== undefined) {
    return unknown(TEXTS.doubt({ summary: doubt.summary }), detailOf(doubt.hint, ...mentions(errors)));
  }
  if (configurationFindings.some(({ severity }) => severity === 'error' || severity === 'critical')) {
    return unknown(TEXTS.misconfigured(), detailOf(...mentions(errors)));
  }
  if (!isWorking(facts)) {
    const detail = areas.some(({ isFromBlocks }) => isFromBlocks) ? TEXTS.onlyBlocks() : TEXTS.tooLittleDetail();
    return errors[0] === undefined ? unknown(TEXTS.tooLittle(), detail) : leadWith(errors[0], errors);
  }
  const silence = silenceOf(facts);
  // Without any log, only probes can have shown that the network works.
  const notes = [
    read.nodes === 0 ? TEXTS.onlyProbes() : null,
    configurationFindings.some(({ severity }) => severity === 'warning') ? TEXTS.hasWarnings() : null,
    read.hasTransactions ? null : TEXTS.noTransactions(),
    silence > IDLE_MS ? TEXTS.idle({ duration: inMinutes(silence) }) : null,
  ];
  const headline = read.nodes === 0 ? TEXTS.respond() : about === 'now' ? TEXTS.inOrder() : TEXTS.inOrderAtEnd();
  return { state: 'ok', headline, detail: detailOf(...mentions(errors), ...notes) };
}
