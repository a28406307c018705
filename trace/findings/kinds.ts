import { REPLAY_TWICE } from '../texts/replayAdvice.ts';
import type { Template } from '../texts/templates.ts';
import type { FindingCode } from './codes.ts';
import type { Severity } from './rule.ts';

export interface FindingKind {
  /** The default. A single finding may have a different severity. */
  readonly severity: Severity;
  readonly title: Template;
  readonly explanation: Template;
}

/** What each code means. The rules are in other files, so that the page can load this table without them. */
export const FINDINGS: Readonly<Record<FindingCode, FindingKind>> = {
  endorsement_failed: {
    severity: 'error',
    title: ['An endorser rejected the proposal', '背书节点拒绝了提案'],
    explanation: [
      'An endorser returned an error because the chaincode or access control rejected the proposal, or because the peer could not run the chaincode. If other peers endorsed the transaction and it is in a block, this is only a warning.',
      '背书节点返回了错误：链码或访问控制拒绝了提案，或者该节点无法运行链码。如果其他节点已为交易背书，并且交易已在区块中，则这只是警告。',
    ],
  },
  endorsements_differ: {
    severity: 'warning',
    title: ['Endorsers returned different results', '背书节点返回的结果不一致'],
    explanation: [
      `Endorsers returned different results for the same proposal. Common causes: a peer is behind or runs a different chaincode version, the chaincode writes private data only on one organisation’s peers, or the chaincode is not deterministic (time, random numbers, map iteration order). ${REPLAY_TWICE.en}`,
      `对于同一提案，背书节点返回了不同的结果。常见原因：某个节点落后或运行不同版本的链码，链码只在某一组织的节点上写入私有数据，或者链码不是确定性的（时间、随机数、map 的遍历顺序）。${REPLAY_TWICE.zh}`,
    ],
  },
  policy_failed: {
    severity: 'error',
    title: ['The endorsement policy was not satisfied', '未满足背书策略'],
    explanation: [
      'The transaction is in a block, but its endorsements do not satisfy the endorsement policy of the chaincode, a collection or a key, or the chaincode’s validation plugin refused it. The peers marked it invalid, so it did not change the state.',
      '交易在区块中，但其背书不满足链码、私有数据集合或键的背书策略，或者链码的验证插件拒绝了它。节点将其标记为无效，因此它没有更改状态。',
    ],
  },
  mvcc_conflict: {
    severity: 'warning',
    title: ['A key that the transaction read was changed before its commit', '交易读取的键在提交前已被更改'],
    explanation: [
      'Between endorsement and commit, another transaction changed a key that this transaction had read (MVCC_READ_CONFLICT). The client can retry with a new transaction.',
      '在背书与提交之间，另一笔交易更改了这笔交易读取过的键（MVCC_READ_CONFLICT）。客户端可以用新的交易重试。',
    ],
  },
  phantom_read: {
    severity: 'warning',
    title: ['The result of a range query changed before the commit', '范围查询的结果在提交前发生了变化'],
    explanation: [
      'Between endorsement and commit, another transaction changed the result of a range query (PHANTOM_READ_CONFLICT). The client can retry with a new transaction.',
      '在背书与提交之间，另一笔交易更改了范围查询的结果（PHANTOM_READ_CONFLICT）。客户端可以用新的交易重试。',
    ],
  },
  duplicate_txid: {
    severity: 'warning',
    title: ['The transaction was ordered more than once', '交易被多次排序'],
    explanation: [
      'The transaction ID appears in the blockchain more than once. Only the first copy counts, and the peers mark the others DUPLICATE_TXID. Common causes are a client that resubmits after a timeout, and a replay. FTL’s own orderers make a copy in rare cases, when they send a transaction to the leader again. The severity is then `info`.',
      '该交易 ID 在区块链中出现多次。只有第一份有效，节点将其余的标记为 DUPLICATE_TXID。常见原因是客户端在超时后重新提交，或者重放。',
    ],
  },
  invalid_transaction: {
    severity: 'error',
    title: ['The peers marked the transaction invalid', '节点将交易标记为无效'],
    explanation: [
      'The transaction is in a block, but it is invalid for a reason other than a read conflict, the endorsement policy or a duplicate ID, for example a bad signature or an expired chaincode definition. The message names the code from Fabric’s TxValidationCode.',
      '交易在区块中，但无效，原因不是读取冲突、背书策略或重复的 ID，而是例如签名错误或链码定义已过期。消息中有 Fabric 的 TxValidationCode。',
    ],
  },
  never_ordered: {
    severity: 'warning',
    title: ['Endorsed but never ordered', '已背书但从未排序'],
    explanation: [
      'The transaction was endorsed, but no block contains it, although all later blocks were collected. The client did not submit it, or the ordering service rejected or lost it. If an orderer had accepted it, this is an error and the state is `lost`. FTL does not report this for queries, for a proposal to a single Go peer that may have been a query, or while one of its own orderers keeps the transaction for the next leader. If blocks are missing, it reports `outcome_unknown` instead.',
      '交易已背书，但没有任何区块包含它，而其后的区块均已收集。客户端没有提交它，或者排序服务拒绝或丢失了它。如果排序节点已接受该交易，则这是错误，状态为 lost。FTL 不对查询报告此项，也不对发给单个 Go 节点、可能是查询的提案报告此项。如果缺少区块，则改为报告 outcome_unknown。',
    ],
  },
  outcome_unknown: {
    severity: 'info',
    title: ['The outcome is unknown', '结果未知'],
    explanation: [
      'The collected logs and blocks do not show whether the transaction was committed, or with which validation code. The message says what to collect. After FTL starts, the transaction stays in progress until FTL has read what the nodes wrote in the meantime. The finding is a warning if a gateway failed to submit the transaction to one orderer and no other orderer is known to have accepted it. It is also a warning if one of FTL’s own orderers still holds the transaction, for example because that orderer is down, while the channel produces blocks without it.',
      '已收集的日志和区块不能表明交易是否已提交，或者其验证码是什么。消息说明需要收集什么。FTL 启动后，在读完各节点在此期间写入的内容之前，该交易保持为进行中。',
    ],
  },
  rejected_by_orderer: {
    severity: 'error',
    title: ['An orderer did not accept the transaction', '排序节点未接受交易'],
    explanation: [
      'An orderer rejected the transaction or was unreachable, or the gateway peer gave up. FTL does not report this if another orderer accepted the transaction, or if it is unknown how the gateway’s next attempt ended. If the client received an error but the transaction was ordered, or may still be, this is only a warning.',
      '排序节点拒绝了交易或无法访问，或者网关节点已放弃。如果另一个排序节点接受了交易，或者网关下一次尝试的结果未知，FTL 不报告此项。如果客户端收到了错误，但交易已被排序或仍可能被排序，则这只是警告。',
    ],
  },
  not_committed_by: {
    severity: 'warning',
    title: ['The block is missing on a peer', '有节点缺少该区块'],
    explanation: [
      'The collected records show no commit of the block by these peers. They are down, disconnected or behind, or FTL does not receive their logs.',
      '已收集的记录中没有这些节点对该区块的提交。它们已停止、断开连接或落后，或者 FTL 没有收到它们的日志。',
    ],
  },
  late_commit: {
    severity: 'warning',
    title: ['A peer committed the block late', '有节点提交区块较晚'],
    explanation: [
      'A peer of the channel committed the block at least 5 s after the first peer, because it was slow, down or disconnected. Clients that waited for it may have timed out. A peer that joined the channel later is not reported.',
      '通道中的某个节点因缓慢、停机或断开连接，比第一个节点至少晚 5 s 提交区块。等待它的客户端可能已超时。之后才加入通道的节点不会被报告。',
    ],
  },
  codes_diverge: {
    severity: 'critical',
    title: ['Peers disagree on the validation code', '节点之间的验证码不一致'],
    explanation: [
      'Two peers gave the transaction different validation codes, so their states differ. This must never happen in Fabric. Compare their ledgers, versions and chaincode definitions immediately.',
      '两个节点对该交易给出了不同的验证码，因此它们的状态不同。这在 Fabric 中绝不应发生。请立即比较它们的账本、版本和链码定义。',
    ],
  },
  block_hash_diverges: {
    severity: 'critical',
    title: ['Conflicting hashes for the same block number', '同一区块号的哈希相互冲突'],
    explanation: [
      'One block number has two block hashes, which means a fork, or two commit hashes, which means that the peers’ states or validation codes differ. This must never happen in Fabric. Stop submitting transactions, keep the evidence and compare the ledgers. If the network was recreated under the same names, the store contains records of both networks.',
      '同一区块号有两个区块哈希，表示出现分叉；或者有两个提交哈希，表示节点的状态或验证码不同。这在 Fabric 中绝不应发生。请停止提交交易，保留证据并比较账本。如果网络曾以相同名称重建，则存储中包含两个网络的记录。',
    ],
  },
  private_data_missing: {
    severity: 'warning',
    title: ['A peer committed the block without private data', '节点提交区块时缺少私有数据'],
    explanation: [
      'A peer committed the block without private data that it is eligible to store. Chaincode that reads this data fails on the peer until the peer has fetched it from another peer (reconciliation). Check that the peers can reach each other and that `requiredPeerCount` is above 0.',
      '节点提交区块时，缺少它有权存储的私有数据。在它从其他节点获取这些数据（reconciliation）之前，读取这些数据的链码会在该节点上失败。请检查节点之间能否相互访问，以及 requiredPeerCount 是否大于 0。',
    ],
  },
  no_response: {
    severity: 'warning',
    title: ['No response was recorded', '没有响应记录'],
    explanation: [
      'No response from a peer or an orderer was recorded. The node may have crashed, hung or lost its connection, or its logs have not arrived yet.',
      '没有节点或排序节点的响应记录。它可能已崩溃、挂起或断开连接，或者其日志尚未到达。',
    ],
  },
  clock_skew: {
    severity: 'warning',
    title: ['A node’s clock is off', '节点的时钟有偏差'],
    explanation: [
      'According to the nodes’ timestamps, an effect came before its cause. The trace shows corrected times and keeps the original ones. FTL reports a skew of 10 ms or more. A skew of 1 s or more is a warning. Synchronise the node’s clock (NTP).',
      '根据各节点的时间戳，结果早于原因。追踪显示校正后的时间，并保留原始时间。FTL 从 10 ms 起报告偏差，从 1 s 起视为警告。请同步该节点的时钟（NTP）。',
    ],
  },
  time_zone_unknown: {
    severity: 'info',
    title: ['A log’s time zone is ambiguous', '日志的时区不明确'],
    explanation: [
      'A log prints its time zone as an abbreviation such as CST, which can mean several time zones, and no other log or block shows the offset. The times are shown as printed, without durations between this node and others. Import another node’s log or the block.',
      '日志以缩写（例如 CST）表示时区，该缩写可能对应多个时区，而没有其他日志或区块表明其偏移量。时间按日志原样显示，不计算该节点与其他节点之间的时长。请导入另一个节点的日志或该区块。',
    ],
  },
  slow_stage: {
    severity: 'warning',
    title: ['A stage took unusually long', '某个阶段用时异常长'],
    explanation: [
      'Endorsement took more than 1 s, ordering more than 5 s, delivery more than 1 s, or commit more than 2 s. Peers that were catching up do not count, except the client’s gateway peer.',
      '背书超过 1 s，排序超过 5 s，分发超过 1 s，或者提交超过 2 s。正在追赶的节点不计入。',
    ],
  },
  ambiguous_tx_id: {
    severity: 'info',
    title: ['Log lines match more than one transaction', '日志行与多笔交易匹配'],
    explanation: [
      'Some log lines show only the first characters of a transaction ID, and several transactions on the channel match. FTL assigns these lines to none of them, so steps may be missing.',
      '一些日志行只有交易 ID 的前几个字符，而通道中有多笔交易与之匹配。FTL 不将这些行归入任何一笔交易，因此可能缺少步骤。',
    ],
  },
  records_missing: {
    severity: 'error',
    title: ['A node’s records are missing', '节点的记录缺失'],
    explanation: [
      'Records that a node wrote around the time of this transaction are missing, so the trace may be incomplete. Either the node reported that it dropped them (a warning), or someone removed them, or a rotated file was deleted before FTL read it. If the file still exists, import it.',
      '某个节点在这笔交易前后写入的记录缺失，因此追踪可能不完整。可能是该节点报告自己丢弃了记录（警告），可能是有人删除了记录，也可能是轮转的文件在 FTL 读取之前已被删除。如果文件仍然存在，请导入它。',
    ],
  },
  records_altered: {
    severity: 'critical',
    title: ['A node’s records were altered', '节点的记录被更改'],
    explanation: [
      'The hashes or signatures of records that a node wrote around the time of this transaction do not match, so records were changed, inserted or moved. These records prove nothing about the transaction. Rely on blocks and on the records of other nodes, and check who can write to the record files.',
      '某个节点在这笔交易前后写入的记录，其哈希或签名不匹配，说明记录被更改、插入或移动过。这些记录对这笔交易没有任何证明作用。请以区块和其他节点的记录为准，并检查谁能写入记录文件。',
    ],
  },
  records_unchecked: {
    severity: 'info',
    title: ['A node’s records were not checked', '节点的记录未经校验'],
    explanation: [
      'FTL did not verify the hash chain of some records of this transaction, so an altered record would go unnoticed. A log shipper parsed and rewrote the lines before FTL got them, the lines have no hash, or the check was turned off. To check the records, import the node’s record files into a new store.',
      'FTL 没有验证这笔交易部分记录的哈希链，因此无法发现被更改的记录。原因是日志采集器在 FTL 收到之前解析并改写了这些行，这些行没有哈希，或者校验已关闭。要校验这些记录，请把该节点的记录文件导入一个新的存储。',
    ],
  },
  records_contradict_ledger: {
    severity: 'critical',
    title: ['A node’s records contradict the ledger', '节点的记录与账本矛盾'],
    explanation: [
      'An orderer’s records deny a transaction that is in a block, or a peer’s records give a different validation code than its own ledger. Hashes protect the ledger, so the records are wrong, incomplete or forged. Keep the records and the blocks as evidence, and compare the records with the original files of the node.',
      '某个排序节点否认区块中的一笔交易，或者某个节点报告的验证码与其自己的账本不同。账本受哈希保护，因此这些记录有误、不完整或是伪造的。请将记录和区块保留为证据，并将记录与该节点的原始文件进行比较。',
    ],
  },
  block_signature_invalid: {
    severity: 'critical',
    title: ['The signatures of the block are invalid', '区块的签名无效'],
    explanation: [
      'Orderers did not sign the collected copy of the block as the channel’s configuration requires. Peers do not accept such a block, so the copy is damaged or forged. Get the block from another peer, and check where the copy came from.',
      '已收集的区块副本没有按通道配置的要求由排序节点签名。节点不会接受这样的区块，因此该副本已损坏或是伪造的。请从另一个节点获取该区块，并检查副本的来源。',
    ],
  },
  unindexed_query: {
    severity: 'info',
    title: ['A rich query had no index', '富查询没有索引'],
    explanation: [
      'No index matches a rich query of the chaincode. CouchDB then reads all its documents, which gets slower as the state grows, and it refuses to sort the results. Add the index file that the finding names, and upgrade the chaincode. Only FTL’s own peers record rich queries.',
      '没有适合链码某个富查询的索引。此时 CouchDB 会读取其全部文档，状态数据越多越慢，并且拒绝排序。请添加此发现所给出的索引文件，然后升级链码。只有 FTL 自己的节点会记录富查询。',
    ],
  },
  call_unanswered: {
    severity: 'warning',
    title: ['The application reports no response', '应用程序报告没有响应'],
    explanation: [
      'An application reports that its gateway did not respond, and no collected log shows the call. Check the connection from the application to the gateway, and whether the gateway is running.',
      '应用程序报告其网关没有响应，已收集的日志中也没有这次调用。请检查应用程序到网关的连接，以及网关是否在运行。',
    ],
  },
  rejected_by_gateway: {
    severity: 'error',
    title: ['The gateway refused to submit the transaction', '网关拒绝提交交易'],
    explanation: [
      'The gateway peer returned an error to the client’s Submit call before it called an orderer, for example because the client does not satisfy the ACL `gateway/Submit`. A Go peer’s log does not name the transaction of such a call. FTL infers it from the endorsements on the same connection, and says so. If several transactions would fit, it only counts the call.',
      '网关节点在调用排序节点之前就对客户端的 Submit 调用返回了错误，例如客户端不满足 ACL `gateway/Submit`。Go 节点的日志不会指明此类调用属于哪笔交易。FTL 根据同一连接上的背书来推断，并会加以说明。如果有多笔交易都符合，则只统计该调用。',
    ],
  },
  verification_failed: {
    severity: 'critical',
    title: ['The ledger fails verification', '账本未通过验证'],
    explanation: [
      'FTL validated a copy of the transaction’s block as a peer does, and it does not hold. The copy was altered or damaged, or a peer accepted what the rules forbid. Keep the copy as evidence, and compare the block with those of other organisations’ peers.',
      'FTL 像节点一样验证了这笔交易所在区块的一份副本，结果不成立。该副本已被更改或损坏，或者某个节点接受了规则不允许的内容。请将该副本保留为证据，并将该区块与其他组织节点的区块进行比较。',
    ],
  },
};
