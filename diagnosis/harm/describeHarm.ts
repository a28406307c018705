import { wholePercent } from '#trace/figures.ts';
import { mspIdOf, starterOf } from '#trace/organizationOf.ts';
import { wordsWithoutNumbers } from '#trace/record/nodeEvents.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { type Hypothesis, nodeList, seenIn } from '../checks/hypothesis.ts';
import { durationValue, endOf, MINUTE, timeValue } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Harm } from './harm.ts';
import { durationOf, usualDuration } from './normal.ts';
import { MIN_COMPARED } from './place.ts';
import { median, quantile, shareOf } from './statistics.ts';
import { HARM, STAGES, TITLES, WOULD_TELL } from './texts.ts';
import { SLOT_MS } from './traffic.ts';

function placeText({ step: stage, place: { nodes } }: Harm): TextValue {
  if (stage === null || stage === 'client') {
    return stage === null ? '' : HARM.atClient();
  }
  return nodes.length === 0
    ? HARM.inStage({ stage: STAGES[stage]() })
    : HARM.onNodes({ stage: STAGES[stage](), nodes: nodeList(nodes) });
}

/** How the calls differed from normal. */
function extentOf(harm: Harm): (Text | null)[] {
  const { effect, outcome, transactions, located, normal, share } = harm;
  const place = placeText(harm);
  if (effect !== 'slow' && effect !== 'waiting') {
    const usual = Math.round((100 * (normal.outcomes.get(outcome) ?? 0)) / normal.calls);
    const values = { share: wholePercent(share), place };
    return [
      // If the very first calls failed, the time before the harm is not a usable baseline.
      usual < values.share ? HARM.failed({ ...values, usual }) : HARM.failedWithoutNormal(values),
      effect === 'invalid' ? HARM.code({ code: outcome }) : null,
    ];
  }
  const { stage } = harm.place;
  const own = located.filter((one) => one.stage === harm.step);
  const isInStage = harm.step !== null && own.length >= located.length / 2;
  // Take all medians over the same calls. Otherwise one stage could seem longer than the whole call.
  const typical = isInStage && own.length > 0 ? own.map(({ transaction }) => transaction) : transactions;
  const usualMs = median(typical.map(({ summary }) => usualDuration(summary, normal) ?? 0));
  const usual = durationValue(usualMs);
  if (effect === 'waiting') {
    return [HARM.waiting({ time: timeValue(harm.from), usual })];
  }
  const whole = HARM.slow({
    time: durationValue(median(typical.map(({ summary }) => durationOf(summary)))),
    usual,
  });
  if (!isInStage) {
    return [whole];
  }
  const time = durationValue(median(own.map(({ ms }) => ms)));
  const before = stage === null || stage === 'deliver' ? undefined : normal.ms[stage];
  return [
    whole,
    before === undefined || before > usualMs
      ? HARM.spent({ time, place })
      : HARM.spentInstead({ time, place, usual: durationValue(before) }),
    harm.step === 'client' ? HARM.pause() : null,
  ];
}

/** The function is passed as a key value, which hides it from other organisations. */
function functionText({ place: { chaincode, nodes }, transactions, ...harm }: Harm): Text | null {
  if (chaincode === null) {
    return null;
  }
  if (harm.function !== null) {
    return HARM.function({ name: { key: harm.function }, chaincode });
  }
  if (shareOf(transactions, ({ summary }) => summary.function === null) <= 0.5) {
    return null;
  }
  if (harm.missingFunction !== null) {
    return HARM.missingFunction({ name: { key: harm.missingFunction }, chaincode });
  }
  return nodes.length === 0 ? HARM.unnamedFunction({ chaincode }) : null;
}

/** Detects work such as a nightly batch: functions without a baseline that take long everywhere and delay no other calls. */
const isNewWork = ({ effect, place, transactions, normal: { fastest } }: Harm): boolean =>
  effect === 'slow' &&
  place.stage === 'endorse' &&
  place.nodes.length === 0 &&
  fastest !== undefined &&
  fastest.size > 0 &&
  transactions.every(
    ({ summary: { state, function: name } }) =>
      state !== 'rejected' && (name === null ? state === 'in_progress' : !fastest.has(name)),
  ) &&
  transactions.some(({ summary }) => summary.function !== null);

export function describeHarm(harm: Harm): Text {
  const { organization, party, nodes } = harm.place;
  return paragraph(
    ...extentOf(harm),
    functionText(harm),
    isNewWork(harm) ? HARM.newWork() : null,
    harm.key && HARM.key({ key: { key: harm.key.key } }),
    organization !== null && nodes.length === 0 ? HARM.clients({ organization }) : null,
    organization !== null && party === 'other' ? HARM.other({ organization }) : null,
  );
}

