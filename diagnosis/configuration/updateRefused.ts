import { compareText } from '#base/compareText.ts';
import { dayOf } from '#base/timestamps.ts';
import { distinct, enumerate } from '#trace/findings/wording.ts';
import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { roleOf } from '#trace/topology/principals.ts';
import { detailsIn } from '../signals/readMessage.ts';
import type { ChannelEvidence, ChannelFinding } from './networkFinding.ts';

const TEXTS = defineTexts('updateRefused', {
  refused: [
    '{orderer} refused an update of {element} on channel {channel} on {day} at {time}, because signatures were missing.',
    '{orderer} 于 {day} {time} 拒绝了对通道 {channel} 中 {element} 的更新，因为缺少签名。',
  ],
  counted: [
    'The update satisfied {signed} of the {needed} required {policy} policies.',
    '它满足了所需 {needed} 个 {policy} 策略中的 {signed} 个。',
  ],
  signed: ['Signed by {organizations}.', '已签名：{organizations}。'],
  missing: ['Not signed by {principals}.', '未签名：{principals}。'],
  eligible: ['Signatures from {organizations} count towards the policy.', '{organizations} 的签名可计入。'],
  ofOrganization: [
    'This part of the configuration belongs to {organization}, and by default its administrator must sign.',
    '这一部分属于 {organization}，默认必须由其管理员签名。',
  ],
  signersUnknown: [
    'The log does not name the signers. `configtxlator proto_decode --type common.Envelope` shows them in the update’s file.',
    '日志中没有签名者。`configtxlator proto_decode --type common.Envelope` 可显示更新文件中的签名者。',
  ],
  remedy: [
    'Collect the missing signatures with `peer channel signconfigtx`, and submit the update again.',
    '请用 `peer channel signconfigtx` 收集缺少的签名，然后重新提交更新。',
  ],
});

const elementOf = (message: string) => detailsIn(message, 'refusedUpdate')[0]?.['element'];

export const isRefusedUpdate = ({ kind, message }: NodeEvent): boolean =>
  kind === 'request_refused' && elementOf(message) !== undefined;

export function refusedUpdates({ channel, history, nodes }: ChannelEvidence): ChannelFinding[] {
  const config = history.configs.at(-1);
  const refusals = nodes
    .flatMap(({ events }) => events.filter((event) => event.channel === channel && isRefusedUpdate(event)))
    .filter(({ to }) => config === undefined || Date.parse(to) > Date.parse(config.at))
    .toSorted((a, b) => compareText(a.to, b.to));
  const latest = new Map(refusals.map((event) => [elementOf(event.message) ?? '', event]));
  return [...latest].map(([element, { node, from, to, message }]) => ({
    code: 'update_refused',
    sentences: [
      TEXTS.refused({ orderer: { node }, element, channel, day: dayOf(to), time: { time: to } }),
      ...signersOf(element, message, config?.value),
      TEXTS.remedy(),
    ],
    key: [element, from],
    identities: [node],
    firstSeenAt: from,
    lastSeenAt: to,
  }));
}

function signersOf(element: string, message: string, config: ChannelConfig | undefined): (Text | null)[] {
  const missing = distinct(
    detailsIn(message, 'missingSigners').flatMap(({ principals = '' }) => principals.trim().split(', ')),
  );
  const notSigned = missing.length === 0 ? null : TEXTS.missing({ principals: enumerate(missing, 20) });
  const [, , group, organization] = element.split('/');
  const { signed, needed, policy } = detailsIn(message, 'subPolicies')[0] ?? {};
  if (signed === undefined || needed === undefined || policy === undefined) {
    const isOwn = organization !== undefined && config?.organizations.some(({ msp }) => msp === organization) === true;
    return [notSigned ?? (isOwn ? TEXTS.ofOrganization({ organization }) : TEXTS.signersUnknown())];
  }
  const counted = TEXTS.counted({ signed, needed, policy });
  // Organisations are eligible only for a group's policy. The sub-policies of the whole channel belong to its groups.
  const role = group === 'Application' ? 'application' : group === 'Orderer' ? 'orderer' : null;
  const eligible = (config?.organizations ?? []).filter((one) => one.role === role).map(({ msp }) => msp);
  if (notSigned !== null) {
    const others = eligible.filter((msp) => missing.every((principal) => roleOf(principal)?.msp !== msp));
    const isKnown = others.length > 0 && others.length === Number(signed);
    return [counted, isKnown ? TEXTS.signed({ organizations: enumerate(others, 20) }) : null, notSigned];
  }
  return [
    counted,
    eligible.length === 0 ? null : TEXTS.eligible({ organizations: enumerate(eligible, 20) }),
    signed === '0' ? null : TEXTS.signersUnknown(),
  ];
}
