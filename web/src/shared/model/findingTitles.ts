import type { Finding } from '../api/types.ts';
import { currentLanguage } from '../i18n/i18n.ts';

/** The API has its titles in English. */
const CHINESE: Readonly<Record<Finding['code'], string>> = {
  endorsement_failed: '背书节点拒绝了提案',
  endorsements_differ: '背书节点返回的结果不一致',
  policy_failed: '未满足背书策略',
  mvcc_conflict: '交易读取的键在提交前已被更改',
  phantom_read: '范围查询的结果在提交前发生了变化',
  duplicate_txid: '交易被多次排序',
  invalid_transaction: '节点将交易标记为无效',
  never_ordered: '已背书但从未排序',
  outcome_unknown: '结果未知',
  rejected_by_orderer: '排序节点未接受交易',
  not_committed_by: '有节点缺少该区块',
  late_commit: '有节点提交区块较晚',
  codes_diverge: '节点之间的验证码不一致',
  block_hash_diverges: '同一区块号的哈希相互冲突',
  private_data_missing: '节点提交区块时缺少私有数据',
  no_response: '没有响应记录',
  clock_skew: '节点的时钟有偏差',
  time_zone_unknown: '日志的时区不明确',
  slow_stage: '某个阶段用时异常长',
  ambiguous_tx_id: '日志行与多笔交易匹配',
  unindexed_query: '富查询没有索引',
  records_missing: '节点的记录缺失',
  records_altered: '节点的记录被更改',
  records_unchecked: '节点的记录未经校验',
  records_contradict_ledger: '节点的记录与账本矛盾',
  block_signature_invalid: '区块的签名无效',
};

/**
 * A finding's title in the current language.
 * @param english the title of the API's catalogue, or the message of the finding
 */
export function findingTitle(code: Finding['code'], english: string): string {
  // A newer server may have other codes.
  return currentLanguage() === 'zh' ? ((CHINESE as Readonly<Record<string, string>>)[code] ?? english) : english;
}
