import { createHash, hash } from 'node:crypto';
import { hex } from '#base/bytes.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { ArchivedFile } from '#fabric/blockFiles/archivedFile.ts';
import type { BlockFiles } from '#fabric/blockFiles/blockFiles.ts';
import { decodeRecordHeader } from '#fabric/blockFiles/blockRecord.ts';
import { endOf, scanFile } from '#fabric/blockFiles/blockScan.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { readBlock } from '#fabric/blockFiles/storedBlocks.ts';
import { BlocksToLive } from '../blockExpiry.ts';
import { hashesWritten } from '../mvcc/expiredUpdates.ts';
import type { PeerLedger } from '../peerLedger.ts';
import type { Holding, Holdings } from './holdings.ts';
import { type Archive, blockKey } from './objectKeys.ts';
import { ensureCopy } from './verifiedCopy.ts';

const CHUNK_BYTES = 1024 * 1024;

/** The closed block files of a ledger that are still on the disk. */
export function blockHoldings(ledger: PeerLedger, archive: Archive): Holdings {
  const { blocks, channelId } = ledger;
  const { files } = blocks;
  const local = new Map<number, Holding>();
  let seen = 0;

  const holding = async (file: number, size: number): Promise<Holding> => {
    let last = (await files.archived(file))?.last ?? null;
    const path = files.path(file);
    return {
      path,
      size,
      get isStored() {
        return last !== null;
      },
      get mayDrop() {
        return last !== null && last < ledger.replayFrom;
      },
      async store() {
        const content = await hashFile(files, file, size);
        const known = await files.archived(file);
        if (known !== null && known.sha256 !== content.sha256) {
          throw new BlockStoreError(
            'corrupt',
            `${path} has changed since it was copied to ${known.key}. Stop the peer and remove the file, so that the copy is read`,
          );
        }
        const described = known ?? { ...content, ...(await blocksIn(ledger, file)) };
        const key = blockKey(archive, channelId, described);
        await ensureCopy(archive.store, key, { path, ...content });
        if (key !== known?.key) {
          await files.setArchived(file, { ...described, format: 1, key });
        }
        last = described.last;
      },
      async drop() {
        await blocks.dropFile(file);
        local.delete(file);
      },
    };
  };

  return async () => {
    for (const closed = await blocks.closedFiles(); seen < closed; seen++) {
      const size = await files.localSize(seen);
      if (size !== null) {
        local.set(seen, await holding(seen, size));
      }
    }
    return [...local.values()];
  };
}

async function hashFile(files: BlockFiles, file: number, size: number) {
  const digest = createHash('sha256');
  const chunks: string[] = [];
  for (let offset = 0; offset < size; offset += CHUNK_BYTES) {
    const bytes = await files.read(file, offset, Math.min(CHUNK_BYTES, size - offset));
    digest.update(bytes);
    chunks.push(hash('sha256', bytes));
  }
  return { size, sha256: digest.digest('hex'), chunkBytes: CHUNK_BYTES, chunks };
}

/** @throws BlockStoreError `corrupt` */
async function blocksIn(ledger: PeerLedger, file: number) {
  const { files } = ledger.blocks;
  // The current definitions fit old blocks too: a collection is defined before it is written to, and its `blockToLive` never changes.
  const lives = await BlocksToLive.of(ledger);
  const expiring: ArchivedFile['expiring'] = {};
  let first: number | undefined;
  let last: BlockView | undefined;
  let end = 0;
  for await (const { place, head } of scanFile(files, file, 0)) {
    const block = await readBlock(files, place, decodeRecordHeader(head).number);
    if (!block.dataHashMatches || (last !== undefined && Buffer.compare(block.previousHash, last.hash) !== 0)) {
      break;
    }
    first ??= block.number;
    last = block;
    end = endOf(place);
    const written = lives.longest === 0 ? [] : hashesWritten(block, block.transactionsFilter);
    for (const { namespace, collection, keyHash } of written) {
      if (lives.expires(namespace, collection)) {
        (expiring[block.number] ??= []).push([namespace, collection, hex(keyHash)]);
      }
    }
  }
  if (first === undefined || last === undefined || end !== (await files.size(file))) {
    throw new BlockStoreError('corrupt', `${files.path(file)} is damaged at byte ${end}, and is not uploaded`);
  }
  return { first, last: last.number, lastHash: hex(last.hash), previousHash: hex(last.previousHash), expiring };
}
