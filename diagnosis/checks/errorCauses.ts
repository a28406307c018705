import { defineTexts } from '#trace/texts/templates.ts';
import type { Cause } from '../causes/findCause.ts';
import { commonErrors, statedReason } from '../observations/ofCalls/harms.ts';
import { chaincodeOf, clearestOf } from '../observations/ofErrors/errorEpisodes.ts';
import { withoutRuledOut } from '../refutations/possibleCauses.ts';
import { type Candidate, checkOf, doubting } from './candidate.ts';

const TEXTS = defineTexts('incident.errorCause', {
  ambiguous: ['The error alone does not show which cause applies.', '仅凭该错误无法确定是哪一种原因。'],
  retry: [
    'Check whether the call still fails while all peers are reachable.',
    '请检查所有节点均可达时该调用是否仍然失败。',
  ],
  noService: ['The chaincode {chaincode} has no running service', '链码 {chaincode} 的服务未在运行'],
  untried: [
    'Until the chaincode is called, a peer tries to connect only once, so the service may have started since then. Call the chaincode to find out.',
    '节点在没有调用时只尝试连接一次，该服务此后可能已经启动。请调用该链码以确认。',
  ],
  untested: [
    'The blocks of the invalid transactions would show whether their endorsers satisfy the old policy.',
    '无效交易所在的区块可以说明其背书节点是否满足旧策略。',
  ],
});

/** The causes that the catalogue knows for an error, and that its words do not tell apart. */
const alternativesOf = (error: Cause | null): Candidate[] =>
  (error?.alternatives ?? []).map(({ cause, test, remedy }) => ({
    name: null,
    reasons: [cause],
    test,
    remedy,
    isUnranked: true,
  }));

/** Lists the possible causes of errors, and says why they do not prove the cause that they state. */
export const causesOfErrors = checkOf('errors', ({ fact: { errors }, kind, isAmbiguous }) => {
  const { cause } = clearestOf(errors);
  const doubt = (): Candidate =>
    kind === 'chaincode_unavailable'
      ? { name: TEXTS.noService({ chaincode: chaincodeOf(errors) ?? '' }), reasons: [], against: TEXTS.untried() }
      : kind === 'repeated_error'
        ? doubting(TEXTS.ambiguous())
        : { name: cause!.title, reasons: [], against: TEXTS.retry() };
  return [...(isAmbiguous ? [doubt()] : []), ...alternativesOf(cause)];
});

export const causesOfHarm = checkOf('harm', ({ fact: { harm, reason, lackEndorsements } }, signals) => {
  const cause = lackEndorsements ? null : (reason ?? statedReason(harm));
  return cause && alternativesOf(withoutRuledOut(signals, cause, commonErrors(harm), harm.place.chaincode));
});

/** A node that lacks blocks may have logged why. The observation explains that error, so the candidate only names it. */
export const causeOfLag = checkOf('outage', ({ fact: { state } }) =>
  state.name === 'behind' && state.cause?.isAmbiguous === false ? { name: state.cause.title, reasons: [] } : null,
);

export const untestedPolicy = checkOf('change', ({ isAmbiguous }) => (isAmbiguous ? doubting(TEXTS.untested()) : null));
