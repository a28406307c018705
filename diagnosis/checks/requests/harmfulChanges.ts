import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { MIN_COMPARED } from '../../harm/place.ts';
import { causeOf } from '../../causes/findCause.ts';
import { CALL_MS, CHANGE_TEXTS, effectsOn, follows, proofOf, remedyFor } from '../../clues/changeEffects.ts';
import { type Change, changesOf, isNamedIn } from '../../signals/changes.ts';
import { hasFailed, type ReadTransaction } from '../../signals/readTransaction.ts';
import { between, laterEnd, MINUTE, runsOf } from '../../signals/time.ts';
import type { Check, Signals } from '../../hypotheses/check.ts';
import { explained, seenIn } from '../../signals/seen.ts';
import type { Hypothesis } from '../../hypotheses/hypothesis.ts';
import { reportOfCall } from '../../signals/loggedLines.ts';

const TEXTS = defineTexts('incident.harmfulChange', {
  oldPolicy: [
    'Transactions that were endorsed for the old policy do not satisfy the new one (ENDORSEMENT_POLICY_FAILURE).',
    '按旧策略背书的交易不满足新策略（ENDORSEMENT_POLICY_FAILURE）。',
  ],
  keyPolicy: [
    'Transactions that write keys whose own policy was changed are invalid (ENDORSEMENT_POLICY_FAILURE).',
    '写入键级策略已变更的键的交易无效（ENDORSEMENT_POLICY_FAILURE）。',
  ],
  untested: [
    'The blocks of the invalid transactions would show whether their endorsers satisfy the old policy.',
    '无效交易所在的区块可以说明其背书节点是否满足旧策略。',
  ],
  batching: [
    'The load does not fill blocks quickly, so transactions wait for this timeout.',
    '当前负载无法很快填满区块，因此交易要等待此超时。',
  ],
  undone: ['The harm began with this change, and ended when it was undone.', '损害随此变更开始，并在其撤销后结束。'],
  resubmit: [
    'Submit the invalid transactions again as new ones. If failures continue, update the clients that choose their endorsers themselves.',
    '请将无效的交易作为新交易重新提交。如果仍然失败，请更新自行选择背书节点的客户端。',
  ],
});

/** Failures that begin later than this after the change, or that pause for this long, have a different cause. */
const REACH_MS = 5 * MINUTE;

interface Blame {
  readonly change: Change;
  readonly proof: NonNullable<ReturnType<typeof proofOf>> | 'batching' | 'undone';
  readonly calls: readonly ReadTransaction[];
  readonly to: number | null;
}

/** Finds the changes that are proved to have harmed calls. A change that is only suspected remains a clue. */
export const harmfulChange: Check = (signals) => {
  const { timeline, harms } = signals;
  const byCalls = changesOf(timeline).flatMap((change) =>
    change.node !== undefined && change.words.length === 0 ? [] : blameByCalls(signals, change),
  );
  const byCourse = harms.flatMap((harm): Blame | [] => {
    const [effect, ...rivals] = effectsOn(timeline, { ...harm, involved: new Set() }).filter(
      ({ change, isAtPlace, isBatching, endedWithNext }) =>
        isBatching || (isAtPlace && endedWithNext && !harm.isBrief && change.isUndone && change.node === undefined),
    );
    const { transactions: calls, to } = harm;
    const isProved = effect !== undefined && rivals.length === 0 && calls.length >= MIN_COMPARED;
    return isProved ? { change: effect.change, proof: effect.isBatching ? 'batching' : 'undone', calls, to } : [];
  });
  // An error that proves a kind of incident has its own check, which says more.
  const all = [...byCalls, ...byCourse].filter(
    ({ calls }) => !calls[calls.length >> 1]!.errors.some(({ message }) => causeOf(message)?.incident),
  );
  const byEvent = Map.groupBy(all, ({ change: { channel, block, group } }) => group ?? `${channel} ${block}`);
  return Array.from(byEvent.values(), (blames) => incidentOf(signals, blames));
};

