import { isText, valuesIn } from '#trace/texts/mapValues.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { absorb, type Hypothesis } from '../hypothesis.ts';
import { NEVER_HAD_LEADER, type NoLeaderHypothesis } from './leaderlessPeriods.ts';
import { CONSENTER_CUT, didLeaderKeepQuorum, orderedNothing } from '../../reach/stalls.ts';
import { gapAround } from '../../signals/terms.ts';
import { unansweredSubmissions } from '../../outages/submissions.ts';
import { NOTICE_MS, SETTLING_MS, STALL_MS } from '../../signals/durations.ts';
import {
  between,
  durationValue,
  endOf,
  lastUntil,
  laterEnd,
  type Period,
  runsBy,
  timeValue,
} from '../../signals/time.ts';
import { stressing } from '../briefCause.ts';
import { relapsed } from '../ofNodes/commonFaults.ts';

const TEXTS = defineTexts('incident.consequence', {
  noLeader: [
    'The channel {channel} has no leader, so nothing can be ordered.',
    '通道 {channel} 没有领导者，因此无法排序。',
  ],
  stillFailing: [
    'Submissions fail on {channel} after it lost its leader',
    '通道 {channel} 失去领导者后，交易提交持续失败',
  ],
  unanswered: [
    'The channel had a leader again by {time}, but orderers still left submissions unanswered.',
    '到 {time} 已重新有领导者，但排序节点仍未响应部分交易提交。',
  ],
  hadNoLeader: ['The channel {channel} had no leader for {time}.', '通道 {channel} 曾有 {time} 没有领导者。'],
});

export const isLeaderless = (one: Hypothesis): one is NoLeaderHypothesis => 'isLed' in one;

const hadNoLeader = (channel: string, ms: number): Text => TEXTS.hadNoLeader({ channel, time: durationValue(ms) });

/**
 * How long a channel did not work, according to the text of an incident's cause. Stored incidents keep the duration only there. Null if the
 * text has none.
 */
export function standstillMs(cause: Text): number | null {
  const ids = [hadNoLeader, orderedNothing].map((write) => write('', 0).id);
  const times = valuesIn(cause)
    .filter(isText)
    // `adoptTemplate` appends a suffix to the ID of an earlier wording.
    .filter(({ id }) => ids.some((known) => id.startsWith(known)))
    .flatMap(({ values: { time } }) => (typeof time === 'object' && 'durationUs' in time ? time.durationUs : []));
  return times.length === 0 ? null : Math.ceil(times.reduce((sum, us) => sum + us) / 1000);
}

/** The sentence that says how long the channel did not work. Null if the time was too short to mention. */
function pastStandstill(timeline: Timeline, cause: Hypothesis, period: NoLeaderHypothesis): Text | null {
  const { channel, waitingSince } = period;
  const tell = (text: typeof orderedNothing, gap: Period) => {
    const time = Math.min(endOf(gap), timeline.at) - gap.from;
    return time >= STALL_MS ? text(channel, time) : null;
  };
  if (cause.subject === CONSENTER_CUT && didLeaderKeepQuorum(timeline, channel, period.from)) {
    return null;
  }
  // Do not use the gap between terms for a misbehaving leader, or one whose followers wait: its term lasts until the view change.
  if (cause.accusation !== undefined) {
    return tell(hadNoLeader, period);
  }
  if (waitingSince === undefined) {
    return tell(hadNoLeader, gapAround(timeline, channel, period));
  }
  const lastBlock = lastUntil(timeline.blocks(channel), period.from)?.at ?? -Infinity;
  return tell(orderedNothing, { from: Math.max(lastBlock, Math.min(cause.from, waitingSince)), to: period.to });
}

/** Adds the time without a leader to the incident that caused it. The incident lasts until the channel works again. */
export function withLeaderlessTime(cause: Hypothesis, period: NoLeaderHypothesis, timeline: Timeline): Hypothesis {
  const merged = { ...absorb(cause, period), from: Math.min(cause.from, period.from) };
  if (period.isLed || (cause.kind === 'orderer_removed' && period.ifHarmless === 'drop')) {
    return merged;
  }
  const { channel, to, hasNeverHadOne, waitingSince } = period;
  const isLasting = to === null && (period.ifHarmless !== 'drop' || hasNeverHadOne);
  const sentence = hasNeverHadOne
    ? NEVER_HAD_LEADER
    : isLasting
      ? TEXTS.noLeader({ channel })
      : pastStandstill(timeline, cause, period);
  return {
    ...merged,
    channel: cause.channel ?? (cause.area === 'certificates' ? channel : null),
    ...(cause.kind === 'no_leader' && cause.channel !== channel && { channel: null }),
    to: laterEnd(cause.to, to),
    ...(waitingSince !== undefined &&
      cause.kind !== 'quorum_lost' && { waitingSince: Math.min(waitingSince, cause.waitingSince ?? Infinity) }),
    ...(sentence !== null &&
      cause.severity !== 'critical' && { cause: stressing(cause.cause, sentence), severity: 'critical' }),
  };
}

/** An election does not end a fault of unknown origin while submissions still fail. Another loss of the leader soon after is a relapse. */
export function withFailingSubmissions(timeline: Timeline, hypotheses: readonly Hypothesis[]): Hypothesis[] {
  const periods = hypotheses.filter(({ kind }) => kind === 'no_leader').toSorted((a, b) => a.from - b.from);
  const failingUntil = (period: Hypothesis): number =>
    between(unansweredSubmissions(timeline), endOf(period), Infinity)
      .filter(({ channel }) => channel === period.channel)
      .reduce((until, { at }) => (at - until <= SETTLING_MS ? at : until), endOf(period));
  const isApart = (a: Hypothesis, b: Hypothesis) => b.from - failingUntil(a) > NOTICE_MS;
  const joined = runsBy(periods, ['channel', 'nodes'], isApart).map((run): Hypothesis => {
    const [first, all] = [run[0]!, run.reduce(relapsed)];
    const [until, keptFailing] = [failingUntil(all), failingUntil(first) > endOf(first)];
    const isFailing = until > endOf(all) && timeline.at - until <= SETTLING_MS;
    const cause = keptFailing && paragraph(all.cause, TEXTS.unanswered({ time: timeValue(endOf(first)) }));
    return Object.assign({}, all, cause && { cause, ifHarmless: null }, {
      ...((keptFailing || run.length > 1) && { openUntil: isFailing || all.to === null ? null : until }),
      title: isFailing ? TEXTS.stillFailing({ channel: all.channel! }) : all.title,
    });
  });
  return [...hypotheses.filter(({ kind }) => kind !== 'no_leader'), ...joined];
}
