import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import { isSighting } from '#collector/history/earlierFacts.ts';
import type { HistoryOptions } from '#collector/history/historyOptions.ts';
import { importAll, type ImportResult } from '#collector/importAll.ts';
import { encodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { type ChannelHistory, joinHistory } from '#trace/checkpoints/history.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { vectorPath } from '../setup/vectorPath.ts';
import { CollectorRig, range } from './collectorRig.ts';
import { MemoryPlatform } from './memoryPlatform.ts';

/** Limits so small that the recorded ledgers count as long. */
export const SMALL_LIMITS = { longBlocks: 10, longTransactions: 10, sliceTransactions: 5, batchBytes: 150_000 };
const IN_CONTAINER = '/var/hyperledger/production/ledgersData/chains/chains/trade';

export const recordedLedger = (network: string): BlockView[] =>
  readdirSync(vectorPath(network, 'blocks')).map((_, number) =>
    BlockView.fromBytes(readFileSync(vectorPath(network, 'blocks', `trade_${number}.block`))),
  );

/** Returns the blocks' records by ID. For the sightings of an identity or certificate, only the earliest time is compared. */
export function comparable(records: Iterable<StoredRecord>): Record<string, string> {
  const all: Record<string, string> = {};
  for (const one of [...records].filter(({ record }) => record.ftl.source === 'block')) {
    const { ftl, '@timestamp': time } = one.record;
    const [key, value] = isSighting(one) ? [JSON.stringify(ftl), time] : [one.id, JSON.stringify(one.record)];
    all[key] = [value, all[key] ?? value].toSorted()[0]!;
  }
  return all;
}

export function oldestFirst(blocks: readonly BlockView[]): Record<string, string> {
  const source = new BlockSource();
  return comparable(blocks.flatMap((block) => source.recordsOf(block)));
}

/** A collector of the channel `trade`, from ledger files in a folder or in a container. */
export class HistoryRig extends CollectorRig implements AsyncDisposable {
  /** The number of transactions that the store reports as waiting for summaries. */
  backlog = 0;
  backlogReads = 0;
  readonly #write: (name: string, bytes: Uint8Array) => void;

  constructor(place: 'folder' | 'container') {
    super();
    const backlog = async () => {
      this.backlogReads++;
      return { transactions: this.backlog, oldestAt: null };
    };
    this.modules = { store: Object.assign(this.store, { backlog }), summaries: { wake: () => {}, idle: true } };
    if (place === 'folder') {
      mkdirSync(this.path('trade'));
      this.options = { logs: [], blocks: [this.path('trade')], history: SMALL_LIMITS };
      this.#write = (name, bytes) => writeFileSync(this.path('trade', name), bytes);
    } else {
      const platform = new MemoryPlatform();
      const { files } = platform.add({ name: 'peer0' });
      this.options = { logs: [], docker: true, history: SMALL_LIMITS };
      this.modules = { ...this.modules, platform };
      this.#write = (name, bytes) => files.set(`${IN_CONTAINER}/${name}`, bytes);
    }
  }

  write(blocks: readonly BlockView[], perFile = 20): void {
    for (const [file, own] of Map.groupBy(blocks, ({ number }) => Math.floor(number / perFile))) {
      const bytes = Buffer.concat(own.map((block) => encodeRecord(block).record));
      this.#write(`blockfile_${String(file).padStart(6, '0')}`, bytes);
    }
  }

  /** Runs until all blocks are read, and returns the number of dead letters. */
  async run(history: Partial<HistoryOptions> = {}): Promise<number> {
    const collector = await this.start({ history: { ...SMALL_LIMITS, ...history } });
    await collector.untilCaughtUp();
    await this.stop();
    return collector.status().deadLetters;
  }

  import(history: Partial<HistoryOptions> = {}): Promise<ImportResult> {
    const modules = { store: this.store, registry: new Registry(), logger: pino({ level: 'silent' }) };
    return importAll({ paths: [this.path('trade')], history }, modules);
  }

  /** Returns the numbers of the blocks that have a record of this point, in ascending order. */
  blocksWith(point = 'block.header'): number[] {
    const own = this.store.records.values().filter(({ record }) => record.ftl.point === point);
    return [...new Set(own.map(({ record }) => record.ftl.block!.number))].toSorted((a, b) => a - b);
  }

  get history(): ChannelHistory | undefined {
    return joinHistory(this.store.saved, Date.now())[0];
  }

  get unread(): number[] {
    return this.history?.unread.flatMap(({ from, to }) => range(from, to + 1)) ?? [];
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.remove();
  }
}
