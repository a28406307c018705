import { getOrMake } from '#base/getOrMake.ts';
import { memoised } from '#base/memoised.ts';
import { REMOVED } from '#base/redaction.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { keywordsIn, type Pointer, pointerTo, readErrorWords } from '#trace/settings/errorWords.ts';
import { type NodeState, stateAt } from '#trace/settings/nodeStates.ts';
import { paragraph } from '#trace/texts/templates.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { hasForeignText } from '../../causes/findCause.ts';
import type { Scene } from '../../harm/scene.ts';
import type { Signals } from '../../observations/signals.ts';
import { NOTICE_MS } from '../../signals/durations.ts';
import { loggedLines } from '../../signals/loggedLines.ts';
import { nodeStatesIn } from '../../signals/nodeSettings.ts';
import type { Report } from '../../signals/reports.ts';
import { nodeList } from '../../signals/seen.ts';
import { between, endOf, groupedBy, maxBy } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Answer } from '../clue.ts';
import { takesPart } from './reach.ts';
import { defaultText, originText, othersText, quoteOf, SETTING_TEXTS, suspicionOf } from './settingTexts.ts';
import { isFar, isRestrictive, possibleSettings, type Standing, standingOf, twinsOf } from './standing.ts';

/** The error of fewer of the harmed calls does not speak for them. */
const MIN_SHARE = 0.25;
/** The beginning of an incident shows its messages. */
const READ_MS = 10 * MINUTE_MS;

/** Only an error with such words says that a limit was in its way. */
const OVERRUN = /exceed|too (?:many|large|big)|larger than|reached|is full/i;

/** A message of a scene. `isOwn`: the harmed calls failed with it, or the incident rests on it. Otherwise, an end only logged it then. */
interface Message {
  readonly report: Report;
  readonly isOwn: boolean;
}

interface Finding extends Message {
  readonly standing: Standing;
  readonly pointer: Pointer;
  readonly score: number;
}

const isOfCall = ({ starter }: Report) => starter !== undefined;

/** One example of each message at each pair of ends. */
function messagesOf(signals: Signals, scene: Scene): Message[] {
  const until = Math.min(endOf(scene) + NOTICE_MS, scene.from + READ_MS);
  const calls = scene.transactions.filter(({ isSampled, at }) => isSampled && at <= until);
  const callOf = new Map(calls.flatMap((call) => call.errors.map(({ record }) => [record, call] as const)));
  const lines = between(loggedLines(signals), scene.from - NOTICE_MS, until).filter(
    ({ report: { channel } }) => channel === null || channel === (scene.channel ?? channel),
  );
  const early = lines.filter(({ at }) => at <= Math.min(endOf(scene), scene.from + MINUTE_MS));
  // The other end of a failing connection often logs the reason that it does not tell its caller.
  const called = early.flatMap(({ report }) =>
    scene.involved.has(report.node) && !isOfCall(report) ? [report.other] : [],
  );
  // While ordering stands still, it is open which orderer the calls are waiting for.
  const isAnyOrderer = scene.place.stage === 'order' && scene.place.nodes.length === 0;
  const orderers = isAnyOrderer
    ? signals.timeline.nodes.map(({ id }) => id).filter((id) => signals.timeline.isOrderer(id))
    : [];
  const ends = scene.involved.union(new Set([...called, ...orderers]));
  const isEarly = new Set(early);
  return groupedBy(lines, ({ template }) => template).flatMap((alike) => {
    const harmed = new Set(alike.flatMap(({ report }) => callOf.get(report.record) ?? []));
    const isOwn =
      harmed.size > 0
        ? harmed.size >= MIN_SHARE * calls.length
        : alike.some(({ report }) => scene.records?.has(report.record));
    const told = alike.filter((line) =>
      isOwn && harmed.size > 0
        ? callOf.has(line.report.record)
        : ends.has(line.report.node) && (isOwn || (isEarly.has(line) && !isOfCall(line.report))),
    );
    return (
      groupedBy(told, ({ report }) => `${report.node} ${report.other}`)
        .map(([first]) => ({ report: first!.report, isOwn }))
        // A chaincode or a caller can put any words into an error.
        .filter(({ report }) => !hasForeignText(report.message))
    );
  });
}

/** The settings of a node to which a message points. Incidents of one time share their messages. */
const pointersOf = memoised((state: NodeState) => {
  const known = new Map<string, (readonly [string, Pointer])[]>();
  return (message: string) =>
    getOrMake(known, message, () => {
      const words = readErrorWords(message);
      return [...possibleSettings(state)].flatMap(([key, { name, value }]) => {
        const pointer = value === REMOVED ? null : pointerTo(words, name, value);
        return pointer === null ? [] : [[key, pointer] as const];
      });
    });
});

