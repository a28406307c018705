import { isRefusedCall, wasTurnedAway } from '../assemble/outcome/failures.ts';
import type { GatewayFailure } from '../assemble/outcome/gatewayOutcome.ts';
import { parseMicros } from '../assemble/clocks/time.ts';
import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import type { Edge } from '../trace.ts';
import { sentenceOf } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import { revocationOf } from './revocationWords.ts';
import type { FindingRule } from './rule.ts';
import { distinct, listOf, reasonGiven } from './wording.ts';

const TEXTS = defineTexts('rejectedByOrderer', {
  badRequest: ['bad request', '请求无效'],
  forbidden: ['forbidden', '没有权限'],
  notFound: ['not found', '未找到'],
  tooLarge: ['too large', '过大'],
  internalError: ['internal error', '内部错误'],
  notImplemented: ['not implemented', '未实现'],
  unavailable: ['service unavailable', '服务不可用'],
  orderedNevertheless: ['It was ordered nevertheless.', '尽管如此，该交易仍被排序。'],
  committedLater: [
    'It was ordered nevertheless, and committed in block {block} {delay} later.',
    '尽管如此，该交易仍被排序，并于 {delay} 后在区块 {block} 中提交。',
  ],
  doNotRepeat: ['Do not send it again as a new transaction.', '请勿将其作为新交易再次发送。'],
  noResponse: ['{orderers} did not respond.', '{orderers} 未响应。'],
  tooFew: [
    '{accepted} of the orderers accepted it, and {quorum} are needed.',
    '{accepted} 个排序节点接受了该交易，而需要 {quorum} 个。',
  ],
  gaveUp: ['{peer} returned an error to the client{reason}.', '{peer} 向客户端返回了错误{reason}。'],
  notReceived: ['{orderer} did not receive it{reason}', '{orderer} 未收到该交易{reason}'],
  turnedAway: ['{orderer} refused the call{reason}', '{orderer} 拒绝了该调用{reason}'],
  rejected: [
    '{orderer} rejected it with status {status}{name}{reason}',
    '{orderer} 拒绝了该交易，状态 {status}{name}{reason}',
  ],
  statusName: [' ({name})', '（{name}）'],
  sentAgain: ['It was sent there more than once.', '它曾多次发送到那里。'],
  alsoSent: ['It was also sent to {orderers}.', '它也已发送给 {orderers}。'],
});

/** Names of `common.Status` in hyperledger/fabric-protos. */
const STATUS: Readonly<Record<number, Text>> = {
  400: TEXTS.badRequest(),
  403: TEXTS.forbidden(),
  404: TEXTS.notFound(),
  413: TEXTS.tooLarge(),
  500: TEXTS.internalError(),
  501: TEXTS.notImplemented(),
  503: TEXTS.unavailable(),
};

export const rejectedByOrderer: FindingRule = (half) => {
  const { edges, block, state, gateway } = half;
  const sent = edges.filter(({ point }) => point === 'broadcast');
  const rejected = sent.filter(isRefusedCall);
  const failure = gateway?.failure?.call === 'submit' ? gateway.failure : null;
  const isInBlock = block !== null || half.duplicates.length > 0;
  const isTaken = isInBlock || gateway?.isAccepted === true || sent.some(isAccepted);
  if (failure === null && (rejected.length === 0 || isTaken || openFailovers(half).length > 0)) {
    return null;
  }
  const isOpen = isInBlock || (state !== 'rejected' && sent.length > rejected.length);
  return {
    severity: isOpen ? 'warning' : 'error',
    message: [
      ...(rejected.length === 0 ? [] : [sentenceOf(rejected.map(rejection))]),
      ...revocationOf(half),
      ...(failure === null ? [] : gaveUp(failure, sent)),
      ...(failure === null && isOpen ? [alsoSent(sent, rejected)] : []),
      ...(failure !== null && isInBlock ? orderedAfter(failure, half) : []),
    ],
    ...(!isInBlock && {
      errors: [...rejected.map(({ error }) => error), failure?.error],
    }),
    records: distinct([...rejected.flatMap(({ records }) => records), ...(failure === null ? [] : [failure.record])]),
    identities: sent.filter((edge) => isRefusedCall(edge) || isUnanswered(edge)).map(({ to }) => to),
  };
};

/**
 * The failed attempts of a Submit call whose end was not collected. A gateway tries the next orderer after each, so they do not show that
 * the transaction failed.
 */
export function openFailovers({ edges, state, block, gateway, isAbsenceProved }: TraceWithoutFindings): Edge[] {
  const isCallOpen = gateway?.isSubmitted === true && gateway.failure === null && !gateway.isAccepted;
  if (!isCallOpen || state !== 'unknown' || block !== null || isAbsenceProved) {
    return [];
  }
  const sent = edges.filter(({ point }) => point === 'broadcast');
  return sent.some(isAccepted) ? [] : sent.filter(isRefusedCall);
}

const isAccepted = ({ status }: Edge): boolean => typeof status === 'number' && status < 400;
const isUnanswered = (edge: Edge): boolean => edge.status === null && edge.error !== undefined && !isRefusedCall(edge);

/**
 * Adds what the rejections do not say: which orderers did not respond, how many accepted the transaction, and the error that the client
 * received.
 */
function gaveUp({ peer, error, quorum }: GatewayFailure, sent: readonly Edge[]): Text[] {
  const silent = distinct(sent.filter(isUnanswered).map(({ to }) => to));
  const accepted = distinct(sent.filter(isAccepted).map(({ to }) => to));
  const isRepeated = sent.some((edge) => isRefusedCall(edge) && edge.error && error?.includes(edge.error));
  return [
    ...(silent.length === 0 ? [] : [TEXTS.noResponse({ orderers: listOf(silent) })]),
    ...(quorum === undefined || accepted.length >= quorum ? [] : [TEXTS.tooFew({ accepted: accepted.length, quorum })]),
    ...(isRepeated ? [] : [TEXTS.gaveUp({ peer: { node: peer }, reason: reasonGiven(error, peer) })]),
  ];
}

function orderedAfter({ peer, at }: GatewayFailure, { commits, block }: TraceWithoutFindings): Text[] {
  const commit = commits.find((one) => one.peer === peer);
  const committed = commit?.rawAt ?? commit?.at ?? null;
  const delay = committed === null ? 0 : parseMicros(committed) - at;
  return [
    block !== null && delay > 0
      ? TEXTS.committedLater({ block: block.number, delay: { durationUs: delay } })
      : TEXTS.orderedNevertheless(),
    TEXTS.doNotRepeat(),
  ];
}

export function rejection({ from, to, status, error }: Edge): Text {
  const values = { orderer: { node: to }, reason: reasonGiven(error, typeof status === 'number' ? to : from) };
  if (typeof status !== 'number') {
    return (wasTurnedAway(error) ? TEXTS.turnedAway : TEXTS.notReceived)(values);
  }
  const name = STATUS[status];
  return TEXTS.rejected({
    ...values,
    status,
    name: name === undefined ? '' : TEXTS.statusName({ name }),
  });
}

/** The other orderers that may have the transaction, whether it was sent to them earlier or later. */
function alsoSent(sent: readonly Edge[], rejected: readonly Edge[]): Text {
  const others = distinct(sent.map(({ to }) => to)).filter((id) => rejected.every(({ to }) => to !== id));
  return others.length === 0 ? TEXTS.sentAgain() : TEXTS.alsoSent({ orderers: listOf(others) });
}
