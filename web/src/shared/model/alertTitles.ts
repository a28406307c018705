import { currentLanguage } from '../i18n/i18n.ts';

/** All alerts of FTL. The titles are those of runbooks, and of alerts whose rule has no Chinese annotations. */
export const CHINESE_TITLES: Readonly<Record<string, string>> = {
  FtlCertificateExpires30d: '证书将在 30 天内过期',
  FtlCertificateExpires7d: '证书将在 7 天内过期，或已过期',
  FtlChaincodeDoesNotStart: '链码无法启动',
  FtlChaincodeTimeouts: '链码执行超时',
  FtlCollectorBehind: 'FTL 读取日志滞后',
  FtlCommitSlow: '节点提交区块缓慢',
  FtlConflicts: '读取冲突过多',
  FtlDeadLetters: 'FTL 无法解码部分日志',
  FtlDiskFilling: '磁盘即将写满',
  FtlDiskFull: '磁盘几乎已满',
  FtlDown: 'FTL 没有响应',
  FtlEndorsementsFail: '节点拒绝了大量提案',
  FtlGossipPeersLost: '节点在通道上看到的节点减少',
  FtlIncident: '存在未结束的故障',
  FtlIncidentWarning: '存在警告级别的未结束故障',
  FtlLedgersDiverge: '节点之间的账本不一致',
  FtlMetricsUnreadable: '无法读取节点的指标',
  FtlNeverOrdered: '已提交的交易未进入区块',
  FtlNoNodes: 'Prometheus 没有监控任何节点',
  FtlNodeUnhealthy: '节点不健康',
  FtlOrdererDown: '排序节点没有响应',
  FtlOrdererWithoutLeader: '通道没有共识领导者',
  FtlOrganisationWithTwoLeaders: '组织有多个 gossip 领导者',
  FtlOrganisationWithoutLeader: '组织没有 gossip 领导者',
  FtlOtlpExportFails: 'FTL 无法通过 OTLP 发送追踪',
  FtlPartlyCommitted: '部分节点缺少交易',
  FtlPeerBehind: '节点落后',
  FtlPeerBehindInTraces: '根据日志，节点落后',
  FtlPeerDown: '节点没有响应',
  FtlPeerSilentInGossip: '节点未收到 gossip 消息',
  FtlPeerStuck: '节点停止提交区块',
  FtlRecordsAltered: '节点的记录被更改',
  FtlRecordsDropped: '追踪记录丢失',
  FtlRuleMatched: '自定义规则有新的问题',
  FtlSourceFails: 'FTL 无法读取某个来源',
  FtlStateDatabaseSlow: '状态数据库写入缓慢',
  FtlStoreFails: 'FTL 的存储发生错误',
  FtlTransactionsInvalid: '多笔交易无效',
};

/** Whether it is one of FTL's alerts, all of which have a runbook. Does not load the runbooks. */
export const hasRunbook = (name: string): boolean => Object.hasOwn(CHINESE_TITLES, name);

/** The title of one of FTL's alerts in the current language; null if the alert's own text is all there is. */
export const alertTitle = (name: string): string | null =>
  currentLanguage() === 'zh' && hasRunbook(name) ? (CHINESE_TITLES[name] ?? null) : null;
