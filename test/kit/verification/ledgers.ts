import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { common } from '@hyperledger/fabric-protos';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { ledgerBlocks } from '#collector/blocks/ledgerFile.ts';
import { importAll } from '#collector/importAll.ts';
import type { ImportOptions } from '#collector/options.ts';
import { encodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { readReliance } from '#server/dashboard/readReliance.ts';
import type { Answer, DashboardPeriod, Topic } from '#server/dashboard/schemas.ts';
import type { TraceStore, UserStore } from '#store/traceStore.ts';
import { importedPathMarks } from '#trace/checkpoints/importedPaths.ts';
import { unpackBlocks } from '../blocks/packedBlocks.ts';
import { vectorPath } from '../setup/vectorPath.ts';

export const ALWAYS: DashboardPeriod = { from: '1970-01-01T00:00:00.000Z', to: '2100-01-01T00:00:00.000Z' };

/** The blocks of a vector: a folder of block files, a ledger file, or packed blocks. */
export async function ledgerOf(vector: string): Promise<BlockView[]> {
  const path = vectorPath(vector);
  if (vector.includes('blockfile')) {
    return Array.fromAsync(ledgerBlocks(path), ({ block }) => block);
  }
  const unpack = vector.endsWith('.gz') ? gunzipSync : vector.endsWith('.br') ? brotliDecompressSync : null;
  const all = unpack
    ? unpackBlocks(unpack(readFileSync(path)))
    : readdirSync(path).map((name) => readFileSync(join(path, name)));
  return all.map((bytes) => BlockView.fromBytes(bytes)).toSorted((one, other) => one.number - other.number);
}

export const ledgerBytes = (blocks: readonly BlockView[]): Buffer =>
  Buffer.concat(blocks.map((block) => encodeRecord(block).record));

/** Returns the folder. */
export function writeLedger(folder: string, blocks: readonly BlockView[] | Uint8Array): string {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'blockfile_000000'), blocks instanceof Uint8Array ? blocks : ledgerBytes(blocks));
  return folder;
}

/** Returns the folder. */
export function writeBlockFiles(folder: string, blocks: readonly BlockView[]): string {
  mkdirSync(folder, { recursive: true });
  blocks.forEach(({ number, bytes }) => writeFileSync(join(folder, `${number}.block`), bytes));
  return folder;
}

export function withCode(block: BlockView, index: number, code: number): BlockView {
  const at = common.BlockMetadataIndex.TRANSACTIONS_FILTER;
  return block.withMetadata(block.metadata.with(at, block.transactionsFilter.with(index, code)));
}

/** Imports as the command does. */
export async function importInto(
  store: TraceStore,
  paths: readonly string[],
  more: Partial<ImportOptions> = {},
): Promise<void> {
  await importAll({ paths, ...more }, { store, registry: new Registry(), logger: pino({ level: 'silent' }) });
  await store.append([], importedPathMarks(paths));
}

export interface Answers extends Record<Topic | 'verdict', Answer> {
  /** The facts with this answer. */
  readonly told: (answer: Answer | null, topic?: Topic) => string[];
}

export async function answersOf(store: UserStore, period = ALWAYS): Promise<Answers> {
  const { verdict, answers } = await readReliance({ store }, period);
  return {
    ...(Object.fromEntries(answers.map(({ topic, answer }) => [topic, answer])) as Record<Topic, Answer>),
    verdict: verdict.answer,
    told: (answer, topic) =>
      answers
        .filter((one) => (topic === undefined ? one.topic !== 'creators' : one.topic === topic))
        .flatMap(({ facts }) => facts.filter((fact) => fact.answer === answer).map(({ message }) => message)),
  };
}
