import { orAborted } from '#base/race.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import { createContext } from './context.ts';
import { removeCollectorMetrics } from './metrics.ts';
import { type NodeEntry, nodeRecords, selfOf } from './nodesFile.ts';
import { type CollectorModules, type ImportOptions, pick } from './options.ts';
import { LOG_END_PREFIX, logEndKey, readLogEnds } from '#trace/checkpoints/logEnds.ts';
import { WRITER_DEFAULTS } from './pipeline/storeWriter.ts';
import { FILE_TAIL_DEFAULTS } from './sources/fileTail.ts';
import { type ImportedFiles, importFiles } from './sources/importFiles.ts';
import { listFiles } from './sources/listFiles.ts';
import { streamPathOf } from './sources/rotation.ts';
import { storeMetricDump } from './sources/storeMetricDump.ts';
import { summariseAll } from './summariseAll.ts';

export interface ImportResult extends ImportedFiles {
  readonly added: number;
  /** Records that were already in the store. */
  readonly known: number;
  readonly deadLetters: number;
  /** Masks that have found no field, neither in this import nor earlier in this store. */
  readonly unmatchedMasks: readonly string[];
}

/** How long an import waits for a failing store. A collector that follows files waits forever. */
const IMPORT_GIVE_UP_MS = 60_000;

/**
 * Reads files once, to the end. Importing a file again, or a file that is also followed, adds no records.
 * @throws CollectorError `no_such_file`, `bad_nodes_file`, `store_failed`, `aborted`
 */
export async function importAll(options: ImportOptions, modules: CollectorModules): Promise<ImportResult> {
  // Update the summaries once at the end, because the records of a trace come from several files.
  const summaries = { wake: () => {}, idle: true };
  const giveUpMs = options.giveUpMs ?? IMPORT_GIVE_UP_MS;
  // An import reads oldest first, because nobody is waiting for its newest blocks.
  const history = { ...options.history, longBlocks: Infinity };
  const verification = { path: null, ...options.verification, blockPaths: options.paths };
  const context = createContext({ ...options, history, verification }, { ...modules, summaries }, () => [], {
    giveUpMs,
  });
  const { pipeline, deadLetters, nodes, masks } = context;
  const abort = () => pipeline.abort();
  options.signal?.addEventListener('abort', abort, { once: true });
  try {
    if (nodes.length > 0) {
      pipeline.addRecords(nodeRecords(nodes, context.clock()));
    }
    await masks.resume(modules.store);
    await context.history.resume();
    const owners = await ownersOf(nodes);
    const ends = readLogEnds(await modules.store.checkpoints(LOG_END_PREFIX));
    const files = await importFiles(
      {
        ...FILE_TAIL_DEFAULTS,
        ...pick(options, ['maxLineBytes', 'readBytes', 'onProgress', 'signal']),
        paths: options.paths,
        ignore: context.ignore,
        selfOf: (path) => owners.get(path),
        storeMetrics: (dump) => storeMetricDump(modules.store, dump),
        onLogEnd: (writer, at) => {
          ends.set(writer, Math.max(at, ends.get(writer) ?? at));
          pipeline.mark({ checkpoint: () => [logEndKey(writer), new Date(ends.get(writer)!).toISOString()] });
        },
      },
      context,
    );
    masks.settle();
    await pipeline.written();
    await orAborted(context.verification!.settle(), options.signal).catch(() => {});
    await context.verification!.stop();
    await pipeline.drain();
    const backoffMs = options.retryMs ?? WRITER_DEFAULTS.backoffMs;
    await summariseAll({ ...WRITER_DEFAULTS, backoffMs, giveUpMs }, modules, options.signal);
    return { ...files, ...pipeline.totals, deadLetters: deadLetters.count, unmatchedMasks: masks.unmatched };
  } catch (error) {
    pipeline.abort();
    await context.verification!.stop();
    throw error;
  } finally {
    options.signal?.removeEventListener('abort', abort);
    removeCollectorMetrics(modules.registry);
  }
}

async function ownersOf(nodes: readonly NodeEntry[]): Promise<ReadonlyMap<string, PartialIdentity>> {
  const owners = new Map<string, PartialIdentity>();
  for (const node of nodes) {
    for (const file of await listFiles(node.logs)) {
      owners.set(file, selfOf(node));
      owners.set(streamPathOf(file), selfOf(node));
    }
  }
  return owners;
}
