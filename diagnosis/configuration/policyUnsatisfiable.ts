import { type DefinedPolicy, requirementOf } from '#trace/policies/requirement.ts';
import type { ChannelConfig, PolicyRule } from '#trace/record/recordedNetwork.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { principalsOf, roleOf, thresholdOf } from '#trace/topology/principals.ts';
import { type ChannelEvidence, type ChannelFinding, hasLeft, membersOf, newestDefinitions } from './networkFinding.ts';

const TEXTS = defineTexts('policyUnsatisfiable', {
  unsatisfiable: [
    'No set of endorsements can satisfy {expression}, the endorsement policy of chaincode {chaincode} on channel {channel}.',
    '任何背书组合都无法满足通道 {channel} 上链码 {chaincode} 的背书策略 {expression}。',
  ],
  ofCollection: [
    'No set of endorsements can satisfy {expression}, the endorsement policy of collection {collection} of chaincode {chaincode} on channel {channel}.',
    '任何背书组合都无法满足通道 {channel} 上链码 {chaincode} 的私有数据集合 {collection} 的背书策略 {expression}。',
  ],
  ofChannel: [
    'Nobody can satisfy {expression}, the policy {path} of channel {channel}.',
    '没有人能满足通道 {channel} 的策略 {path}，即 {expression}。',
  ],
  channelRemedy: [
    'Change the policy, or correct the organisation’s MSP in the channel’s configuration.',
    '请更改该策略，或更正通道配置中该组织的 MSP。',
  ],
  notMember: ['{msp} is not the MSP ID of an organisation of the channel.', '{msp} 不是该通道中任何组织的 MSP ID。'],
  noNodeOus: [
    'The MSP {msp} does not enable NodeOUs, so none of its identities has the role {role}.',
    'MSP {msp} 未启用 NodeOUs，因此它的任何身份都不具有 {role} 角色。',
  ],
  noSubPolicy: ['{msp} has no policy named Endorsement.', '{msp} 没有名为 Endorsement 的策略。'],
  tooFewParts: ['The policy requires more signatures than it lists signers.', '它要求的签名数多于所列出的数量。'],
  collectionRemedy: [
    'Commit a definition that gives the collection a different policy, or correct the channel’s configuration.',
    '请提交为该集合指定其他策略的链码定义，或更正通道配置。',
  ],
  remedy: [
    'Commit a definition with a different policy (--signature-policy), or correct the channel’s configuration.',
    '请提交使用其他策略的链码定义（--signature-policy），或更正通道配置。',
  ],
});

const MAX_REASONS = 3;

/** The endorsement policies of the newest definitions and their collections. */
function* definedPolicies(history: ChannelEvidence['history']) {
  for (const { at, value } of newestDefinitions(history)) {
    yield { at, chaincode: value.name, collection: null, given: value };
    for (const { name, members, policies } of value.collections ?? []) {
      // A collection cannot be deleted, so it remains when all its members have left the channel.
      const isAbandoned = members.length > 0 && members.every((msp) => hasLeft(history, msp));
      if (policies?.endorsement && !isAbandoned) {
        yield { at, chaincode: value.name, collection: name, given: policies.endorsement };
      }
    }
  }
}

/** A chaincode's finding already names the reason, so the channel's own policies are reported only if there is none. */
export function unsatisfiablePolicies(config: ChannelConfig, evidence: ChannelEvidence): ChannelFinding[] {
  const ofChaincodes = chaincodePolicies(config, evidence);
  return ofChaincodes.length > 0 ? ofChaincodes : channelPolicies(config, evidence);
}

/** The subject of each finding is the path of the policy. */
function channelPolicies(config: ChannelConfig, evidence: ChannelEvidence): ChannelFinding[] {
  const obstacle = (principal: string) => obstacleTo(principal, config, evidence);
  return (config.application_policies ?? []).flatMap(({ path, expression, rule }) => {
    const isUnused = config.legacy_lifecycle === true && path.endsWith('Endorsement');
    // A policy that would fail with every signer, such as an empty list, refuses everybody on purpose.
    if (rule === undefined || isUnused || !canSatisfy(rule, () => true) || canSatisfy(rule, (one) => !obstacle(one))) {
      return [];
    }
    const principals = principalsOf(rule);
    // All roles of an unknown organisation have the same reason.
    const reasons = new Map(principals.flatMap((one) => obstacle(one) ?? []).map((one) => [JSON.stringify(one), one]));
    return {
      code: 'policy_unsatisfiable',
      sentences: [
        TEXTS.ofChannel({ expression, path, channel: evidence.channel }),
        ...reasons.values().take(MAX_REASONS),
        TEXTS.channelRemedy(),
      ],
      subject: path,
      key: [expression],
      organizations: principals.flatMap((one) => roleOf(one)?.msp ?? []),
    };
  });
}

