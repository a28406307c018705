import { BlockView } from '#fabric/protos/blockView.ts';
import type { BlockFiles } from '#fabric/blockFiles/blockFiles.ts';
import { indexedBlock } from '#fabric/blockFiles/indexedBlock.ts';
import { decodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { endOf, nameOf, type RecordPlace, scanFile } from '#fabric/blockFiles/blockScan.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import type { BootstrapInfo } from '#fabric/blockFiles/bootstrapInfo.ts';
import type { LevelBlockIndex, Savepoint } from './levelBlockIndex.ts';
import type { ChainTip } from '#fabric/blockFiles/storedBlocks.ts';

/** The result of the recovery when a store is opened. */
export interface Recovery {
  /** The file to append to; -1: none yet. */
  readonly file: number;
  /** The offset to append at. */
  readonly end: number;
  /** Number of blocks that were in the files but not in the index. */
  readonly indexed: number;
  /** Number of blocks that were in the index but not, or no longer, in the files. */
  readonly forgotten: number;
  /** The bytes of a partly written block that were truncated, or null. */
  readonly cut: {
    readonly file: number;
    readonly offset: number;
    readonly bytes: number;
    readonly reason: string;
  } | null;
}

/**
 * Makes the index match the files. Removes blocks from the index that the files do not contain, then indexes the blocks that it lacks and
 * checks each one (number, previous hash, data hash). An incomplete block at the end of the last file is truncated. Among blocks that
 * were not synced, everything from the first bad block is truncated too.
 * @throws BlockStoreError `corrupt` for any other damage
 */
export async function recover(
  files: BlockFiles,
  index: LevelBlockIndex,
  boot: BootstrapInfo | null,
): Promise<Recovery & { readonly tip: ChainTip }> {
  if (boot !== null && !(await index.hasSnapshot())) {
    throw new BlockStoreError(
      'corrupt',
      'the block index is missing. It cannot be rebuilt for a channel that was joined from a snapshot, so join the channel again',
    );
  }
  const count = await files.count();
  // If the index does not record which blocks were synced, only the last block can be torn.
  const durable = (await index.durableHeight()) ?? Number.POSITIVE_INFINITY;
  const { savepoint, forgotten } = await agree(files, index, boot, durable);
  let tip: ChainTip = tipOf(savepoint, boot);
  const before = tip.height;
  let cut: Recovery['cut'] = null;
  let end = savepoint === null ? 0 : endOf(savepoint.place);
  for (let file = savepoint?.place.file ?? 0; file < count; file++) {
    const last = file === count - 1;
    const walk = scanFile(files, file, file === savepoint?.place.file ? endOf(savepoint.place) : 0);
    let step = await walk.next();
    let bad: { readonly offset: number; readonly reason: string } | null = null;
    for (; step.done !== true && bad === null; step = await walk.next()) {
      const { place } = step.value;
      const checked = await check(files, place, tip);
      if (typeof checked === 'string') {
        if (!last || (endOf(place) < (await files.size(file)) && tip.height < durable)) {
          throw new BlockStoreError('corrupt', `${nameOf(file, place.offset)}: ${checked}`);
        }
        bad = { offset: place.offset, reason: checked };
        break;
      }
      await index.add(indexedBlock(checked.view, place, checked.envelopes), Math.min(durable, tip.height));
      tip = { height: tip.height + 1, lastHash: checked.view.hash, previousHash: checked.view.previousHash };
    }
    if (bad === null && step.done === true) {
      const { offset, torn } = step.value;
      bad = torn === null ? null : { offset, reason: torn };
      end = offset;
    }
    if (bad !== null) {
      if (!last) {
        throw new BlockStoreError('corrupt', `${nameOf(file, bad.offset)}: ${bad.reason}`);
      }
      end = bad.offset;
      cut = { file, offset: end, bytes: (await files.size(file)) - end, reason: bad.reason };
    }
  }
  if (count > 0) {
    await files.startWriting(count - 1);
    if (cut !== null) {
      await files.truncate(end);
    } else {
      // Sync the files, because a crash may have left blocks that were written but not synced, and they now count as durable.
      await files.sync();
    }
    await index.setDurableHeight(tip.height);
  }
  return { tip, file: count - 1, end, indexed: tip.height - before, forgotten, cut };
}

/** The last block that is the same in the index and the files. */
async function agree(
  files: BlockFiles,
  index: LevelBlockIndex,
  boot: BootstrapInfo | null,
  durable: number,
): Promise<{ readonly savepoint: Savepoint | null; readonly forgotten: number }> {
  const first = boot === null ? 0 : boot.lastBlock + 1;
  const indexed = await index.savepoint();
  if (indexed === null) {
    return { savepoint: null, forgotten: 0 };
  }
  const sizes = new Map<number, number>();
  let number = indexed.number;
  for (; number >= first; number--) {
    const place = await index.place(number);
    if (place === null) {
      throw new BlockStoreError(
        'corrupt',
        `the index has no entry for block ${number}, but one for block ${indexed.number}`,
      );
    }
    const size = sizes.get(place.file) ?? (await files.size(place.file));
    sizes.set(place.file, size);
    if (endOf(place) <= size) {
      break;
    }
  }
  number = await wholeUpTo(files, index, Math.max(first, durable), number);
  const forgotten = indexed.number - number;
  if (forgotten > 0) {
    await index.truncate(number + 1);
  }
  const savepoint = forgotten > 0 ? await index.savepoint() : indexed;
  if (savepoint !== null) {
    await expectSame(files, savepoint);
  }
  return { savepoint, forgotten };
}

/** The last block before the first one that a power cut damaged. Only unsynced blocks are searched. */
async function wholeUpTo(files: BlockFiles, index: LevelBlockIndex, from: number, to: number): Promise<number> {
  for (let number = from; number <= to; number++) {
    const place = (await index.place(number)) as RecordPlace;
    const found = decoded(await files.read(place.file, place.offset + place.prefix, place.length));
    const hash = await index.hashOf(number);
    if (found === null || hash === null || Buffer.compare(found.view.hash, hash) !== 0 || !found.view.dataHashMatches) {
      return number - 1;
    }
  }
  return to;
}

/** An index that was built from other block files would return wrong positions. Checking one block is enough to detect that. */
async function expectSame(files: BlockFiles, savepoint: Savepoint): Promise<void> {
  const { place, number } = savepoint;
  const body = await files.read(place.file, place.offset + place.prefix, place.length);
  const found = decoded(body);
  if (found === null || found.view.number !== number || Buffer.compare(found.view.hash, savepoint.hash) !== 0) {
    const detail = `${nameOf(place.file, place.offset)} does not contain block ${number} as recorded in the index`;
    throw new BlockStoreError('corrupt', detail);
  }
}

function tipOf(savepoint: Savepoint | null, boot: BootstrapInfo | null): ChainTip {
  if (savepoint !== null) {
    const { number, hash, previousHash } = savepoint;
    return { height: number + 1, lastHash: hash, previousHash };
  }
  return boot === null
    ? { height: 0, lastHash: new Uint8Array(0), previousHash: new Uint8Array(0) }
    : { height: boot.lastBlock + 1, lastHash: boot.lastHash, previousHash: boot.previousHash };
}

/** The block at a position if it is the next block, or else the reason why it is not. */
async function check(
  files: BlockFiles,
  place: RecordPlace,
  tip: ChainTip,
): Promise<NonNullable<ReturnType<typeof decoded>> | string> {
  const found = decoded(await files.read(place.file, place.offset + place.prefix, place.length), place.prefix);
  if (found === null) {
    return 'invalid block';
  }
  const { view } = found;
  if (view.number !== tip.height) {
    return `found block ${view.number}, expected block ${tip.height}`;
  }
  if (Buffer.compare(view.previousHash, tip.lastHash) !== 0) {
    return `the previous hash of block ${view.number} does not match the previous block`;
  }
  return view.dataHashMatches ? found : `the data of block ${view.number} does not match its header`;
}

function decoded(body: Uint8Array, prefix = 0) {
  try {
    const { parts, envelopes } = decodeRecord(body, prefix);
    return { view: BlockView.fromParts(parts), envelopes };
  } catch {
    return null;
  }
}
