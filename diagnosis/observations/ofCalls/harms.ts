import { wholePercent } from '#trace/figures.ts';
import { wordsWithoutNumbers } from '#base/wordsWithoutNumbers.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { IncidentKind } from '../../basics/kinds.ts';
import { commonValues, shareOf } from '../../basics/statistics.ts';
import { type Cause, causeOf, isSpecific, rankOf } from '../../causes/findCause.ts';
import { delaysBeforeBlock, failureOfCall } from '../../harm/failureModes.ts';
import type { Harm } from '../../harm/harm.ts';
import { MIN_COMPARED } from '../../harm/place.ts';
import { surgeOf } from '../../harm/surge.ts';
import { isEndorsedEnough } from '../../signals/endorsements.ts';
import { reportOfCall } from '../../signals/loggedLines.ts';
import { type ReadTransaction, recordsOfCalls } from '../../signals/readTransaction.ts';
import { seenAt, seenIn } from '../../signals/seen.ts';
import { isWithin } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { type Observation, statedError } from '../observation.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Report } from '../../signals/reports.ts';

const TEXTS = defineTexts('incident.harm.observed', {
  first: ['The first affected call began', '第一个受影响的调用开始'],
  last: ['The latest affected call ended', '最近一个受影响的调用结束'],
  share: [
    'About {share} % of the chaincode’s recorded calls on all peers were affected{usual}',
    '该链码在所有节点上已记录的调用中约有 {share}% 受到影响{usual}',
  ],
  usual: [', compared with the usual {usual} %', '，正常为 {usual}%'],
  missingFunction: [
    'The function {name} appeared in blocks far less often than usual',
    '函数 {name} 在区块中远少于平时',
  ],
  newWork: ['The function has no baseline, so it may always take this long', '该函数没有基线，可能一向需要这么长时间'],
  committed: ['Transactions were committed although their clients got an error', '客户端收到了错误，但交易仍已提交'],
});

/** The observation that k of n calls failed, or took longer than normal. */
export function observedHarm(timeline: Timeline, harm: Harm): Observation<'harm'> {
  const { channel, from, to, place, outcome, effect, transactions } = harm;
  const own = new Set(transactions);
  const stated = statedReason(harm);
  // Skip transactions without a creator, whose logs may also omit endorsers.
  const known =
    outcome === 'ENDORSEMENT_POLICY_FAILURE' ? transactions.filter((one) => one.summary.creator !== null) : [];
  const lackEndorsements = shareOf(known, (one) => isEndorsedEnough(timeline.evidence.network, one) === false) === 1;
  // Leave an ambiguous reason to the clues, which may tell its causes apart.
  const reason = stated?.isAmbiguous && !lackEndorsements ? null : stated;
  const surge = surgeOf(timeline, harm);
  const isStorm = reason !== null && outcome.endsWith('READ_CONFLICT');
  const isOfChaincode = reason?.id === 'chaincode_error' || (place.nodes.length === 0 && place.chaincode !== null);
  return {
    type: 'harm',
    fact: { harm, reason, lackEndorsements, surge },
    // Gateways that reached no orderer, while others did, show a fault of their link.
    ...(harm.step === 'submit' && { element: { part: 'link' } }),
    ...(surge !== null && { element: { part: 'load' } }),
    harm,
    kind: reason === null ? (KINDS[effect] ?? 'transactions_failing') : isStorm ? 'conflict_storm' : 'repeated_error',
    area: place.party === 'ordering' ? 'ordering' : isOfChaincode ? 'chaincode' : 'peers',
    severity: effect === 'waiting' ? 'critical' : isStorm || isNewWork(harm) ? 'warning' : 'error',
    channel,
    nodes: place.nodes,
    from,
    to,
    subject: `${channel} ${outcome} ${transactions[0]!.summary.txId.slice(0, 8)}`,
    ...(reason && { error: statedError(reason) }),
    fit: (transaction) => (own.has(transaction) ? 'by_node' : becameStaleIn(harm, transaction) ? 'by_time' : null),
    ...(effect === 'invalid' && { records: recordsOfCalls(transactions) }),
    evidence: [
      seenAt(from, null, TEXTS.first()),
      ...[...commonErrors(harm), ...harm.untraced].map(seenIn),
      ...[TEXTS.last(), ...figuresOf(harm)].map((text) => seenAt(harm.lastAt, null, text)),
    ],
  };
}

/** Whether a transaction conflicted after a slow endorsement, during a harm that consists of slow endorsements. */
const becameStaleIn = (harm: Harm, call: ReadTransaction): boolean =>
  harm.effect === 'slow' &&
  harm.place.stage === 'endorse' &&
  failureOfCall(call) === 'conflict' &&
  call.summary.channel === harm.channel &&
  call.summary.chaincode === (harm.place.chaincode ?? call.summary.chaincode) &&
  isWithin(call.at, harm) &&
  delaysBeforeBlock(call).includes('slow_endorse');

const KINDS: Partial<Record<Harm['effect'], IncidentKind>> = { slow: 'transactions_slow', waiting: 'blocks_overdue' };

/** What the validation code or the errors of nearly all calls state. An error that maps to a kind of incident has its own observer. */
export function statedReason({ effect, outcome, isBrief, key, transactions }: Harm): Cause | null {
  // Skip read conflicts without a common key, because any delay causes conflicts on frequently changing keys.
  if (isBrief || !['invalid', 'rejected'].includes(effect) || (outcome === 'MVCC_READ_CONFLICT' && key === null)) {
    return null;
  }
  const reasons = effect === 'invalid' ? [causeOf(outcome)] : transactions.map(reasonOf);
  const [id] = commonValues(reasons, (one) => (one === null ? [] : [one.id]));
  const reason = reasons.find((one) => one !== null && one.id === id);
  return reason?.incident === null ? reason : null;
}

function reasonOf({ errors }: ReadTransaction): Cause | null {
  const [best] = errors.flatMap(({ message }) => causeOf(message) ?? []).toSorted((a, b) => rankOf(b) - rankOf(a));
  return best !== undefined && (isSpecific(best) || best.id === 'chaincode_error') ? best : null;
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

/** The figures that compare the harm with the baseline. */
function figuresOf(harm: Harm): Text[] {
  const { effect, outcome, normal, missingFunction, transactions } = harm;
  const share = wholePercent(harm.share);
  const usual = Math.round((100 * (normal.outcomes.get(outcome) ?? 0)) / normal.calls);
  return [
    // If the very first calls failed, the time before the harm is not a usable baseline.
    TEXTS.share({ share, usual: usual < share ? TEXTS.usual({ usual }) : '' }),
    missingFunction !== null && TEXTS.missingFunction({ name: { key: missingFunction } }),
    isNewWork(harm) && TEXTS.newWork(),
    effect === 'rejected' && transactions.some(({ summary }) => summary.state === 'valid') && TEXTS.committed(),
  ].filter((text) => text !== false);
}

/** The first reports of the error that most of the calls have. */
export function commonErrors({ transactions }: Harm): Report[] {
  const reports = transactions
    .filter(({ isSampled, errors }) => isSampled && errors[0]?.by != null)
    .map((call) => reportOfCall(call, call.errors[0]!));
  const alike = Map.groupBy(reports, ({ message }) => wordsWithoutNumbers(message));
  return [...alike.values()].toSorted((a, b) => b.length - a.length)[0]?.slice(0, MIN_COMPARED) ?? [];
}
