import { hash } from 'node:crypto';
import { z } from 'zod';
import { BoundedMap } from '#base/boundedMap.ts';
import { hex } from '#base/bytes.ts';
import { tryParseJson } from '#base/json.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { BlockSource } from '../../blocks/blockSource.ts';
import type { LedgerBlock } from '../../blocks/ledgerFile.ts';
import { ContentsSettings } from '../../contents/contentsSettings.ts';
import { keptContents } from '../../contents/keptContents.ts';
import { blockOptions } from '../../context.ts';
import type { FileLedger } from '../../history/fileLedger.ts';
import type { OpenedLedger } from '../../history/history.ts';
import { LedgerReader } from '../../history/ledger.ts';
import { resultOf } from '../../sources/blocksOfFile.ts';
import type { ContainerContext } from '../containerContext.ts';

/** The last block that was read from a channel of a peer. */
const LedgerPosition = z.object({
  file: z.int().min(0),
  offset: z.int().min(0),
  hash: z.string(),
  number: z.int(),
  /** The hash of the ledger's first block. */
  root: z.string(),
  /** The contents settings with which the block was read. */
  settings: z.string().optional(),
  /** Blocks up to this number are being read again for their contents. */
  backfill: z.int().optional(),
});
export type LedgerPosition = z.infer<typeof LedgerPosition>;

/** A channel of a peer. `key` names its read position, and `copy` is the peer's name. */
export interface LedgerName {
  readonly key: string;
  readonly copy: string;
  readonly channel: string;
}

const MAX_REMEMBERED = 20_000;

/** Receives the blocks of all peers' ledgers. Equal copies are decoded once, and a copy that differs is evidence. */
export class LedgerIntake {
  /** Number of blocks that were not copies. */
  decoded = 0;
  readonly #context: ContainerContext;
  /** The read positions are kept after a container is removed, because its volume may be used again. */
  readonly #positions = new Map<string, LedgerPosition>();
  readonly #pasts = new Map<string, OpenedLedger['past']>();
  readonly #seen = new BoundedMap<string, true>(MAX_REMEMBERED);
  readonly #settings: string | undefined;
  readonly #onlyContents: BlockSource;

  constructor(context: ContainerContext) {
    const { options, masks } = context;
    this.#context = context;
    this.#settings = options.contents && new ContentsSettings(options.contents).fingerprint;
    this.#onlyContents = new BlockSource({ ...blockOptions(options), maskObserver: masks, onlyContents: true });
  }

  /** Undefined if the ledger is to be read from its start. */
  positionOf(key: string): LedgerPosition | undefined {
    const last = this.#last(key);
    return last && !this.#lacksContents(last) ? last : undefined;
  }

  /** Moves the position to the newest blocks if many are unread. The ledger's name is its key. */
  async open(ledger: FileLedger, firstFile: number, signal: AbortSignal): Promise<void> {
    const { name: key } = ledger;
    const reader = new LedgerReader(ledger, signal);
    const hashAt = async (number: number) => hex((await reader.block(number))?.hash ?? new Uint8Array());
    const saved = this.#last(key);
    // If the file of the last block read has been dropped, all remaining files are new to FTL.
    const last = saved !== undefined && saved.number >= ledger.first ? saved : undefined;
    const isSame = last !== undefined && (await hashAt(last.number)) === last.hash;
    const isInOrder = last !== undefined && (!isSame || last.backfill !== undefined || this.#lacksContents(last));
    const position = { last: isSame ? (last.backfill ?? last.number) : undefined, isInOrder };
    const { past, passed } = await this.#context.history.open(ledger, position, signal);
    this.#pasts.set(key, past);
    if (passed !== undefined) {
      const { number } = passed;
      const { file, offset } = await ledger.placeOf(number);
      const root = last?.root ?? (await hashAt(ledger.first));
      this.#save(key, [], { file: firstFile + file, offset, hash: hex(passed.hash), number, root });
    }
  }

  async take({ key, copy, channel }: LedgerName, file: number, place: LedgerBlock): Promise<void> {
    const { block, offset } = place;
    this.#context.verification?.offer({ copy, channel, block, taking: 'collected' });
    const [last, { number }, blockHash] = [this.#last(key), block, hex(block.hash)];
    const root = last?.number === number - 1 ? last.root : blockHash;
    const stored = last?.root === root ? (last.backfill ?? (this.#lacksContents(last) ? last.number : -1)) : -1;
    const backfill = number < stored ? stored : undefined;
    const records = await this.#recordsOf(key, place, number <= stored);
    const noticed = this.#pasts.get(key)?.notice(block, records) ?? records;
    this.#save(key, noticed, { file, offset, hash: blockHash, number, root, backfill });
    await this.#context.pipeline.room();
  }

  #save(key: string, records: readonly StoredRecord[], place: Omit<LedgerPosition, 'settings'>): void {
    const position = { ...place, settings: this.#settings };
    this.#positions.set(key, position);
    this.#context.pipeline.addRecords(records, [key, JSON.stringify(position)]);
  }

  /** For a block that is already stored, returns only its contents, so that records deleted by retention are not restored. */
  async #recordsOf(key: string, place: LedgerBlock, isStored: boolean): Promise<readonly StoredRecord[]> {
    const { blocks, metrics, deadLetters, options } = this.#context;
    const { block, offset } = place;
    // Leave out the first metadata entry, which differs between peers: it has the signature of whichever orderer served the peer.
    const content = hash('sha256', Buffer.concat([block.hash, block.computedDataHash, ...block.metadata.slice(1)]));
    if (this.#seen.has(content)) {
      return [];
    }
    this.#seen.set(content, true);
    const result = await resultOf({ block }, isStored ? this.#onlyContents : blocks);
    if ('failure' in result) {
      deadLetters.add({ origin: { file: key, offset }, ...result.failure, line: '' });
      return [];
    }
    this.decoded++;
    metrics.blockFiles.inc();
    try {
      return isStored ? await keptContents(result.records, options, this.#context) : result.records;
    } catch (error) {
      // Forget the block, so that the next attempt does not skip it as a duplicate.
      this.#seen.delete(content);
      throw error;
    }
  }

  #lacksContents({ settings }: LedgerPosition): boolean {
    return this.#settings !== undefined && settings !== this.#settings;
  }

  #last(key: string): LedgerPosition | undefined {
    return (
      this.#positions.get(key) ?? LedgerPosition.safeParse(tryParseJson(this.#context.checkpoints.get(key) ?? '')).data
    );
  }
}
