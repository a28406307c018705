import { implicitOwner } from '#base/implicitCollections.ts';
import { policyGapText } from '../keys/keyPolicy.ts';
import { defineTexts, paragraph } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';
import type { BareAppliedPolicy } from '../trace.ts';

const TEXTS = defineTexts('whyApplied', {
  chaincode: ['The policy of chaincode {chaincode} applies.', '适用链码 {chaincode} 的策略。'],
  otherChaincode: ['The transaction writes to another chaincode.', '该交易写入了另一个链码。'],
  collection: [
    'The transaction writes to the collection {collection}, which has its own policy.',
    '该交易写入了私有数据集合 {collection}，该集合有自己的策略。',
  ],
  someCollection: [
    'The transaction writes to a collection that has its own policy.',
    '该交易写入了一个有自己策略的私有数据集合。',
  ],
  implicit: [
    'The transaction writes to the implicit collection of {msp}, which has that organisation’s policy.',
    '该交易写入了 {msp} 的隐式私有数据集合，该集合适用该组织的策略。',
  ],
  someImplicit: [
    'The transaction writes to an implicit collection, which has its organisation’s policy.',
    '该交易写入了一个隐式私有数据集合，该集合适用其所属组织的策略。',
  ],
  definitionUnknown: [
    'The transaction writes to {place}, whose policy was not collected.',
    '该交易写入了 {place}，但未收集到其策略。',
  ],
  oneKey: ['the key {key}', '键 {key}'],
  moreKeys: [
    'the key {key} and {count} other keys',
    '键 {key} 和另外 {count} 个键',
    'the key {key} and {count} other key',
  ],
  inCollection: ['{keys} in {collection}', '集合 {collection} 中的{keys}'],
  someKey: ['a key', '一个键'],
  key: ['The transaction writes {keys}, which has its own policy.', '该交易写入了{keys}，该键有自己的策略。'],
  keys: ['The transaction writes {keys}, which have their own policy.', '该交易写入了{keys}，这些键有自己的策略。'],
  changed: [
    'An earlier transaction of the same block changed the policy of {keys}. Peers then refuse all later writes of the key in that block, regardless of their endorsements.',
    '同一区块中较早的一笔交易修改了{keys}的策略。此后，无论由谁背书，节点都会拒绝该区块中对该键的所有写入。',
  ],
  mayHaveChanged: [
    'An earlier, invalid transaction of the same block tried to change the policy of {keys}. If it satisfied this chaincode’s policies, peers refuse all later writes of the key in that block.',
    '同一区块中较早的一笔无效交易试图修改{keys}的策略。如果它满足了该链码的策略，节点会拒绝该区块中此后对该键的所有写入。',
  ],
  lastKnown: ['This is only the last known policy of {keys}.', '这只是{keys}最后已知的策略。'],
  notRecorded: [
    'The transaction writes {keys}, whose own policy FTL does not know.',
    '该交易写入了{keys}，FTL 不知道其自身的策略。',
  ],
  unknown: ['FTL does not know whether a key-level policy applies to {keys}.', 'FTL 不知道{keys}是否有键级策略。'],
  assumed: ['A key-level or collection-level policy may apply instead.', '也可能改为适用键级或集合级策略。'],
  plugin: ['The validation plugin {plugin} decides.', '由验证插件 {plugin} 决定。'],
});

/** Says why a policy applies. It uses only the entry's fields, so the text of an entry with hidden fields names nothing that is hidden. */
export function whyApplied(policy: BareAppliedPolicy): Text {
  const { gap, isAssumed, plugin } = policy;
  return paragraph(
    policy.kind === 'key' ? ofKeys(policy) : ofDefinition(policy),
    gap ? policyGapText(gap) : null,
    isAssumed ? TEXTS.assumed() : null,
    plugin === undefined ? null : TEXTS.plugin({ plugin }),
  );
}

function ofDefinition({ kind, chaincode, collection, expression }: BareAppliedPolicy): Text {
  const place = collection ?? chaincode;
  if (expression === null && place !== null) {
    return TEXTS.definitionUnknown({ place });
  }
  if (kind === 'chaincode') {
    return chaincode === null ? TEXTS.otherChaincode() : TEXTS.chaincode({ chaincode });
  }
  if (collection === undefined) {
    return kind === 'collection' ? TEXTS.someCollection() : TEXTS.someImplicit();
  }
  const msp = implicitOwner(collection);
  return msp === null ? TEXTS.collection({ collection }) : TEXTS.implicit({ msp });
}

function ofKeys(policy: BareAppliedPolicy): Text {
  const { expression, setBy, changedBy, gap, keys: names = [] } = policy;
  const keys = keysOf(policy);
  if (changedBy !== undefined) {
    return changedBy.isCertain ? TEXTS.changed({ keys }) : TEXTS.mayHaveChanged({ keys });
  }
  if (gap === undefined) {
    return names.length > 1 ? TEXTS.keys({ keys }) : TEXTS.key({ keys });
  }
  if (expression !== null) {
    return TEXTS.lastKnown({ keys });
  }
  return setBy === null ? TEXTS.unknown({ keys }) : TEXTS.notRecorded({ keys });
}

function keysOf({ keys: [first, ...others] = [], collection }: BareAppliedPolicy): TextValue {
  if (first === undefined) {
    return TEXTS.someKey();
  }
  const key = { key: first };
  const keys = others.length === 0 ? TEXTS.oneKey({ key }) : TEXTS.moreKeys({ key, count: others.length });
  return collection === undefined ? keys : TEXTS.inCollection({ keys, collection });
}