function scoreOf(
  standing: Standing,
  { level, words, hasValue, keywords }: Pointer,
  { report, isOwn }: Message,
): number {
  const isOdd = isRestrictive(standing);
  // A timeout with an ordinary value only ends the wait for something else that is broken.
  const isOverrun = OVERRUN.test(report.message);
  const isLimit = isOverrun && hasValue && /^\d+$/.test(standing.setting.value);
  const isAlone = standing.others.length > 0 && !standing.isDefault;
  // An item of a list that the default or a twin also has is not what sets the node apart.
  const isOwnItem = (keyword: string) =>
    ![standing.usual, ...standing.others.map(({ value }) => value)].flatMap(keywordsIn).includes(keyword);
  if (level === 'named' ? isOdd || isLimit || isAlone : isAlone && keywords.some(isOwnItem)) {
    return isOwn ? (standing.isDefault ? 0.91 : 0.97) : 0.85;
  }
  if (level !== 'hinted' && standing.isAssumed && words >= 3 && isOverrun) {
    return isOwn ? 0.82 : 0.76;
  }
  if (level === 'worded' && isOdd) {
    return isOwn ? (isFar(standing) ? 0.89 : 0.84) : 0.7;
  }
  return level === 'hinted' && isOwn && isOdd && standing.others.length > 0 ? 0.8 : 0;
}

/** The setting of either end that fits a message best. */
function findingOf(timeline: Timeline, scene: Scene, message: Message): Finding[] {
  const { at, node, other, message: text } = message.report;
  const all = uniqueIds([other, node]).flatMap((end) => {
    const state = stateAt(nodeStatesIn(timeline).get(end), at);
    const pointers = state === undefined ? [] : pointersOf(state)(text);
    if (state === undefined || pointers.length === 0) {
      return [];
    }
    const twins = twinsOf(timeline, state, at);
    return pointers.flatMap(([key, pointer]): Finding | [] => {
      const isInPlay = takesPart(scene, state.role, key) !== false || (message.isOwn && pointer.level === 'named');
      const standing = standingOf(state, key, twins);
      const score = isInPlay ? scoreOf(standing, pointer, message) : 0;
      return score > 0 ? { report: message.report, isOwn: message.isOwn, standing, pointer, score } : [];
    });
  });
  // A node that passes an error on has the same limit as the node that refused.
  const rankOf = ({ pointer, standing }: Finding) => pointer.strength + Number(standing.state.node === other) / 100;
  return all.length === 0 ? [] : [maxBy(all, rankOf)];
}

function answerOf(timeline: Timeline, alike: readonly Finding[]): Answer {
  const best = maxBy(alike, ({ score }) => score);
  const { standing, report, score } = best;
  const isOfCalls = alike.some((one) => isOfCall(one.report));
  const { node, record } = standing.state;
  const [holders, writers] = [alike.map((one) => one.standing.state.node), alike.map((one) => one.report.node)];
  const values = {
    name: quoteOf(node, standing.setting.name),
    value: quoteOf(node, standing.setting.value),
    nodes: nodeList(uniqueIds(holders)),
    writers: nodeList(uniqueIds(writers)),
  };
  const others = standing.others.filter((one) => !holders.includes(one.node));
  const isUnstated = standing.isAssumed && !best.pointer.hasValue;
  const text = isUnstated
    ? SETTING_TEXTS.unstated(values)
    : paragraph(
        SETTING_TEXTS[isOfCalls ? 'ofError' : 'ofLine'](values),
        others.length > 0 ? SETTING_TEXTS.twins({ others: othersText(node, others) }) : defaultText(standing),
        originText(timeline, standing),
      );
  const suspicion = suspicionOf(
    alike.map((one) => one.standing),
    text,
  );
  return { type: 'setting', at: report.at, node, text, records: [record], score, suspicion };
}

const subjectOf = ({ standing: { key, setting, state } }: Finding) => `${key} ${setting.value} ${mspIdOf(state.node)}`;

/** To which settings of the two ends do the words and numbers of the errors point? */
export function namedSettings(signals: Signals, scene: Scene): Answer[] {
  const { timeline } = signals;
  const findings = messagesOf(signals, scene).flatMap((message) => findingOf(timeline, scene, message));
  return groupedBy(findings, subjectOf).map((alike) => answerOf(timeline, alike));
}
