import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { type Block, Chain, fetchedBlock, storedBlock } from './chain.ts';
import { assetCall, configUpdate, definition, genesis, upgrade } from './envelopes.ts';

const PER_BLOCK = 10;
const CREATIONS_PER_BLOCK = 7;
const MVCC_READ_CONFLICT = 11;

export const LONG_LEDGER_END = Date.UTC(2025, 11, 31);
/** The files of the blocks that follow the ledger, a minute apart. */
export const LATER_BLOCKS = ['1-ordinary.block', '2-upgrade.block', '3-config.block'] as const;

export interface LongLedger {
  /** The number of transactions, a multiple of 10. Each takes about 4 kB. */
  readonly transactions: number;
  /** At most 25. */
  readonly years?: number;
  /** Milliseconds since 1970. */
  readonly end?: number;
  /** How many of the transactions are in the last hour, a multiple of 10. */
  readonly lastHour?: number;
  /** After about this many bytes, the next block file begins. */
  readonly fileBytes?: number;
}

/**
 * Writes the channel `trade` to `FOLDER/ledger/` as a Go peer stores it, and `LATER_BLOCKS` beside it. After the genesis block and three
 * blocks that define `basic`, blocks of 10 transactions follow evenly: 70 % `CreateAsset`, 30 % `TransferAsset`, 1 % read conflicts. At
 * every length, the last hour has the same times, calls and keys.
 *
 * The ledger passes verification. Its keys, and so its IDs, differ between processes. It has no commit hashes, and of the later blocks only
 * the first is valid.
 */
export function writeLongLedger(folder: string, options: LongLedger): void {
  const { transactions, years = 1, end = LONG_LEDGER_END, lastHour = 1000, fileBytes = 64 * 2 ** 20 } = options;
  const blocks = transactions / PER_BLOCK;
  const recent = lastHour / PER_BLOCK;
  if (!Number.isInteger(blocks) || blocks <= recent) {
    throw new RangeError(`The number of transactions must be a multiple of ${PER_BLOCK} above ${lastHour}.`);
  }
  const start = Math.round(end - (years * 365 - 1) * DAY_MS);
  mkdirSync(folder, { recursive: true });
  // Fails if there is a ledger already.
  mkdirSync(join(folder, 'ledger'));
  let written = 0;
  const append = (block: Block): void => {
    const bytes = storedBlock(block);
    const file = String(Math.floor(written / fileBytes)).padStart(6, '0');
    appendFileSync(join(folder, 'ledger', `blockfile_${file}`), bytes);
    written += bytes.length;
  };

  const chain = new Chain();
  for (const envelope of [genesis(start), ...definition(start)]) {
    append(chain.next([envelope]));
  }
  for (let left = blocks; left > 0; left--) {
    const earlier = (left - recent) / (blocks - recent);
    const age = earlier > 0 ? HOUR_MS + earlier * (end - start - 2 * HOUR_MS) : (left * HOUR_MS) / recent;
    append(assetBlock(chain, left, Math.round(end - age), left === blocks));
  }
  const later = [
    chain.next([assetCall({ organization: 0, ms: end + MINUTE_MS, key: 'asset-0-0', owner: 'owner0' })]),
    chain.next([upgrade(end + 2 * MINUTE_MS)]),
    chain.nextConfig(configUpdate(end + 3 * MINUTE_MS)),
  ];
  LATER_BLOCKS.forEach((name, index) => writeFileSync(join(folder, name), fetchedBlock(later[index]!)));
}

/**
 * Creates assets, and transfers some assets of the previous block.
 * @param left the block's position from the end of the ledger, where the last block is 1
 */
function assetBlock(chain: Chain, left: number, ms: number, isFirst: boolean): Block {
  const hasConflict = left % 10 === 0 && !isFirst;
  const codes = Array.from({ length: PER_BLOCK }, (_, index) =>
    hasConflict && index === PER_BLOCK - 1 ? MVCC_READ_CONFLICT : 0,
  );
  const envelopes = codes.map((code, index) => {
    const call = { organization: index % 2, ms: ms + 20 * index, owner: `owner${(left + index) % 50}` };
    const target = code === 0 ? index - CREATIONS_PER_BLOCK : 0;
    return index < CREATIONS_PER_BLOCK || isFirst
      ? assetCall({ ...call, key: `asset-${left}-${index}` })
      : assetCall({ ...call, key: `asset-${left + 1}-${target}`, version: [chain.height - 1, target] });
  });
  return chain.next(envelopes, codes);
}
