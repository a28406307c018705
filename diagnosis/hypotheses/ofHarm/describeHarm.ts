import { wholePercent } from '#trace/figures.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { wordsWithoutNumbers } from '#trace/record/nodeEvents.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import type { Hypothesis } from '../hypothesis.ts';
import { nodeList, seenIn } from '../../signals/seen.ts';
import { reportOfCall } from '../../signals/loggedLines.ts';
import type { Report } from '../../signals/reports.ts';
import { durationValue, endOf, MINUTE, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Harm } from '../../harm/harm.ts';
import { durationOf, usualDuration } from '../../signals/normal.ts';
import { MIN_COMPARED } from '../../harm/place.ts';
import { median, quantile } from '../../basics/statistics.ts';
import { HARM, NEXT_STEPS, OBSERVED, STAGES, TITLES } from './texts.ts';
import { SLOT_MS } from '../../signals/traffic.ts';

function placeText({ step: stage, place: { nodes } }: Harm): TextValue {
  if (stage === null || stage === 'client') {
    return stage === null ? '' : HARM.atClient();
  }
  return nodes.length === 0
    ? HARM.inStage({ stage: STAGES[stage]() })
    : HARM.onNodes({ stage: STAGES[stage](), nodes: nodeList(nodes) });
}

const titleOf = (harm: Harm): Text => TITLES[harm.effect]({ place: placeText(harm) });

/** The function is passed as a key value, which hides it from other organisations. */
function functionText({ place: { chaincode }, effect, function: known, missingFunction }: Harm): TextValue {
  const key = known ?? missingFunction;
  const text = known === null ? HARM.likelyFunction : HARM.function;
  const whole = chaincode !== null && effect === 'rejected' ? HARM.chaincode({ chaincode }) : '';
  return chaincode === null || key === null ? whole : text({ name: { key }, chaincode });
}

/** Says in one sentence what the clients saw. */
export function describeHarm(harm: Harm): Text {
  const { effect, outcome, located, normal, key, step } = harm;
  if (effect === 'waiting') {
    return HARM.waiting({ time: timeValue(harm.from) });
  }
  const { organization, nodes } = harm.place;
  const clients = organization !== null && nodes.length === 0 ? HARM.clients({ organization }) : '';
  const [called, place] = [functionText(harm), placeText(harm)];
  if (effect !== 'slow') {
    const [error] = effect === 'rejected' ? commonErrors(harm) : [];
    const reason = effect === 'invalid' ? HARM.code({ code: outcome }) : error ? errorText(error) : '';
    return HARM.failed({ clients, called, place, reason, key: key ? HARM.key({ key: { key: key.key } }) : '' });
  }
  const own = located.filter(({ stage }) => stage === step);
  const isInStage = step !== null && own.length >= located.length / 2;
  // Take all medians over the same calls. Otherwise one stage could seem longer than the whole call.
  const typical = (isInStage ? own : located).map(({ transaction }) => transaction.summary);
  return HARM.slow({
    clients,
    called,
    time: durationValue(median(typical.map(durationOf))),
    usual: durationValue(median(typical.map((summary) => usualDuration(summary, normal) ?? 0))),
    spent: isInStage ? HARM.spent({ time: durationValue(median(own.map(({ ms }) => ms))), place }) : '',
  });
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

/** The figures and observations for which the cause has no room. */
function detailsOf(harm: Harm): Text[] {
  const { effect, outcome, normal, missingFunction, transactions } = harm;
  const share = wholePercent(harm.share);
  const usual = Math.round((100 * (normal.outcomes.get(outcome) ?? 0)) / normal.calls);
  return [
    // If the very first calls failed, the time before the harm is not a usable baseline.
    OBSERVED.share({ share, usual: usual < share ? OBSERVED.usual({ usual }) : '' }),
    missingFunction !== null && OBSERVED.missingFunction({ name: { key: missingFunction } }),
    isNewWork(harm) && OBSERVED.newWork(),
    effect === 'rejected' && transactions.some(({ summary }) => summary.state === 'valid') && OBSERVED.committed(),
  ].filter((text) => text !== false);
}

/** The first reports of the error that most of the calls have. */
function commonErrors({ transactions }: Harm): Report[] {
  const reports = transactions
    .filter(({ isSampled, errors }) => isSampled && errors[0]?.by != null)
    .map((call) => reportOfCall(call, call.errors[0]!));
  const alike = Map.groupBy(reports, ({ message }) => wordsWithoutNumbers(message));
  return [...alike.values()].toSorted((a, b) => b.length - a.length)[0]?.slice(0, MIN_COMPARED) ?? [];
}

/** The error belongs to the caller. If the caller is unknown, it is hidden from all accounts that are limited to organisations. */
const errorText = ({ message, node, starter }: Report): Text =>
  HARM.error({ quote: { quote: message, ...(starter === mspIdOf(node) && { by: node }) } });

export type Offer = Pick<Hypothesis, 'kind' | 'title' | 'cause' | 'remedy'> & Partial<Hypothesis>;

/** Builds a hypothesis for a harm. Its period, place, transactions and comparison with the baseline come from the harm. */
export function hypothesisFor(harm: Harm, offer: Offer): Hypothesis {
  const { channel, from, to, place, outcome, effect } = harm;
  const own = new Set(harm.transactions);
  const isOfChaincode = place.nodes.length === 0 && place.chaincode !== null;
  return {
    harm,
    area: place.party === 'ordering' ? 'ordering' : isOfChaincode ? 'chaincode' : 'peers',
    severity: effect === 'waiting' ? 'critical' : isNewWork(harm) ? 'warning' : 'error',
    channel,
    nodes: place.nodes,
    from,
    to,
    // The incident keeps its identity when its cause is found.
    subject: `${channel} ${outcome} ${harm.transactions[0]!.summary.txId.slice(0, 8)}`,
    observed: { title: titleOf(harm), nodes: place.nodes },
    fit: (transaction) => (own.has(transaction) ? 'by_node' : null),
    ...offer,
    cause: paragraph(offer.cause, describeHarm(harm)),
    evidence: [
      { at: from, node: null, text: OBSERVED.first(), records: [] },
      ...[...commonErrors(harm), ...harm.untraced].map(seenIn),
      ...[OBSERVED.last(), ...detailsOf(harm)].map((text) => ({ at: harm.lastAt, node: null, text, records: [] })),
      ...(offer.evidence ?? []),
    ],
  };
}

/** Gives a fault the first harm that it explains. If no node is at fault, the function of the harmed calls says where to look. */
export function withHarm(fault: Hypothesis, harm: Harm): Hypothesis {
  const isPlace =
    fault.harm === undefined && fault.nodes.length === 0 && (harm.function ?? harm.missingFunction) !== null;
  return { harm, ...fault, ...(isPlace && { cause: paragraph(fault.cause, describeHarm(harm)) }) };
}

export function unexplained(harm: Harm): Hypothesis {
  const { effect, step, from, place } = harm;
  return hypothesisFor(harm, {
    kind: effect === 'slow' ? 'transactions_slow' : effect === 'waiting' ? 'blocks_overdue' : 'transactions_failing',
    title: titleOf(harm),
    cause: HARM.unknown(),
    remedy: paragraph(
      place.party === 'other' ? NEXT_STEPS.other({ organization: place.organization! }) : null,
      NEXT_STEPS[step ?? 'client'](),
      NEXT_STEPS.since({ time: timeValue(from) }),
    ),
  });
}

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
