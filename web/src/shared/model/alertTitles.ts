import type { Template } from '#trace/texts/templates.ts';
import { currentLanguage } from '../i18n/i18n.ts';
import { translated } from './serverText.ts';

/** The titles of FTL's alerts. A title heads the alert's runbook, and replaces a summary that the rule has only in English. */
export const ALERT_TITLES: Readonly<Record<string, Template>> = {
  FtlCertificateExpires1d: ['A certificate expires within a day or has expired', '证书将在一天内过期，或已过期'],
  FtlCertificateExpires30d: ['A certificate expires within 30 days', '证书将在 30 天内过期'],
  FtlCertificateExpires7d: ['A certificate expires within 7 days or has expired', '证书将在 7 天内过期，或已过期'],
  FtlChaincodeDoesNotStart: ['A chaincode does not start', '链码无法启动'],
  FtlChaincodeTimeouts: ['Chaincode calls time out', '链码执行超时'],
  FtlCollectorBehind: ['FTL is behind in reading logs', 'FTL 读取日志滞后'],
  FtlCommitSlow: ['A peer commits blocks slowly', '节点提交区块缓慢'],
  FtlConflicts: ['Many read conflicts', '读取冲突过多'],
  FtlDeadLetters: ['FTL cannot decode some log lines', 'FTL 无法解码部分日志'],
  FtlDiskFilling: ['A disk is filling up', '磁盘即将写满'],
  FtlDiskFull: ['A disk is almost full', '磁盘几乎已满'],
  FtlDown: ['FTL is unreachable', 'FTL 没有响应'],
  FtlEndorsementsFail: ['A peer rejects many proposals', '节点拒绝了大量提案'],
  FtlGossipPeersLost: ['A peer sees fewer peers on a channel', '节点在通道上看到的节点减少'],
  FtlIncident: ['An incident needs action at once', '存在需要立即处理的故障'],
  FtlIncidentWarning: ['An incident is open that can wait for working hours', '存在可以等到工作时间再处理的故障'],
  FtlLedgersDiverge: ['Peers have different ledgers', '节点之间的账本不一致'],
  FtlMetricsUnreadable: ['A node’s metrics cannot be read', '无法读取节点的指标'],
  FtlNeverOrdered: ['Submitted transactions are not in any block', '已提交的交易未进入区块'],
  FtlNoNodes: ['Prometheus monitors no nodes', 'Prometheus 没有监控任何节点'],
  FtlNoSpareEndorser: ['A peer sees no spare endorsing organisation', '节点看不到备用的背书组织'],
  FtlNodeUnhealthy: ['A node is unhealthy', '节点不健康'],
  FtlOrdererDown: ['An orderer is unreachable', '排序节点没有响应'],
  FtlOrdererWithoutLeader: ['A channel has no consensus leader', '通道没有共识领导者'],
  FtlOrganisationWithTwoLeaders: ['An organisation has several gossip leaders', '组织有多个 gossip 领导者'],
  FtlOrganisationWithoutLeader: [
    'No monitored peer of an organisation is gossip leader',
    '组织受监控的节点都不是 gossip 领导者',
  ],
  FtlOtlpExportFails: ['FTL cannot export traces over OTLP', 'FTL 无法通过 OTLP 发送追踪'],
  FtlPartlyCommitted: ['Transactions are missing on some peers', '部分节点缺少交易'],
  FtlPeerBehind: ['A peer is behind', '节点落后'],
  FtlPeerBehindInTraces: ['The logs show that a peer is behind', '根据日志，节点落后'],
  FtlPeerDown: ['A peer is unreachable', '节点没有响应'],
  FtlPeerSilentInGossip: ['A peer receives no gossip messages', '节点未收到 gossip 消息'],
  FtlPeerStuck: ['A peer has stopped committing blocks', '节点停止提交区块'],
  FtlProbeFails: ['A node fails a probe', '节点未通过探测'],
  FtlVerificationFailed: ['The ledger fails verification', '账本未通过验证'],
  FtlRecordsAltered: ['A node’s records were altered', '节点的记录被更改'],
  FtlRecordsDropped: ['Trace records were dropped', '追踪记录丢失'],
  FtlRuleMatched: ['A custom rule has new findings', '自定义规则有新的问题'],
  FtlSourceFails: ['FTL cannot read a source', 'FTL 无法读取某个来源'],
  FtlStateDatabaseSlow: ['Writes to the state database are slow', '状态数据库写入缓慢'],
  FtlStoreFails: ['FTL’s store reports errors', 'FTL 的存储发生错误'],
  FtlTransactionsInvalid: ['Many transactions are invalid', '多笔交易无效'],
};

/** Whether it is one of FTL's alerts, all of which have a runbook. Does not load the runbooks. */
export const hasRunbook = (name: string): boolean => Object.hasOwn(ALERT_TITLES, name);

/** In the current language. Null if the alert is not one of FTL's. */
export function runbookTitle(name: string): string | null {
  const title = hasRunbook(name) ? ALERT_TITLES[name] : undefined;
  return title === undefined ? null : translated(title[0], title);
}

/** The title to show instead of an English summary. Null if the summary is in the reader's language, or if there is no title. */
export const alertTitle = (name: string): string | null => (currentLanguage() === 'en' ? null : runbookTitle(name));
