import { isDeepStrictEqual } from 'node:util';
import { templateRules } from '#trace/texts/templateRules.ts';
import { defineTexts, paragraph, sentencesOf } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Incident } from '../basics/incident.ts';
import type { Responsibility } from '../basics/responsibility.ts';
import { nodeList } from '../signals/seen.ts';
import { type Fault, isOfLinks } from './fault.ts';
import { isOwnNode, readsLogs, readsOrderers } from './parties.ts';

const TEXTS = defineTexts('incident.advice', {
  callMember: [
    'Call {organizations}, and send them this incident’s report.',
    '请联系 {organizations}，并将本故障的报告发送给对方。',
  ],
  callOrdering: [
    'Call the operator of the ordering service, and send them this incident’s report.',
    '请联系排序服务的运维方，并将本故障的报告发送给对方。',
  ],
  passOn: ['The advice for them is: {remedy}', '给对方的建议：{remedy}'],
  checkOwn: [
    'Read the logs of your own nodes and applications for this period.',
    '请阅读己方节点和应用在这段时间的日志。',
  ],
  checkPath: [
    'Check the firewall, proxy and DNS through which the peers of {organizations} call the other nodes. If they work, call the operators of those nodes.',
    '请检查 {organizations} 的节点调用其他节点时经过的防火墙、代理和 DNS。如果它们正常，请联系那些节点的运维方。',
  ],
  testFirst: [
    'Test whether {peers} can reach the orderers. If so, call the operator of the ordering service, and send them this incident’s report.',
    '请测试 {peers} 能否连接排序节点。如果可以，请联系排序服务的运维方，并将本故障的报告发送给对方。',
  ],
});

/** Whom the reader has to call. Null if the reader operates the nodes at fault, or if FTL does not know who its reader is. */
function callOf({ timeline, assumed: { nodes } }: Fault, { side, organizations }: Responsibility): Text | null {
  if (side === 'other_member') {
    return TEXTS.callMember({ organizations: { list: organizations } });
  }
  const orderers = nodes.filter((id) => timeline.isOrderer(id));
  const isOperated = orderers.length === 0 ? readsOrderers(timeline) : orderers.some((id) => isOwnNode(timeline, id));
  return side === 'ordering_service' && readsLogs(timeline) && !isOperated ? TEXTS.callOrdering() : null;
}

/** The step on the reader's own network, if the side is not the one that the remedy of the observation has in mind. */
function ownStepOf(
  { timeline, assumed: { kind, channel }, place }: Fault,
  { side, organizations }: Responsibility,
): Text | null {
  if (side === 'own_connection') {
    return isOfLinks(kind) || kind === 'blind_spot'
      ? null
      : TEXTS.checkPath({ organizations: { list: organizations } });
  }
  const peers = timeline.nodes.filter(({ id, channels }) => timeline.hasLog(id) && channels.has(channel ?? ''));
  const mayBeOfPath = side === 'unknown' && place.party === 'ordering' && peers.length > 0 && !readsOrderers(timeline);
  return mayBeOfPath ? TEXTS.testFirst({ peers: nodeList(peers.map(({ id }) => id)) }) : null;
}

/** Steps on other people's nodes are only passed on, and only if they rest on a cause. */
const handedOver = (call: Text, remedy: Text, certainty: Incident['certainty']): Text =>
  certainty === 'unknown' ? call : paragraph(call, TEXTS.passOn({ remedy }));

/** The remedy as the reader can follow it. */
export function adviceOf(
  fault: Fault,
  responsibility: Responsibility,
  { remedy, certainty }: Pick<Incident, 'remedy' | 'certainty'>,
): Text {
  const call = callOf(fault, responsibility);
  return call === null ? (ownStepOf(fault, responsibility) ?? remedy) : handedOver(call, remedy, certainty);
}

const withoutCall = templateRules(
  { callMember: TEXTS.callMember, passOn: TEXTS.passOn },
  { callMember: () => paragraph(), passOn: ({ remedy }) => remedy },
);

/** The steps of an advice, without the call to another member. */
function stepsIn(advice: Text): Text[] {
  const rest = (withoutCall(advice) as Text | undefined) ?? advice;
  return sentencesOf(rest)?.flatMap(stepsIn) ?? [rest];
}

/** An incident's remedy for an account that sees another side than FTL's operator does. */
export function adviceOnSide({ remedy, certainty, responsibility }: Incident, seen: Responsibility): Text {
  if (isDeepStrictEqual(responsibility, seen) || ![responsibility?.side, seen.side].includes('other_member')) {
    return remedy;
  }
  const steps = stepsIn(remedy);
  if (seen.side !== 'other_member') {
    return steps.length === 0 ? TEXTS.checkOwn() : paragraph(...steps);
  }
  return handedOver(TEXTS.callMember({ organizations: { list: seen.organizations } }), paragraph(...steps), certainty);
}
