import { templateRules } from '../texts/templateRules.ts';
import { defineTexts, type Template } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { RuleChange } from './ruleChange.ts';
import { CHANGE_TEXTS } from './texts.ts';

/** The texts of `CHANGE_TEXTS` that report a fact, for a change that has not been made. Each has the same name and values. */
const TEMPLATES = {
  weakenedToOne: [
    '{policy} would be weakened: one organisation would be enough. Now, {before} are needed.',
    '{policy}将被放宽：一个组织即可，目前需要 {before} 个。',
  ],
  weakenedTo: [
    '{policy} would be weakened: it would need {after} organisations instead of {before}.',
    '{policy}将被放宽：将需要 {after} 个组织，目前需要 {before} 个。',
  ],
  weakened: [
    '{policy} would be weakened: it would accept the same signers as now, and others too.',
    '{policy}将被放宽：除现有的签名者外，还将接受其他签名者。',
  ],
  strengthenedTo: [
    '{policy} would be strengthened: it would need {after} organisations instead of {before}.',
    '{policy}将被收紧：将需要 {after} 个组织，目前需要 {before} 个。',
  ],
  strengthened: [
    '{policy} would be strengthened: some sets of signers would no longer satisfy it.',
    '{policy}将被收紧：部分原本足够的签名者将不再足够。',
  ],
  same: [
    '{policy} would be rewritten, and accept the same signers among the current members.',
    '{policy}将被改写，就当前成员而言，接受的签名者不变。',
  ],
  different: ['{policy} would change, and accept different signers.', '{policy}将变更：接受的签名者不同。'],
  unknown: [
    '{policy} would change. FTL cannot tell whether it would be weaker.',
    '{policy}将变更。FTL 无法判断是否会被放宽。',
  ],
  policyAdded: ['{policy} would be added.', '将新增{policy}。'],
  policyRemoved: ['{policy} would be removed.', '将删除{policy}。'],
  policyRewritten: [
    '{policy} would be rewritten. Its modification policy may change.',
    '{policy}将被重新写入。其修改策略可能变更。',
  ],
  acls: ['The access control lists would change.', '访问控制列表将变更。'],
  group: [
    'The modification policy of {path} would change, or parts of this group would be removed.',
    '{path} 的修改策略将变更，或其中部分内容将被删除。',
  ],

  joined: ['{msp} would join the channel.', '{msp} 将加入通道。'],
  left: ['{msp} would be removed from the channel.', '{msp} 将被移出通道。'],
  joinedOrdering: ['{msp} would join the ordering service.', '{msp} 将加入排序服务。'],
  leftOrdering: ['{msp} would be removed from the ordering service.', '{msp} 将被移出排序服务。'],
  threshold: [
    'The default endorsement policy would need {needed} of {count} organisations. Now, it needs {neededBefore} of {countBefore}.',
    '默认背书策略将需要 {count} 个组织中的 {needed} 个，目前需要 {countBefore} 个中的 {neededBefore} 个。',
  ],
  msp: ['The MSP of {name} would change.', '{name} 的 MSP 将变更。'],
  consenterAdded: ['{address} would become a consenter.', '{address} 将成为共识节点。'],
  consenterRemoved: ['{address} would no longer be a consenter.', '{address} 将不再是共识节点。'],
  consenterDetails: ['Consenter certificates or consensus options would change.', '共识节点的证书或共识选项将变更。'],
  revoked: ['{msp} would revoke certificates: {names}.', '{msp} 将吊销证书：{names}。'],
  unrevoked: [
    '{msp} would no longer list these certificates as revoked: {names}.',
    '{msp} 将不再把这些证书列为已吊销：{names}。',
  ],

  added: ['{path} would be added.', '将新增 {path}。'],
  changed: ['{path} would change.', '{path} 将变更。'],
  removed: ['{path} would be removed.', '将删除 {path}。'],

  deployed: [
    'The chaincode {name} would be deployed in version {version}.',
    '链码 {name} 将被部署，版本为 {version}。',
  ],
  upgraded: [
    'The chaincode {name} would change from version {before} to {after}.',
    '链码 {name} 的版本将从 {before} 变为 {after}。',
  ],
  defined: [
    'The chaincode {name} would be redefined with version {version} (sequence {sequence}).',
    '链码 {name} 将被重新定义，版本为 {version}（序号 {sequence}）。',
  ],
  collectionAdded: [
    'The chaincode {name} would have the private data collection {collection}, for {members}.',
    '链码 {name} 将拥有私有数据集合 {collection}，成员为 {members}。',
  ],
  collectionOpened: [
    'The private data collection {collection} of {name} would be opened to {members}.',
    '链码 {name} 的私有数据集合 {collection} 将向 {members} 开放。',
  ],
  collectionClosed: [
    'The private data collection {collection} of {name} would be closed to {members}.',
    '链码 {name} 的私有数据集合 {collection} 将不再向 {members} 开放。',
  ],
  collectionMembers: [
    'The members of the private data collection {collection} of {name} would change.',
    '链码 {name} 的私有数据集合 {collection} 的成员将变更。',
  ],
  collectionPeers: [
    'The number of peers that must receive data of the collection {collection} of {name} would change from {before} to {after}.',
    '必须接收链码 {name} 的集合 {collection} 数据的节点数将从 {before} 变为 {after}。',
  ],
  collectionHasPolicy: [
    'The collection {collection} of {name} would have its own endorsement policy, which applies instead of the chaincode’s.',
    '链码 {name} 的集合 {collection} 将有自己的背书策略，取代链码的背书策略。',
  ],
  readOpened: [
    'Reading the collection {collection} of {name} would no longer be limited to clients of its members.',
    '链码 {name} 的集合 {collection} 将不再仅限其成员的客户端读取。',
  ],
  readClosed: [
    'Only clients of its members could read the collection {collection} of {name}.',
    '链码 {name} 的集合 {collection} 将仅限其成员的客户端读取。',
  ],
  writeOpened: [
    'Writing to the collection {collection} of {name} would no longer be limited to clients of its members.',
    '链码 {name} 的集合 {collection} 将不再仅限其成员的客户端写入。',
  ],
  writeClosed: [
    'Only clients of its members could write to the collection {collection} of {name}.',
    '链码 {name} 的集合 {collection} 将仅限其成员的客户端写入。',
  ],
} as const satisfies Partial<Record<keyof typeof CHANGE_TEXTS, Template>>;

const PLANNED = defineTexts('plannedChanges', TEMPLATES);
const REPORTED = Object.fromEntries(Object.entries(CHANGE_TEXTS).filter(([name]) => name in PLANNED));
const asPlan = templateRules(REPORTED, PLANNED as never);

/** Words a change as a plan. */
export const asPlanned = (change: RuleChange): RuleChange => ({
  ...change,
  text: (asPlan(change.text) ?? change.text) as Text,
});