function chaincodePolicies(config: ChannelConfig, evidence: ChannelEvidence): ChannelFinding[] {
  const { channel, history } = evidence;
  return [...definedPolicies(history)].flatMap(({ at, chaincode, collection, given }) => {
    const policy = policyOf(given, config);
    const obstacle = (principal: string) => obstacleTo(principal, config, evidence);
    if (policy === null || canSatisfy(policy.rule, (principal) => obstacle(principal) === null)) {
      return [];
    }
    const { rule, expression, lacking } = policy;
    const reasons = [
      ...lacking.map((msp) => TEXTS.noSubPolicy({ msp })),
      ...principalsOf(rule).flatMap((principal) => obstacle(principal) ?? []),
    ].slice(0, MAX_REASONS);
    return {
      code: 'policy_unsatisfiable',
      sentences: [
        collection === null
          ? TEXTS.unsatisfiable({ expression, chaincode, channel })
          : TEXTS.ofCollection({ expression, collection, chaincode, channel }),
        ...(reasons.length === 0 ? [TEXTS.tooFewParts()] : reasons),
        collection === null ? TEXTS.remedy() : TEXTS.collectionRemedy(),
      ],
      subject: collection === null ? chaincode : `${chaincode}/${collection}`,
      chaincode,
      key: [expression],
      organizations: [...lacking, ...principalsOf(rule).flatMap((one) => roleOf(one)?.msp ?? [])],
      firstSeenAt: at,
    };
  });
}

/** An endorsement policy, with the organisations that lack its sub-policy. Null if the records do not contain it. */
function policyOf(given: DefinedPolicy, config: ChannelConfig) {
  const { endorsement } = config;
  if (given.rule !== undefined || given.reference !== '/Channel/Application/Endorsement' || endorsement === undefined) {
    const { rule, expression } = requirementOf(given, config);
    return rule && { rule, expression, lacking: [] };
  }
  if (endorsement.rule !== undefined) {
    return { rule: endorsement.rule, expression: endorsement.expression, lacking: [] };
  }
  if (endorsement.implicit === undefined || endorsement['sub_policy'] !== 'Endorsement') {
    return null;
  }
  const members = membersOf(config);
  const n = thresholdOf(endorsement.implicit, members.length);
  const rules = members.flatMap((one) => one.endorsement ?? []);
  const lacking = members.filter((one) => one.endorsement === undefined).map(({ msp }) => msp);
  return { rule: { n, rules }, expression: endorsement.expression, lacking };
}

const canSatisfy = (rule: PolicyRule, isPossible: (principal: string) => boolean): boolean =>
  'principal' in rule
    ? isPossible(rule.principal)
    : rule.rules.filter((part) => canSatisfy(part, isPossible)).length >= rule.n;

/** Why no identity can sign as the principal; null if one may be able to. */
function obstacleTo(
  principal: string,
  config: ChannelConfig,
  { channel, history, nodes }: ChannelEvidence,
): Text | null {
  const named = roleOf(principal);
  if (named === null) {
    return null;
  }
  const { msp, role } = named;
  const organization = config.organizations.find((one) => one.msp === msp);
  if (organization === undefined) {
    // Report nothing if one of its nodes has joined, because a block that was not collected may have added the organisation.
    const hasJoined = nodes.some((node) => node.msp === msp && node.channels.some((one) => one.channel === channel));
    return hasJoined && !hasLeft(history, msp) ? null : TEXTS.notMember({ msp });
  }
  return organization.node_ous === false && role !== 'member' && role !== 'admin'
    ? TEXTS.noNodeOus({ msp, role })
    : null;
}