/** The first reports of the error that most of the calls have. */
function commonErrors({ channel, transactions }: Harm): Parameters<typeof seenIn>[0][] {
  const reports = transactions.flatMap(({ errors: [error], summary, isSampled }) =>
    isSampled && error?.by != null
      ? ({
          ...error,
          node: error.by,
          source: 'log',
          kind: 'request_refused',
          channel,
          starter: starterOf(summary),
        } as const)
      : [],
  );
  const alike = Map.groupBy(reports, ({ message }) => wordsWithoutNumbers(message));
  return [...alike.values()].toSorted((a, b) => b.length - a.length)[0]?.slice(0, MIN_COMPARED) ?? [];
}

/** The error belongs to the caller. If the caller is unknown, it is hidden from all accounts that are limited to organisations. */
const errorText = ({ message, node, starter }: Parameters<typeof seenIn>[0]): Text =>
  HARM.error({ quote: { quote: message, ...(starter === mspIdOf(node) && { by: node }) } });

type Offer = Pick<Hypothesis, 'kind' | 'title' | 'cause' | 'remedy'> & Partial<Hypothesis>;

/** Builds a hypothesis for a harm. Its period, place, transactions and comparison with the baseline come from the harm. */
export function hypothesisFor(harm: Harm, offer: Offer): Hypothesis {
  const { channel, from, to, place, outcome, effect } = harm;
  const own = new Set(harm.transactions);
  const errors = commonErrors(harm);
  return {
    harm,
    area:
      place.party === 'ordering'
        ? 'ordering'
        : place.nodes.length === 0 && place.chaincode !== null
          ? 'chaincode'
          : 'peers',
    severity: effect === 'waiting' ? 'critical' : isNewWork(harm) ? 'warning' : 'error',
    channel,
    nodes: place.nodes,
    from,
    to,
    // The incident keeps its identity when its cause is found.
    subject: `${channel} ${outcome} ${harm.transactions[0]!.summary.txId.slice(0, 8)}`,
    fit: (transaction) => (own.has(transaction) ? 'by_node' : null),
    ...offer,
    cause: paragraph(offer.cause, effect === 'rejected' && errors[0] ? errorText(errors[0]) : null, describeHarm(harm)),
    evidence: [
      { at: from, node: null, text: HARM.first(), records: [] },
      ...[...errors, ...harm.untraced].map(seenIn),
      { at: harm.lastAt, node: null, text: HARM.last(), records: [] },
      ...(offer.evidence ?? []),
    ],
  };
}

export const unexplained = (harm: Harm): Hypothesis =>
  hypothesisFor(harm, {
    kind:
      harm.effect === 'slow'
        ? 'transactions_slow'
        : harm.effect === 'waiting'
          ? 'blocks_overdue'
          : 'transactions_failing',
    title: TITLES[harm.effect]({ place: placeText(harm) }),
    cause: HARM.unknown(),
    wouldTell: WOULD_TELL[harm.step ?? 'client'](),
    remedy: HARM.remedy({ time: timeValue(harm.from) }),
  });

/** The calls per second in each slot shortly before a time. */
export const ratesBefore = ({ evidence }: Timeline, channel: string, at: number): number[] =>
  evidence.traffic.rates({ channel, chaincode: null }, at - 3 * MINUTE, at - SLOT_MS);

/** Returns a sentence if clearly fewer calls were made than in nearly all of the preceding time. */
export function missingTraffic(timeline: Timeline, hypothesis: Hypothesis): Text | null {
  const { channel, from, severity } = hypothesis;
  const { traffic, isBehind } = timeline.evidence;
  if (channel === null || severity === 'warning' || (isBehind === true && hypothesis.to === null)) {
    return null;
  }
  const before = ratesBefore(timeline, channel, from);
  const scope = { channel, chaincode: null };
  // Leave out the latest slot, whose calls may still be on their way into the store.
  const recent = timeline.at - SLOT_MS;
  const until = Math.min(endOf(hypothesis), traffic.calls(scope, recent, timeline.at).at(-1)?.at ?? recent) - SLOT_MS;
  const hadPaused = traffic.calls(scope, from - SLOT_MS / 2, from).length === 0;
  const during = traffic.rates(scope, from + SLOT_MS, until);
  const rate = median(during);
  // Also compare with a longer period, because earlier faults may have lowered the rate for much of the last minutes.
  const longer = traffic.rates(scope, from - 10 * MINUTE, from - SLOT_MS);
  const low = Math.min(median(before), Math.max(quantile(before, 0.25), quantile(longer, 0.25)));
  const isFewer = during.length > 0 && before.length >= MIN_COMPARED && median(before) >= 1 && rate < 0.85 * low;
  const percent = 10 * Math.round(10 * (1 - rate / median(before)));
  return isFewer && !hadPaused ? (percent === 100 ? HARM.none() : HARM.fewer({ percent })) : null;
}
