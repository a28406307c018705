import type { Logger } from 'pino';
import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import { CONTENTS_MARK_PREFIX, type ContentsMark, parseContentsMark } from '#trace/checkpoints/contentsMarks.ts';
import { BlockSource } from '../blocks/blockSource.ts';
import { blockOptions } from '../context.ts';
import { channelsRead, DELIVER_DEFAULTS, DELIVER_KEY_PREFIX } from '../deliver/deliverSource.ts';
import type { CollectorOptions } from '../openSources.ts';
import type { RecordPipeline } from '../pipeline/recordPipeline.ts';
import { ContentsSettings, type MaskObserver } from './contentsSettings.ts';
import { type EarlierBlocks, earlierOfChannel, earlierOfFiles } from './earlierBlocks.ts';
import { keptContents } from './keptContents.ts';
import { BLOCK_KEY_PREFIX } from '../sources/blockFiles.ts';
import type { RecordStore } from '../pipeline/storeWriter.ts';

interface Modules {
  readonly pipeline: RecordPipeline;
  readonly masks: MaskObserver;
  readonly store: Pick<RecordStore, 'checkpoints' | 'contents'>;
  readonly logger: Logger;
  readonly clock: () => number;
}

/**
 * Reads earlier blocks again when contents are switched on, or their settings change. It runs beside the sources, so that new blocks do not
 * wait, and writes only contents, so that records which retention has deleted are not restored.
 */
export class ContentsBackfill {
  readonly #options: CollectorOptions;
  readonly #modules: Modules;
  readonly #stop = new AbortController();
  readonly #running: Promise<void>[] = [];
  readonly #reading = new Set<EarlierBlocks>();

  constructor(options: CollectorOptions, modules: Modules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** Must finish before the sources start, so that no block is stored with settings that the checkpoints do not record. */
  async start(): Promise<void> {
    const { contents, deliver = [], blocks = [], profile = [] } = this.#options;
    const ofProfiles =
      profile.length === 0 ? [] : (await import('../profile/readProfile.ts')).profileTargets(this.#options);
    const { store, pipeline } = this.#modules;
    const checkpoints = new Map([
      ...(await store.checkpoints(BLOCK_KEY_PREFIX)),
      ...(await store.checkpoints(DELIVER_KEY_PREFIX)),
      ...(await store.checkpoints(CONTENTS_MARK_PREFIX)),
    ]);
    const settings = contents && new ContentsSettings(contents).fingerprint;
    for (const source of [
      ...[...deliver, ...ofProfiles].flatMap((target) =>
        (target.channels ?? channelsRead(target, checkpoints)).map((channel) =>
          earlierOfChannel(target, channel, checkpoints),
        ),
      ),
      ...blocks.map((pattern) => earlierOfFiles(pattern, checkpoints)),
    ]) {
      const key = CONTENTS_MARK_PREFIX + source.key;
      const saved = parseContentsMark(checkpoints.get(key));
      const mark =
        settings === undefined
          ? null
          : saved?.settings === settings
            ? saved
            : { settings, read: 0, total: await source.total() };
      if (mark !== saved) {
        pipeline.mark({ checkpoint: () => [key, mark === null ? '' : JSON.stringify(mark)] });
      }
      if (mark !== null && mark.read < mark.total) {
        this.#running.push(this.#run(source, key, mark));
      }
    }
  }

  /** Like the sources, the backfill ignores a node that is unreachable. */
  get caughtUp(): boolean {
    return this.#reading.size === 0;
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await Promise.all(this.#running);
  }

  /** Never rejects. */
  async #run(source: EarlierBlocks, key: string, from: ContentsMark): Promise<void> {
    const { pipeline, masks, logger, clock } = this.#modules;
    const { signal } = this.#stop;
    const blocks = new BlockSource({ ...blockOptions(this.#options), maskObserver: masks, onlyContents: true });
    const began = clock();
    let [mark, failures] = [from, 0];
    logger.info({ source: source.key }, 'reading earlier blocks again for their contents');
    while (!signal.aborted && mark.read < mark.total) {
      this.#reading.add(source);
      try {
        for await (const { records, progress } of source.read(mark, blocks, signal)) {
          const kept = await keptContents(records, this.#options, this.#modules);
          [mark, failures] = [{ settings: mark.settings, began, ...progress }, 0];
          pipeline.addRecords(kept, [key, JSON.stringify(mark)]);
          await pipeline.room();
          signal.throwIfAborted();
        }
        logger.info({ source: source.key }, 'read all earlier blocks for their contents');
      } catch (error) {
        // Warn only after several failures, because a node that starts together with FTL is briefly unreachable.
        if (++failures === WARN_AT_FAILURE && !signal.aborted) {
          logger.warn(
            { source: source.key, reason: textOfError(error) },
            'failed to read earlier blocks again, retrying',
          );
        }
        this.#reading.delete(source);
        const { retryMs, maxRetryMs } = DELIVER_DEFAULTS;
        await sleep(backoffDelay(failures, { firstMs: retryMs, maxMs: maxRetryMs }), signal);
      }
    }
    this.#reading.delete(source);
  }
}

const WARN_AT_FAILURE = 5;
