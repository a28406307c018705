import type { ReportedCall } from '../record/clientCall.ts';
import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';

const TEXTS = defineTexts('callUnanswered', {
  reported: [
    'The application reports no response from its gateway at {address}. No collected log shows the call.',
    '应用程序报告其网关 {address} 没有响应。已收集的日志中没有这次调用。',
  ],
});

/** The last call, if it is a proposal without a response. A submit without a response may still have been ordered. */
export function unansweredCall(calls: readonly ReportedCall[]): ReportedCall | null {
  const last = calls.at(-1);
  const isProposal = last?.operation === 'evaluate' || last?.operation === 'endorse';
  const hasGivenUp = last?.status === 'UNAVAILABLE' || last?.status === 'DEADLINE_EXCEEDED';
  return isProposal && hasGivenUp && last.responded === false ? last : null;
}

export const callUnanswered: FindingRule = ({ state, reported = [] }) => {
  const call = state === 'reported' ? unansweredCall(reported) : null;
  if (call === null) {
    return null;
  }
  const message = [TEXTS.reported({ address: { quote: call.address } })];
  return { severity: 'warning', message, records: [call.record] };
};