function blameByCalls({ timeline, transactions }: Signals, change: Change): Blame | [] {
  const { at, next, failed, isUndoing } = change;
  const isShown = (one: ReadTransaction) => proofOf(timeline, change, one) !== null;
  const until = (next?.at ?? Infinity) + CALL_MS;
  const first = between(transactions, at - MINUTE, Math.min(until, failed ? Infinity : at + REACH_MS)).find(isShown);
  // An error that occurred before the change as well has another cause.
  if (first === undefined || first.endedAt < at - CALL_MS) {
    return [];
  }
  const proof = proofOf(timeline, change, first)!;
  const later = between(transactions, first.at - 1, until + MINUTE).filter(isShown);
  const calls = runsOf(later, (a, b) => b.at - a.at > REACH_MS)[0]!;
  const last = calls.at(-1)!;
  const { channel, chaincode } = last.summary;
  const like = { after: last.at, channel, ...(chaincode !== null && { chaincode }) };
  const valid = timeline.evidence.firstSuccess({ ...like, isCommitted: true });
  // Logs name only invalid transactions, so the first valid one may be in a block that was not read.
  const success = Math.min(valid ?? Infinity, timeline.evidence.firstSuccess({ ...like, isUnknown: true }) ?? Infinity);
  // While the change is in force, other calls succeed between the failures, so these must also have paused.
  const hasPaused = next !== undefined || timeline.at - last.at > Math.min(MINUTE, 2 * (last.at - first.at));
  const to = valid !== null && hasPaused ? Math.max(success, last.endedAt) : null;
  // A name in an error proves nothing if the new value worked for a while, or if the calls succeeded at another node.
  const isWeak = isUndoing || calls.filter(hasFailed).length < 2 || !follows(timeline, at, first.at, first);
  return proof === 'named' && isWeak ? [] : { change, proof, calls, to };
}

function incidentOf({ timeline, transactions }: Signals, blames: readonly Blame[]): Hypothesis {
  const { change, proof, calls } = blames[0]!;
  const { at, name, text, channel = null, chaincode, organization, node = null, element } = change;
  const own = new Set(blames.flatMap((one) => one.calls));
  const { summary, errors, at: firstAt } = calls[0]!;
  const error = errors.find(({ message, by }) => by !== null && isNamedIn(change, message));
  const report = error && reportOfCall(calls[0]!, error);
  const isOfPolicy = proof === 'oldPolicy' || proof === 'keyPolicy' || proof === 'untested';
  // A policy that no peer can satisfy invalidates the few calls in flight, and all later calls fail before they are ordered.
  const refused = between(transactions, at, Math.min(at + MINUTE, change.next?.at ?? Infinity)).filter(
    (one) => hasFailed(one) && one.summary.block === null && one.summary.channel === channel,
  );
  const isMinor = proof === 'oldPolicy' && refused.length > calls.length;
  const said = proof === 'named' || proof === 'untested' ? report && explained(null, report) : TEXTS[proof]();
  const otherText = blames.find((one) => one.change.text !== text)?.change.text;
  const isOfOrdering = element.startsWith('/Channel/Orderer') || timeline.isOrderer(node ?? '');
  return {
    kind: isOfPolicy ? 'policy_changed' : 'misconfiguration',
    area: isOfPolicy || chaincode !== undefined ? 'chaincode' : isOfOrdering ? 'ordering' : 'peers',
    severity: 'error',
    channel,
    nodes: change.nodes ?? [],
    element: { chaincode: chaincode ?? null, ...(organization !== undefined && { organization }) },
    subject: isOfPolicy ? summary.chaincode! : element,
    from: firstAt - at > REACH_MS ? firstAt : at,
    to: blames.map(({ to }) => to).reduce(laterEnd),
    title: CHANGE_TEXTS[calls.some(hasFailed) && proof !== 'batching' ? 'failing' : 'slow']({ name }),
    observed: 'title',
    cause: paragraph(text, otherText ?? null, (!isMinor && said) || null),
    remedy: isOfPolicy && !isMinor ? TEXTS.resubmit() : remedyFor(change),
    evidence: [{ at, node, text, records: [] }, ...(report ? [seenIn(report)] : [])],
    ...(proof === 'untested' && { wouldTell: TEXTS.untested() }),
    fit: (transaction) => (own.has(transaction) ? 'by_cause' : null),
  };
}
