import { defineTexts } from '../texts/templates.ts';

export const CHANGE_TEXTS = defineTexts('ruleChanges', {
  // Policies
  ofChaincode: ['The endorsement policy of {name}', '链码 {name} 的背书策略'],
  ofCollection: [
    'The endorsement policy of the collection {collection} of {name}',
    '链码 {name} 的集合 {collection} 的背书策略',
  ],
  ofCollectionMembers: [
    'The member policy of the collection {collection} of {name}',
    '链码 {name} 的集合 {collection} 的成员策略',
  ],
  ofChannel: ['The channel’s default endorsement policy', '通道的默认背书策略'],
  ofPath: ['The policy {path}', '策略 {path} '],
  weakenedToOne: [
    '{policy} was weakened: one organisation is now enough. Before, {before} were needed.',
    '{policy}被放宽：现在一个组织即可，此前需要 {before} 个。',
  ],
  weakenedTo: [
    '{policy} was weakened: it now needs {after} organisations instead of {before}.',
    '{policy}被放宽：现在需要 {after} 个组织，此前需要 {before} 个。',
  ],
  weakened: [
    '{policy} was weakened: it accepts the same signers as before, and others too.',
    '{policy}被放宽：除原有的签名者外，还接受其他签名者。',
  ],
  strengthenedTo: [
    '{policy} was strengthened: it now needs {after} organisations instead of {before}.',
    '{policy}被收紧：现在需要 {after} 个组织，此前需要 {before} 个。',
  ],
  strengthened: [
    '{policy} was strengthened: some sets of signers that satisfied it no longer do.',
    '{policy}被收紧：部分原本足够的签名者不再足够。',
  ],
  same: [
    '{policy} was rewritten, and accepts the same signers among the members at that time.',
    '{policy}被改写，就当时的成员而言，接受的签名者不变。',
  ],
  different: ['{policy} changed: it accepts different signers.', '{policy}已变更：接受的签名者不同。'],
  unknown: ['{policy} changed. FTL cannot tell whether it is weaker.', '{policy}已变更。FTL 无法判断是否被放宽。'],
  policyAdded: ['{policy} was added.', '新增了{policy}。'],
  policyRemoved: ['{policy} was removed.', '删除了{policy}。'],
  policyRewritten: [
    '{policy} was rewritten. Its modification policy may have changed.',
    '{policy}被重新写入。其修改策略可能已变更。',
  ],
  acls: ['The access control lists changed.', '访问控制列表已变更。'],
  group: [
    'The modification policy of {path} changed, or parts of this group were removed.',
    '{path} 的修改策略已变更，或其中部分内容被删除。',
  ],

  // Members and consenters
  created: ['The channel was created with {members}.', '通道已创建，成员为 {members}。'],
  joined: ['{msp} joined the channel.', '{msp} 加入了通道。'],
  left: ['{msp} was removed from the channel.', '{msp} 被移出通道。'],
  joinedOrdering: ['{msp} joined the ordering service.', '{msp} 加入了排序服务。'],
  leftOrdering: ['{msp} was removed from the ordering service.', '{msp} 被移出排序服务。'],
  threshold: [
    'The default endorsement policy now needs {needed} of {count} organisations. Before, it needed {neededBefore} of {countBefore}.',
    '默认背书策略现在需要 {count} 个组织中的 {needed} 个，此前需要 {countBefore} 个中的 {neededBefore} 个。',
  ],
  msp: [
    'The MSP of {name} changed: its CAs, administrators, roles or revocation lists.',
    '{name} 的 MSP 已变更：涉及其 CA、管理员、角色或吊销列表。',
  ],
  consenterAdded: ['{address} became a consenter.', '{address} 成为共识节点。'],
  consenterRemoved: ['{address} is no longer a consenter.', '{address} 不再是共识节点。'],
  consenterDetails: ['Consenter certificates or consensus options changed.', '共识节点的证书或共识选项已变更。'],
  revoked: ['{msp} revoked certificates: {names}.', '{msp} 吊销了证书：{names}。'],
  unrevoked: [
    '{msp} no longer lists these certificates as revoked: {names}.',
    '{msp} 不再将这些证书列为已吊销：{names}。',
  ],
  serial: ['serial number {serial}', '序列号 {serial}'],
  more: ['{count} more', '另外 {count} 个'],

  // Other settings
  added: ['{path} was added.', '新增了 {path}。'],
  changed: ['{path} changed.', '{path} 已变更。'],
  removed: ['{path} was removed.', '删除了 {path}。'],

  // Chaincodes
  deployed: ['The chaincode {name} was deployed in version {version}.', '链码 {name} 已部署，版本为 {version}。'],
  upgraded: [
    'The chaincode {name} changed from version {before} to {after}.',
    '链码 {name} 的版本从 {before} 变为 {after}。',
  ],
  defined: [
    'The chaincode {name} was redefined with version {version} (sequence {sequence}).',
    '链码 {name} 被重新定义，版本为 {version}（序号 {sequence}）。',
  ],
  unknownVersion: ['(unknown)', '（未知）'],
  collectionAdded: [
    'The chaincode {name} has the private data collection {collection}, for {members}.',
    '链码 {name} 有了私有数据集合 {collection}，成员为 {members}。',
  ],
  unknownMembers: ['members that are not specified by role', '未按角色指定的成员'],
  collectionOpened: [
    'The private data collection {collection} of {name} was opened to {members}.',
    '链码 {name} 的私有数据集合 {collection} 向 {members} 开放。',
  ],
  collectionClosed: [
    'The private data collection {collection} of {name} was closed to {members}.',
    '链码 {name} 的私有数据集合 {collection} 不再向 {members} 开放。',
  ],
  collectionMembers: [
    'The members of the private data collection {collection} of {name} changed.',
    '链码 {name} 的私有数据集合 {collection} 的成员已变更。',
  ],
  collectionPeers: [
    'The number of peers that must receive data of the collection {collection} of {name} changed from {before} to {after}.',
    '必须接收链码 {name} 的集合 {collection} 数据的节点数从 {before} 变为 {after}。',
  ],
  collectionHasPolicy: [
    'The collection {collection} of {name} has its own endorsement policy, which applies instead of the chaincode’s.',
    '链码 {name} 的集合 {collection} 有自己的背书策略，取代链码的背书策略。',
  ],
  readOpened: [
    'Reading the collection {collection} of {name} is no longer limited to clients of its members.',
    '链码 {name} 的集合 {collection} 不再仅限其成员的客户端读取。',
  ],
  readClosed: [
    'Only clients of its members may now read the collection {collection} of {name}.',
    '链码 {name} 的集合 {collection} 现在仅限其成员的客户端读取。',
  ],
  writeOpened: [
    'Writing to the collection {collection} of {name} is no longer limited to clients of its members.',
    '链码 {name} 的集合 {collection} 不再仅限其成员的客户端写入。',
  ],
  writeClosed: [
    'Only clients of its members may now write to the collection {collection} of {name}.',
    '链码 {name} 的集合 {collection} 现在仅限其成员的客户端写入。',
  ],

  // Gaps
  noCollectionPolicies: [
    'The policies of the collection {collection} of {name} are not stored for both definitions, so they are not compared. Import the blocks of both again.',
    '未存储链码 {name} 的集合 {collection} 在前后两个定义中的策略，因此未作比较。请重新导入这两个区块。',
  ],
  noEarlierDefinition: [
    'The previous definition was not collected, so what changed is unknown. Collect the earlier blocks from a peer.',
    '未收集到上一个定义，因此不知道变更了什么。请从节点收集更早的区块。',
  ],
  noEarlierConfig: [
    'The previous configuration was not collected, so this list may be incomplete. Collect the earlier configuration blocks.',
    '未收集到上一个配置，因此此列表可能不完整。请收集更早的配置区块。',
  ],
  noUpdate: [
    'The transaction of this update is not in the store, so only members, consenters, revocations, endorsement policies and some settings are compared. To see the rest, import the update’s block without --since.',
    '存储中没有此次更新的交易，因此只比较了成员、共识节点、吊销、背书策略和部分设置。如需查看其余内容，请导入该区块，且不要使用 --since。',
  ],
  truncated: [
    'The update has more than 100 changes. The others are not listed.',
    '此次更新有超过 100 项变更，其余未列出。',
  ],
});
