import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import type { BlockSource } from '#node/deliver/blockSource.ts';
import { type Archive, type BlockObject, listBlockObjects } from '#node/ledger/archive/objectKeys.ts';
import { ArchiveError } from '#node/ledger/archive/objectStore.ts';
import { readVerified } from '#node/ledger/archive/verifiedCopy.ts';
import { decodeRecord, recordLength } from '#fabric/blockFiles/blockRecord.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { OBJECT_STORAGE } from '#node/tracing/party.ts';
import { textOfError } from '#base/errorText.ts';
import type { JoinedChannel } from './joinedChannel.ts';

/**
 * A network that was created again from the same genesis block has the same orderers, whose signatures are valid on the old blocks too.
 * Block 1 tells the two chains apart, so it must come from the network.
 */
const FIRST_BLOCK = 2;
/** Limits downloads, because an object is held in memory. No block file is larger. */
const MAX_OBJECT_BYTES = 256 * 1024 * 1024;
/** After this many useless objects, the bucket is not worth more downloads. */
const MAX_SKIPPED = 16;

export interface CatchUpModules {
  readonly channel: Pick<JoinedChannel, 'channelId' | 'height' | 'waitForBlock' | 'ledger'>;
  readonly archive: Archive;
  /** The orderers, or other peers. */
  readonly network: BlockSource;
  readonly onCommitted: (key: string, first: number, last: number) => void;
  /** @param key null if the bucket is not used any more */
  readonly onSkipped: (key: string | null, reason: string) => void;
}

interface Download extends BlockObject {
  readonly bytes: Uint8Array;
}

/**
 * Gives a channel the blocks that it lacks from the bucket, and all others from the network. The pipeline validates both alike. The
 * network is used whenever no object is at hand, so a slow or unreachable store delays nothing.
 */
export class CatchUpSource implements BlockSource {
  readonly #modules: CatchUpModules;
  readonly #skipped = new Set<string>();
  #objects: Promise<readonly BlockObject[]> | null = null;
  /** The key of the object whose blocks are in the pipeline. The pipeline never holds blocks from two sources at once. */
  #current: string | null = null;
  #next = 0;

  constructor(modules: CatchUpModules) {
    this.#modules = modules;
  }

  async *blocks(signal: AbortSignal): AsyncGenerator<ReceivedBlock, void> {
    const { channel, onCommitted } = this.#modules;
    this.#next = channel.height;
    this.#current = null;
    let coming = this.#download(this.#next, signal);
    for (;;) {
      const object = yield* this.#fromNetworkUntil(coming, signal);
      if (object === null || !(await this.#committed(signal))) {
        return;
      }
      const first = this.#next;
      const records = this.#recordsOf(object);
      coming = this.#download(first + records.length, signal);
      this.#current = object.key;
      for (const record of records) {
        const view = this.#decoded(object.key, record);
        if (view === null || signal.aborted) {
          break;
        }
        yield { view, sender: OBJECT_STORAGE };
        this.#next++;
      }
      if (!(await this.#committed(signal))) {
        return;
      }
      this.#current = null;
      if (this.#next > first) {
        onCommitted(object.key, first, this.#next - 1);
      }
    }
  }

  reject(block: number, reason: string): void {
    if (this.#current === null) {
      this.#modules.network.reject(block, reason);
    } else {
      this.#skip(this.#current, reason);
    }
  }

  configChanged(): void {
    this.#modules.network.configChanged();
  }

  /** @returns null if the source has ended */
  async *#fromNetworkUntil(
    coming: Promise<Download | null>,
    signal: AbortSignal,
  ): AsyncGenerator<ReceivedBlock, Download | null> {
    const turn = new AbortController();
    let object: Download | null = null;
    const endIfReady = (): void => {
      if (object !== null && this.#next >= FIRST_BLOCK) {
        turn.abort();
      }
    };
    const arrived = coming.then((download) => {
      object = download;
      return endIfReady();
    });
    // Wait one turn first: if the object was already downloaded, no connection to an orderer is needed.
    await Promise.race([arrived, new Promise(setImmediate)]);
    const ended = AbortSignal.any([signal, turn.signal]);
    for await (const block of ended.aborted ? [] : this.#modules.network.blocks(ended)) {
      yield block;
      this.#next++;
      endIfReady();
      if (ended.aborted) {
        break;
      }
    }
    return turn.signal.aborted ? object : null;
  }

  /** Waits for all blocks that were yielded. False if the iteration was aborted. */
  #committed(signal: AbortSignal): Promise<boolean> {
    return this.#modules.channel.waitForBlock(this.#next - 1, signal).then(
      () => !signal.aborted,
      () => false,
    );
  }

  /** Downloads an object with this block, or with a later block if the network was faster. Never rejects. */
  async #download(block: number, signal: AbortSignal): Promise<Download | null> {
    const { channel, archive, onSkipped } = this.#modules;
    try {
      const objects = await (this.#objects ??= listBlockObjects(archive, channel.channelId));
      while (!signal.aborted && this.#skipped.size < MAX_SKIPPED) {
        const wanted = Math.max(block, this.#next, FIRST_BLOCK);
        const object = objects.find(
          ({ key, size, first, last }) =>
            first <= wanted && wanted <= last && size <= MAX_OBJECT_BYTES && !this.#skipped.has(key),
        );
        if (object === undefined) {
          break;
        }
        try {
          return { ...object, bytes: await readVerified(archive.store, object.key, object) };
        } catch (error) {
          if (!(error instanceof ArchiveError) || error.code === 'unavailable') {
            throw error;
          }
          this.#skip(object.key, error.message);
        }
      }
    } catch (error) {
      this.#objects = Promise.resolve([]);
      if (!signal.aborted) {
        onSkipped(null, textOfError(error));
      }
    }
    return null;
  }

  /** The object's records from the next block on; empty if they do not continue the chain. */
  #recordsOf({ key, bytes, first, last }: Download): readonly Uint8Array[] {
    if (this.#next < first || this.#next > last) {
      return [];
    }
    try {
      const records = splitRecords(bytes, last - first + 1).slice(this.#next - first);
      const { number, previousHash } = decodeRecord(records[0] as Uint8Array).parts;
      if (number === this.#next && Buffer.compare(previousHash, this.#modules.channel.ledger.blocks.lastHash) === 0) {
        return records;
      }
      this.#skip(key, `its block ${this.#next} belongs to another chain`);
    } catch (error) {
      this.#skip(key, textOfError(error));
    }
    return [];
  }

  #decoded(key: string, record: Uint8Array): BlockView | null {
    try {
      // Copy the record, so that a retained block does not keep the whole object in memory.
      return BlockView.fromParts(decodeRecord(record.slice()).parts);
    } catch (error) {
      this.#skip(key, textOfError(error));
      return null;
    }
  }

  #skip(key: string, reason: string): void {
    this.#skipped.add(key);
    this.#modules.onSkipped(key, reason);
  }
}

/** @throws Error unless the bytes begin with this many records */
function splitRecords(bytes: Uint8Array, count: number): readonly Uint8Array[] {
  const records: Uint8Array[] = [];
  for (let at = 0; records.length < count; ) {
    const prefix = recordLength(bytes.subarray(at));
    if (prefix === null || prefix.length === 0 || at + prefix.size + prefix.length > bytes.length) {
      throw new Error('it has fewer blocks than its name says');
    }
    at += prefix.size + prefix.length;
    records.push(bytes.subarray(at - prefix.length, at));
  }
  return records;
}
