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

type Query = Omit<Panel, 'id' | 'title'>;
const gauge = (metric: string, unit: PanelUnit, by: Panel['by'] = null): Query => ({ unit, metric, how: 'gauge', by });
const rate = (metric: string, by: Panel['by'] = null): Query => ({ unit: 'perSecond', metric, how: 'rate', by });
const mean = (metric: string, by: string): Query => ({ unit: 'seconds', metric, how: 'mean', by });

const BOTH: readonly Panel[] = [
  { id: 'cpu', title: ['CPU usage', 'CPU 使用量'], ...rate('process_cpu_seconds_total'), unit: 'cores' },
  { id: 'memory', title: ['Memory', '内存'], ...gauge('process_resident_memory_bytes', 'bytes') },
  { id: 'height', title: ['Block height', '区块高度'], ...gauge('ledger_blockchain_height', 'blocks', 'channel') },
];

const PEER: readonly Panel[] = [
  {
    id: 'commit',
    title: ['Time to commit a block', '提交一个区块的时间'],
    ...mean('gossip_state_commit_duration', 'channel'),
  },
  {
    id: 'endorse',
    title: ['Time to endorse a proposal', '背书一个提案的时间'],
    ...mean('endorser_proposal_duration', 'chaincode'),
  },
  {
    id: 'transactions',
    title: ['Transactions committed, by code', '已提交的交易，按验证码'],
    ...rate('ledger_transaction_count', 'validation_code'),
  },
  {
    id: 'gossipBuffer',
    title: ['Blocks in the gossip payload buffer', 'gossip 缓冲区中的区块'],
    ...gauge('gossip_payload_buffer_size', 'blocks', 'channel'),
  },
  {
    id: 'gossipOverflow',
    title: ['Gossip messages dropped (buffer full)', '丢弃的 gossip 消息（缓冲区已满）'],
    ...rate('gossip_comm_overflow_count'),
  },
];

const ORDERER: readonly Panel[] = [
  {
    id: 'enqueue',
    title: ['Time to enqueue a transaction', '一笔交易的入队时间'],
    ...mean('broadcast_enqueue_duration', 'channel'),
  },
  {
    id: 'broadcasts',
    title: ['Transactions received, by status', '收到的交易，按状态'],
    ...rate('broadcast_processed_count', 'status'),
  },
  {
    id: 'blockWrite',
    title: ['Time to write a block', '写入一个区块的时间'],
    ...mean('ledger_blockstorage_commit_time', 'channel'),
  },
];

export const PANELS: readonly Panel[] = [...BOTH, ...PEER, ...ORDERER];

interface ContainerPanel extends Pick<Panel, 'id' | 'title' | 'unit' | 'metric'> {
  readonly used: UsageColumn;
  readonly limit?: UsageColumn;
}

export const CONTAINER_PANELS: readonly ContainerPanel[] = [
  {
    id: 'containerCpu',
    title: ['Container CPU usage', '容器 CPU 使用量'],
    unit: 'cores',
    metric: 'container.cpu.usage',
    used: 'cpuCores',
  },
  {
    id: 'containerThrottling',
    title: ['Container CPU throttling, % of the time', '容器 CPU 受限时间占比（%）'],
    unit: 'count',
    metric: 'container.cpu.throttled',
    used: 'throttledPercent',
  },
  {
    id: 'containerMemory',
    title: ['Container memory', '容器内存'],
    unit: 'bytes',
    metric: 'container.memory.usage',
    used: 'memoryBytes',
    limit: 'memoryLimitBytes',
  },
  {
    id: 'containerDisk',
    title: ['Container disk', '容器磁盘'],
    unit: 'bytes',
    metric: 'container.filesystem.usage',
    used: 'diskUsedBytes',
    limit: 'diskCapacityBytes',
  },
];

/** Minimum window of rates and means, in seconds. */
export const WINDOW_S = 60;
/** The maximum number of lines in a panel, because the number of chaincodes is unlimited. */
export const MAX_LINES = 12;

export function panelsOf(kind: 'peer' | 'orderer'): readonly Panel[] {
  return [...BOTH, ...(kind === 'peer' ? PEER : ORDERER)];
}
