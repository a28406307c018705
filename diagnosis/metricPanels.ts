import type { UsageColumn } from '#trace/checkpoints/usageHistory.ts';
import type { Template } from '#trace/texts/templates.ts';

export type PanelUnit = 'cores' | 'bytes' | 'blocks' | 'seconds' | 'perSecond' | 'count';

/**
 * A chart of one metric of a node. `gauge`: its value. `rate`: the counter's increase per second. `mean`: the mean of a histogram. The
 * metric names are Fabric's.
 */
export interface Panel {
  readonly id: string;
  readonly title: Template;
  readonly unit: PanelUnit;
  readonly metric: string;
  readonly how: 'gauge' | 'rate' | 'mean';
  /** Label that splits the panel into lines; null for a single line. */
  readonly by: string | null;
}

const TITLES = {
  cpu: ['CPU usage', 'CPU 使用量'],
  memory: ['Memory', '内存'],
  height: ['Block height', '区块高度'],
  commit: ['Time to commit a block', '提交一个区块的时间'],
  endorse: ['Time to endorse a proposal', '背书一个提案的时间'],
  transactions: ['Transactions committed, by code', '已提交的交易，按验证码'],
  gossipBuffer: ['Blocks in the gossip payload buffer', 'gossip 缓冲区中的区块'],
  gossipOverflow: ['Gossip messages dropped (buffer full)', '丢弃的 gossip 消息（缓冲区已满）'],
  enqueue: ['Time to enqueue a transaction', '一笔交易的入队时间'],
  broadcasts: ['Transactions received, by status', '收到的交易，按状态'],
  blockWrite: ['Time to write a block', '写入一个区块的时间'],
  containerCpu: ['Container CPU usage', '容器 CPU 使用量'],
  containerThrottling: ['Container CPU throttling, % of the time', '容器 CPU 受限时间占比（%）'],
  containerMemory: ['Container memory', '容器内存'],
  containerDisk: ['Container disk', '容器磁盘'],
} satisfies Record<string, Template>;

type Id = keyof typeof TITLES;

function gauge(id: Id, metric: string, unit: PanelUnit, by: Panel['by'] = null): Panel {
  return { id, title: TITLES[id], unit, metric, how: 'gauge', by };
}
const rate = (id: Id, metric: string, by?: string): Panel => ({ ...gauge(id, metric, 'perSecond', by), how: 'rate' });
const mean = (id: Id, metric: string, by: string): Panel => ({ ...gauge(id, metric, 'seconds', by), how: 'mean' });

const BOTH: readonly Panel[] = [
  { ...rate('cpu', 'process_cpu_seconds_total'), unit: 'cores' },
  gauge('memory', 'process_resident_memory_bytes', 'bytes'),
  gauge('height', 'ledger_blockchain_height', 'blocks', 'channel'),
];

const PEER: readonly Panel[] = [
  mean('commit', 'gossip_state_commit_duration', 'channel'),
  mean('endorse', 'endorser_proposal_duration', 'chaincode'),
  rate('transactions', 'ledger_transaction_count', 'validation_code'),
  gauge('gossipBuffer', 'gossip_payload_buffer_size', 'blocks', 'channel'),
  rate('gossipOverflow', 'gossip_comm_overflow_count'),
];

const ORDERER: readonly Panel[] = [
  mean('enqueue', 'broadcast_enqueue_duration', 'channel'),
  rate('broadcasts', 'broadcast_processed_count', 'status'),
  mean('blockWrite', 'ledger_blockstorage_commit_time', 'channel'),
];

export const PANELS: readonly Panel[] = [...BOTH, ...PEER, ...ORDERER];

function usage(id: Id, metric: string, unit: PanelUnit, used: UsageColumn, limit?: UsageColumn) {
  return { id, title: TITLES[id], unit, metric, used, ...(limit && { limit }) };
}

export const CONTAINER_PANELS = [
  usage('containerCpu', 'container.cpu.usage', 'cores', 'cpuCores'),
  usage('containerThrottling', 'container.cpu.throttled', 'count', 'throttledPercent'),
  usage('containerMemory', 'container.memory.usage', 'bytes', 'memoryBytes', 'memoryLimitBytes'),
  usage('containerDisk', 'container.filesystem.usage', 'bytes', 'diskUsedBytes', 'diskCapacityBytes'),
];

/** Minimum window of rates and means, in seconds. */
export const WINDOW_S = 60;
/** The maximum number of lines in a panel, because the number of chaincodes is unlimited. */
export const MAX_LINES = 12;

export function panelsOf(kind: 'peer' | 'orderer'): readonly Panel[] {
  return [...BOTH, ...(kind === 'peer' ? PEER : ORDERER)];
}
