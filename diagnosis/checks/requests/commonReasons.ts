import { defineTexts } from '#trace/texts/templates.ts';
import { type Cause, causeOf, isSpecific, rankOf } from '../../causes/findCause.ts';
import { hypothesisFor } from '../../hypotheses/ofHarm/describeHarm.ts';
import { commonValues, shareOf } from '../../basics/statistics.ts';
import type { ReadTransaction } from '../../signals/readTransaction.ts';
import type { Check } from '../../hypotheses/check.ts';
import { isEndorsedEnough } from '../../signals/endorsements.ts';

const TEXTS = defineTexts('incident.commonReason', {
  tooFew: [
    'The clients submitted these transactions without all the endorsements that the endorsement policy requires.',
    '客户端提交这些交易时，未集齐背书策略所要求的背书节点。',
  ],
});

/** Finds calls that fail more often than usual, and whose validation code or error gives the reason. */
export const commonReason: Check = ({ timeline, harms }) =>
  harms.flatMap((harm) => {
    const { effect, outcome, isBrief, key, transactions } = harm;
    // Skip read conflicts without a common key, because any delay causes conflicts on frequently changing keys.
    if (isBrief || !['invalid', 'rejected'].includes(effect) || (outcome === 'MVCC_READ_CONFLICT' && key === null)) {
      return [];
    }
    const reasons = effect === 'invalid' ? [causeOf(outcome)] : transactions.map(reasonOf);
    const [id] = commonValues(reasons, (one) => (one === null ? [] : [one.id]));
    const reason = reasons.find((one) => one !== null && one.id === id);
    // A cause that maps to an incident kind is handled by its own check.
    if (reason?.incident !== null) {
      return [];
    }
    const { title, cause, remedy } = reason;
    // Check whether too few endorsers is the reason. Skip transactions without a creator, whose logs may also omit endorsers.
    const known =
      outcome === 'ENDORSEMENT_POLICY_FAILURE' ? transactions.filter(({ summary }) => summary.creator !== null) : [];
    const areTooFew = shareOf(known, (one) => isEndorsedEnough(timeline.evidence.network, one) === false) === 1;
    // Leave an ambiguous reason to the clues, which may tell its causes apart.
    if (reason.isAmbiguous && !areTooFew) {
      return [];
    }
    return hypothesisFor(harm, {
      kind: 'repeated_error',
      ...(outcome.endsWith('READ_CONFLICT') && { kind: 'conflict_storm', severity: 'warning' }),
      ...(id === 'chaincode_error' && { area: 'chaincode' }),
      title,
      cause: areTooFew ? TEXTS.tooFew() : cause,
      remedy,
    });
  });

function reasonOf({ errors }: ReadTransaction): Cause | null {
  const [best] = errors.flatMap(({ message }) => causeOf(message) ?? []).toSorted((a, b) => rankOf(b) - rankOf(a));
  return best !== undefined && (isSpecific(best) || best.id === 'chaincode_error') ? best : null;
}
