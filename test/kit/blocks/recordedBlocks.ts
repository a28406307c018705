import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { vectorPath } from '../setup/vectorPath.ts';

/** Blocks of real Fabric networks, each set with the validation results of its network (`validation.json`). */
export interface RecordedTransaction {
  readonly index: number;
  readonly txId: string;
  readonly type: string;
  readonly timestamp: string;
  readonly validationCode: string;
  readonly code: number;
  readonly creatorMsp?: string;
  readonly chaincode?: string;
  readonly endorserMsps?: readonly string[];
}

export interface RecordedBlock {
  readonly number: number;
  readonly bytes: Uint8Array;
  /** Base64. */
  readonly previousHash: string;
  readonly dataHash: string;
  readonly transactions: readonly RecordedTransaction[];
}

export interface RecordedSet {
  readonly name: string;
  readonly channel: string;
  readonly blocks: readonly RecordedBlock[];
}

export const VERSIONS = ['v3.1.5', 'v2.5.9'] as const;

/** A selection of the 82 blocks with one block of each kind. The other blocks are similar. */
const CHOSEN: Readonly<Record<(typeof VERSIONS)[number], readonly number[] | null>> = {
  // Configuration (0, 67), definitions (3, 48), MVCC conflict (37), policy failure (41), duplicate transaction ID (44, 45).
  'v3.1.5': [0, 1, 2, 3, 4, 5, 6, 37, 41, 44, 45, 46, 47, 48, 49, 50, 67, 68, 69],
  'v2.5.9': null,
};

/** Returns the blocks of a recording in the repository, which begin at block 0 and include each kind of block. */
export function vendoredBlocks(version: (typeof VERSIONS)[number]): RecordedSet {
  const set = vendoredRecording(version);
  const chosen = CHOSEN[version];
  return chosen === null ? set : { ...set, blocks: set.blocks.filter(({ number }) => chosen.includes(number)) };
}

/** Returns all blocks of a recording in the repository. */
export function vendoredRecording(version: (typeof VERSIONS)[number]): RecordedSet {
  const folder = vectorPath(`fabric-${version}`);
  return readSet(`fabric-${version}`, folder, join(folder, 'blocks'));
}

/** Each peer's gossip PKI-ID as its own log names it. */
export function loggedPkiIds(version: (typeof VERSIONS)[number]): readonly { peer: string; pkiId: string }[] {
  const text = readFileSync(vectorPath('pki-ids', `${version}.json`), 'utf8');
  return (JSON.parse(text) as { peers: { peer: string; pkiId: string }[] }).peers;
}

function readSet(name: string, folder: string, blocks: string): RecordedSet {
  const told = JSON.parse(readFileSync(join(folder, 'validation.json'), 'utf8')) as {
    readonly channel: string;
    readonly blocks: readonly (Omit<RecordedBlock, 'number' | 'bytes'> & { readonly block: number })[];
  };
  return {
    name,
    channel: told.channel,
    blocks: told.blocks.map(({ block, previousHash, dataHash, transactions }) => ({
      number: block,
      previousHash,
      dataHash,
      transactions,
      bytes: readBlock(join(blocks, `${told.channel}_${block}.pb`)),
    })),
  };
}

function readBlock(path: string): Uint8Array {
  const packed = `${path}.gz`;
  return new Uint8Array(existsSync(packed) ? gunzipSync(readFileSync(packed)) : readFileSync(path));
}
