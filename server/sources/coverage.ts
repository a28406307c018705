import type { FoundNode } from '#trace/checkpoints/inventory.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { UNKNOWN_TARGET } from '../monitoring/scraping/scraper.ts';
import type { Coverage, NodeSources } from './schemas.ts';

const TEXTS = defineTexts('coverage', {
  log: ['Add its log with --docker, --kubernetes or --logs.', '请通过 --docker、--kubernetes 或 --logs 添加其日志。'],
  blocks: [
    'Add the blocks of {channels} with --profile and --wallet, or with --blocks.',
    '请通过 --profile 和 --wallet，或通过 --blocks 添加 {channels} 的区块。',
  ],
  metrics: ['Add its operations port with --operations.', '请通过 --operations 添加其运维端口。'],
  gone: [
    'Its container has exited, and FTL no longer finds it. If this was not planned, start the node again.',
    '其容器已退出，FTL 已找不到该容器。如果这不是计划内的操作，请重新启动该节点。',
  ],
});

/** What the sources and the records say about a node. */
export interface KnownNode extends FoundNode {
  readonly summary: NodeSummary | undefined;
}

const READ: Coverage = { state: 'read', step: null };
export const NONE: Coverage = { state: 'none', step: null };
const lacking = (step: Text): Coverage => ({ state: 'lacking', step: messageOf(step) });

/** Tolerance for the exit time, which is rounded, and comes from another clock if the container was removed. */
const EXIT_SLACK_MS = 1000;

/** Null unless the node's container has exited and is no longer listed. A later record shows that the node runs elsewhere. */
export function goneCoverage(
  { container, summary }: KnownNode,
  exitedAt: number | undefined,
): Pick<NodeSources, 'log' | 'blocks' | 'metrics'> | null {
  const lastRecordAt = summary?.lastSeenAt ?? null;
  const isGone =
    container === undefined &&
    exitedAt !== undefined &&
    (lastRecordAt === null || Date.parse(lastRecordAt) <= exitedAt + EXIT_SLACK_MS);
  return isGone
    ? { log: { ...lacking(TEXTS.gone()), lastRecordAt }, blocks: { ...NONE, channels: [] }, metrics: NONE }
    : null;
}

export function logCoverage({ container, lacks, summary }: KnownNode): NodeSources['log'] {
  const isRead = container === undefined ? summary?.observed === true : lacks.log === undefined;
  return { ...(isRead ? READ : lacking(lacks.log ?? TEXTS.log())), lastRecordAt: summary?.lastSeenAt ?? null };
}

/**
 * @param collected the channels whose blocks FTL reads from any node
 * @param inBlocks further channels, whose blocks name the node
 */
export function blockCoverage(
  node: KnownNode,
  collected: ReadonlySet<string>,
  inBlocks: readonly string[],
): NodeSources['blocks'] {
  const logged = (node.summary?.channels ?? []).map(({ channel }) => channel);
  const joined = new Set([...node.channels, ...logged, ...inBlocks]);
  const channels = [...joined.intersection(collected)].toSorted();
  const missing = [...joined.difference(collected)].toSorted();
  const lack = node.lacks.blocks ?? (missing.length > 0 ? TEXTS.blocks({ channels: { list: missing } }) : null);
  return { ...(lack === null ? (channels.length > 0 ? READ : NONE) : lacking(lack)), channels };
}

export function metricsCoverage({ container, lacks, operations }: KnownNode, trouble = UNKNOWN_TARGET): Coverage {
  const { problem, problemTranslations: translations } = trouble;
  if (container?.isRunning === false) {
    return NONE;
  }
  if (problem === null) {
    return READ;
  }
  if (lacks.metrics !== undefined) {
    return lacking(lacks.metrics);
  }
  if (problem !== UNKNOWN_TARGET.problem) {
    return { state: 'lacking', step: { message: problem, ...(translations && { translations }) } };
  }
  // A known address is not reported as lacking, because it simply has no metrics until its first scrape.
  return operations === undefined ? lacking(TEXTS.metrics()) : NONE;
}
