import type { z } from 'zod';
import { implicitOwner } from '#base/implicitCollections.ts';
import { definitionBefore } from '#trace/keys/definitionBefore.ts';
import type { KeyName } from '#trace/keys/keyHistory.ts';
import { type KeyPolicy, type PolicyGap, policyGapText } from '#trace/keys/keyPolicy.ts';
import { DEFINITIONS } from '#trace/keys/recordedKeys.ts';
import { sequenceKey } from '#trace/policies/definitionInForce.ts';
import type { TraceReader } from '#trace/reader.ts';
import { implicitRequirement, LIFECYCLE_POLICY, requirementOf } from '#trace/policies/requirement.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { ChannelHistory } from '#trace/topology/summaries.ts';
import { given } from '../http/given.ts';
import type { PolicyOfKey } from './schemas.ts';

const TEXTS = defineTexts('policyOfKey', {
  key: ['{expression}, the key’s own policy.', '{expression}，该键自己的策略。'],
  collection: [
    '{expression}, the collection’s policy. The key has no policy of its own.',
    '{expression}，集合的策略。该键没有自己的策略。',
  ],
  chaincode: [
    '{expression}, the chaincode’s policy. The key has no policy of its own.',
    '{expression}，链码的策略。该键没有自己的策略。',
  ],
  undefined: [
    'The key has no policy of its own, and FTL has not recorded the policy that applies instead. Import the blocks with the chaincode’s definition and the channel’s configuration.',
    '该键没有自己的策略，而 FTL 未记录此时适用的策略。请导入含有链码定义和通道配置的区块。',
  ],
  unknown: ['Unknown. {gap}', '未知。{gap}'],
  lastKnown: [
    'The key’s last known own policy is {expression}, but it may have changed. {gap}',
    '该键最后已知的自有策略为 {expression}，但此后可能已变更。{gap}',
  ],
  unlessOwn: [
    '{expression}, unless the key has a policy of its own. {gap}',
    '{expression}，除非该键有自己的策略。{gap}',
  ],
  mayBeReplaced: [
    '{policy} A later definition of the chaincode may have replaced this policy. {gap}',
    '{policy}该链码之后的定义可能已替换此策略。{gap}',
  ],
  plugin: [
    '{policy} The chaincode’s validation plugin {plugin} may apply other rules.',
    '{policy}该链码的验证插件 {plugin} 可能采用其他规则。',
  ],
});

type Described = z.output<typeof PolicyOfKey>;
type Source = Pick<Described, 'source' | 'expression'>;

const UNKNOWN: Source = { source: 'unknown', expression: null };

/** The endorsement policy that a transaction in a block must satisfy to change a key. @param sinceDefinition the result of `blocksMissingSinceDefinition` */
export function policyOfKey(
  history: ChannelHistory | null,
  name: KeyName,
  own: KeyPolicy,
  block: number,
  sinceDefinition?: PolicyGap,
): Described {
  const { expression, setBy } = own;
  const hasOwn = expression !== null || setBy !== undefined;
  const policy = hasOwn ? ({ source: 'key', expression } as const) : inheritedPolicy(history, name, block);
  const plugin = definitionBefore(history?.definitions ?? [], name.namespace, block)?.value.validation_plugin;
  const isDefined = !hasOwn && implicitOwner(name.collection ?? '') === null && policy.expression !== null;
  const replaced = isDefined && own.gap === undefined ? sinceDefinition : undefined;
  const [gap, known] = [own.gap ?? replaced, textOf(policy, own)];
  const text = replaced ? TEXTS.mayBeReplaced({ policy: known, gap: policyGapText(replaced) }) : known;
  return {
    ...policy,
    isCertain: gap === undefined && policy.expression !== null,
    ...given({ setBy, gap }),
    ...messageOf(plugin === undefined ? text : TEXTS.plugin({ policy: text, plugin })),
  };
}

/** The blocks before `block` that were not collected, and may have redefined a chaincode. Undefined if there are none. */
export async function blocksMissingSinceDefinition(
  store: TraceReader,
  history: ChannelHistory | null,
  { channel, namespace }: Pick<KeyName, 'channel' | 'namespace'>,
  block: number,
): Promise<PolicyGap | undefined> {
  const definitions = history?.definitions ?? [];
  const last = definitionBefore(definitions, namespace, block);
  // `definitionBefore` has checked that the sequence of a later definition follows directly.
  if (last === null || definitions.some((one) => one.value.name === namespace && one.block >= block)) {
    return undefined;
  }
  const name = { channel, namespace: DEFINITIONS, key: sequenceKey(namespace) };
  const { gaps } = await store.keyState(name, block === Infinity ? undefined : { block, index: 0 });
  const missing = gaps.filter(({ lastBlock = 0 }) => lastBlock > last.block);
  const firstBlock = Math.max(last.block + 1, Math.min(...missing.map((gap) => gap.firstBlock!)));
  return missing.length === 0
    ? undefined
    : { kind: 'blocks', firstBlock, lastBlock: Math.max(...missing.map((gap) => gap.lastBlock!)) };
}

function inheritedPolicy(history: ChannelHistory | null, { namespace, collection }: KeyName, block: number): Source {
  const config = history?.configs.findLast((one) => one.block < block)?.value ?? null;
  const owner = implicitOwner(collection ?? '');
  if (owner !== null) {
    return { source: 'collection', expression: implicitRequirement(owner, config)?.expression ?? null };
  }
  if (namespace === DEFINITIONS) {
    const policy = { expression: LIFECYCLE_POLICY, reference: LIFECYCLE_POLICY };
    return { source: 'chaincode', expression: requirementOf(policy, config).expression };
  }
  const definition = definitionBefore(history?.definitions ?? [], namespace, block)?.value;
  const policies = definition?.collections?.find(({ name }) => name === collection)?.policies;
  if (definition === undefined || (collection !== undefined && policies === undefined)) {
    return UNKNOWN;
  }
  const { expression } = requirementOf(policies?.endorsement ?? definition, config);
  return { source: policies?.endorsement ? 'collection' : 'chaincode', expression };
}

function textOf({ source, expression }: Source, own: KeyPolicy): Text {
  const gap = own.gap && policyGapText(own.gap);
  if (expression === null || source === 'unknown') {
    return gap === undefined ? TEXTS.undefined() : TEXTS.unknown({ gap });
  }
  if (gap === undefined) {
    return TEXTS[source]({ expression });
  }
  return TEXTS[source === 'key' ? 'lastKnown' : 'unlessOwn']({ expression, gap });
}
