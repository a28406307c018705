import { basename, dirname, resolve } from 'node:path';
import type { Summaries } from '#store/summaryLoop.ts';
import { type BlockOptions, BlockSource } from './blocks/blockSource.ts';
import { MaskWatch } from './contents/maskWatch.ts';
import { createStreamDecoder } from './decoders/registry.ts';
import { History } from './history/history.ts';
import { HISTORY_DEFAULTS } from './history/historyOptions.ts';
import { LineKeeper } from './lines/lineKeeper.ts';
import { type CollectorMetrics, createCollectorMetrics, type FileLag } from './metrics.ts';
import { type NodeEntry, parseNodes } from './nodesFile.ts';
import type { CollectorModules, CommonOptions } from './options.ts';
import { DEAD_LETTER_DEFAULTS, DeadLetters } from './pipeline/deadLetters.ts';
import { PIPELINE_DEFAULTS, type PipelineOptions, RecordPipeline } from './pipeline/recordPipeline.ts';
import type { RecordStore } from './pipeline/storeWriter.ts';
import type { VerifiedStore } from './verification/catchUp.ts';
import { Verification } from './verification/verification.ts';

/** The modules that `startCollector` and `importAll` share. */
export interface CollectorContext {
  readonly nodes: readonly NodeEntry[];
  readonly metrics: CollectorMetrics;
  readonly deadLetters: DeadLetters;
  readonly pipeline: RecordPipeline;
  readonly blocks: BlockSource;
  readonly history: History;
  readonly verification: Verification | undefined;
  readonly masks: MaskWatch;
  readonly ignore: (path: string) => boolean;
  readonly clock: () => number;
}

export type ModulesWithSummaries = CollectorModules & { readonly summaries: Summaries };

export function createContext(
  options: CommonOptions,
  modules: ModulesWithSummaries,
  lags: () => Iterable<FileLag>,
  writer: Partial<PipelineOptions> = {},
): CollectorContext {
  const nodes = parseNodes(options.nodes);
  const clock = modules.clock ?? Date.now;
  const { format = 'auto', checkRecords = true } = options;
  const { logger, store } = modules;
  const gauges = { queued: () => 0, lags };
  const metrics = createCollectorMetrics(modules.registry, gauges);
  const letters = options.deadLetters;
  const letterFile = letters === undefined ? null : { ...DEAD_LETTER_DEFAULTS, ...letters };
  const deadLetters = new DeadLetters(letterFile, { metrics, logger, clock });
  const lines = options.lines && new LineKeeper(options.lines, { logger, clock });
  const pipeline = new RecordPipeline(
    {
      ...PIPELINE_DEFAULTS,
      ...writer,
      ...(options.batchRecords === undefined ? {} : { maxRecords: options.batchRecords }),
      ...(options.retryMs === undefined ? {} : { backoffMs: options.retryMs }),
      ...(options.queueBatches === undefined ? {} : { maxQueued: options.queueBatches }),
    },
    {
      store,
      summaries: modules.summaries,
      round: modules.round,
      createDecoder: (stream, snapshot) => createStreamDecoder(format, { ...stream, checkRecords }, snapshot),
      deadLetters,
      lines,
      metrics,
      logger,
      clock,
    },
  );
  gauges.queued = () => pipeline.queued;
  const masks = new MaskWatch(options.contents?.masks ?? options.masksWithoutContents ?? [], pipeline);
  const newDecoder = () => new BlockSource({ ...blockOptions(options), maskObserver: masks });
  const blocks = newDecoder();
  const verification =
    options.verification &&
    new Verification(options.verification, {
      store: store as RecordStore & VerifiedStore,
      openVerifier: modules.openVerifier,
      save(records, marks) {
        pipeline.addRecords(records);
        marks.forEach((mark) => pipeline.mark(mark));
      },
      logger,
      clock,
    });
  const history = new History(
    { ...HISTORY_DEFAULTS, ...options.history },
    { store, pipeline, blocks, newDecoder, verification, deadLetters, metrics, logger, clock },
  );
  const ignore = ownFiles(letters?.path, options.lines?.path);
  return { nodes, metrics, deadLetters, pipeline, blocks, history, verification, masks, ignore, clock };
}

export function blockOptions({ contents }: CommonOptions): BlockOptions {
  return { ...(contents && { contents }) };
}

/** Excludes the collector's own files of dead letters and lines. */
function ownFiles(...paths: readonly (string | undefined)[]): (path: string) => boolean {
  const own = paths.filter((one) => one !== undefined).map((one) => resolve(one));
  return (path) => own.some((one) => dirname(path) === dirname(one) && basename(path).startsWith(basename(one)));
}
