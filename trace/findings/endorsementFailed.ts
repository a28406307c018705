import { isDuplicate, isWithoutResponse } from '../assemble/outcome/failures.ts';
import type { GatewayFailure } from '../assemble/outcome/gatewayOutcome.ts';
import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import type { Edge, QuotedError } from '../trace.ts';
import { sentenceOf } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import { revocationOf } from './revocationWords.ts';
import type { FindingRule } from './rule.ts';
import { distinct, invalidCreatorOf, reasonGiven } from './wording.ts';

const TEXTS = defineTexts('endorsementFailed', {
  withStatus: [' with status {status}', '，状态 {status}'],
  noResponse: ['{peer} did not respond to the proposal{withStatus}{reason}', '{peer} 未响应提案{withStatus}{reason}'],
  rejected: ['{peer} rejected the proposal{withStatus}{reason}', '{peer} 拒绝了提案{withStatus}{reason}'],
  gatewayFailed: ['{peer} failed to collect the endorsements{reason}.', '{peer} 未能收集背书{reason}。'],
  queryFailed: ['{peer} failed to evaluate the query{reason}.', '{peer} 未能执行查询{reason}。'],
});

export const endorsementFailed: FindingRule = (half) => {
  const { edges, block } = half;
  const failed = edges.filter(
    ({ point, status, error }) =>
      point === 'endorse' && ((typeof status === 'number' && status >= 400) || (error !== undefined && status !== 200)),
  );
  if (failed.length === 0) {
    return gatewayFailed(half);
  }
  const told = failed.map(({ to, status, error }) => {
    const values = {
      peer: { node: to },
      withStatus: typeof status === 'number' ? TEXTS.withStatus({ status }) : '',
      reason: reasonGiven(error, to),
    };
    return isWithoutResponse(error) ? TEXTS.noResponse(values) : TEXTS.rejected(values);
  });
  return {
    // A rejected duplicate is only a warning, because the transaction is in a block, even if that block was not collected.
    severity: block === null && !failed.every(({ error }) => isDuplicate(error)) ? 'error' : 'warning',
    message: [sentenceOf(told), ...ownErrorOf(half, failed), ...invalidCreatorOf(half), ...revocationOf(half)],
    errors: [...failed.map(({ error }) => attributed(half, error)), half.gateway?.failure?.error],
    records: distinct(failed.flatMap(({ records }) => records)),
    identities: failed.map(({ to }) => to),
  };
};

const isOfSubmit = ({ call }: GatewayFailure): boolean => call === 'submit' || call === 'unsent';

const attributed = ({ returnedErrors }: TraceWithoutFindings, error: string | undefined): QuotedError | undefined =>
  returnedErrors?.has(error) === true ? { returned: error! } : error;

/** The gateway peer's error, if no endorser is known to have rejected the proposal. Some endorsers may have endorsed it. */
function gatewayFailed(half: TraceWithoutFindings): ReturnType<FindingRule> {
  const { gateway, differences } = half;
  const failure = gateway?.failure ?? null;
  if (failure === null || isOfSubmit(failure) || differences.length > 0) {
    return null;
  }
  return {
    severity: 'error',
    message: [failureText(failure)],
    errors: [failure.error],
    records: [failure.record],
    identities: [failure.peer],
  };
}

function failureText({ call, peer, error }: GatewayFailure): Text {
  const values = { peer: { node: peer }, reason: reasonGiven(error, peer) };
  return call === 'evaluate' ? TEXTS.queryFailed(values) : TEXTS.gatewayFailed(values);
}

/** The gateway peer's error, unless it only repeats or refers to the endorsers' errors. */
function ownErrorOf({ gateway }: TraceWithoutFindings, failed: readonly Edge[]): Text[] {
  const failure = gateway?.failure ?? null;
  if (failure === null || isOfSubmit(failure) || failure.error === undefined) {
    return [];
  }
  const said = failure.error;
  const isRepeated = said.includes('see attached details') || failed.some(({ error }) => error && said.includes(error));
  return isRepeated ? [] : [failureText(failure)];
}
