import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { BlockView } from '#fabric/protos/blockView.ts';
import { packBlocks, unpackBlocks } from '../blocks/packedBlocks.ts';
import { vectorPath } from '../setup/vectorPath.ts';
import type { PolicyRun } from './policyComparison.ts';
import type { PolicyTruth } from './policyTruth.ts';

/** Writes the blocks in a form that `importedVectors` takes, and returns the file. */
export function writeBlocks(folder: string, blocks: readonly BlockView[]): string {
  const file = join(folder, 'blocks.gz');
  mkdirSync(folder, { recursive: true });
  writeFileSync(file, gzipSync(packBlocks(blocks.map(({ bytes }) => bytes)), { level: 9 }));
  return file;
}

export function writeRun(folder: string, { blocks, ...truth }: PolicyRun): void {
  writeBlocks(folder, blocks);
  writeFileSync(join(folder, 'truth.json.gz'), gzipSync(JSON.stringify(truth), { level: 9 }));
}

export function readRun(folder = vectorPath('policies')): PolicyRun {
  const read = (name: string) => gunzipSync(readFileSync(join(folder, name)));
  const truth = JSON.parse(read('truth.json.gz').toString()) as PolicyTruth;
  return { ...truth, blocks: unpackBlocks(read('blocks.gz')).map((bytes) => BlockView.fromBytes(bytes)) };
}
