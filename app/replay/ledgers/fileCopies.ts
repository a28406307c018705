import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { BlockFileError, readBlockFile } from '#app/evidence/blockFiles.ts';
import { bisect } from '#base/bisect.ts';
import { hex } from '#base/bytes.ts';
import { blockFormOf, isConfiguration } from '#collector/blocks/blockContent.ts';
import { BlockError } from '#collector/blocks/blockError.ts';
import { blockFileKind, readBlockFile as readContent } from '#collector/blocks/blockFile.ts';
import { ledgerBlocks } from '#collector/blocks/ledgerFile.ts';
import type { LedgerAccess } from '#collector/containers/blocks/ledgerAccess.ts';
import { FileLedger, ledgersAmong } from '#collector/history/fileLedger.ts';
import { archivedBlocks, droppedFiles } from '#collector/sources/archivedBlocks.ts';
import { hasLedgerFileName, withoutNodeData } from '#collector/sources/ledgerFolders.ts';
import { isPattern, listFiles } from '#collector/sources/listFiles.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { hasValidationCodes, type LedgerCopy, type LedgerRequest, otherNetwork } from './ledgerCopy.ts';

/** The copies in the files, folders and globs of `--blocks`. */
export async function fileCopies(patterns: readonly string[], request: LedgerRequest): Promise<LedgerCopy[]> {
  const kinds = new Map<string, 'block' | 'ledger'>();
  for (const pattern of patterns) {
    const files = await listFiles([pattern], { recursive: true });
    for (const { folder, reason } of await archivedBlocks(droppedFiles(files))) {
      request.warn(`${folder}: ${reason}`);
    }
    let isEmpty = true;
    for (const file of withoutNodeData(files)) {
      request.signal.throwIfAborted();
      // A file with a block file's name, or one that the user named, is read even if its start is damaged, to report the damage.
      const isExpected = file === resolve(pattern) || file.endsWith('.block');
      const kind = hasLedgerFileName(file) ? 'ledger' : ((await blockFileKind(file)) ?? (isExpected && 'block'));
      if (kind !== false) {
        kinds.set(file, kind);
        isEmpty = false;
      }
    }
    if (isEmpty) {
      const isThere = existsSync(pattern) || isPattern(pattern);
      throw new BlockFileError(pattern, isThere ? 'no block files were found' : 'does not exist');
    }
  }
  const ofKind = (kind: string) => [...kinds.keys()].filter((file) => kinds.get(file) === kind);
  const renamed = ofKind('ledger').filter((file) => !hasLedgerFileName(file));
  const copies = await singleBlockCopies(ofKind('block'), request);
  for (const [name, files] of [...ledgersAmong(ofKind('ledger')), ...renamed.map((file) => [file, [file]] as const)]) {
    const ledger = await FileLedger.open(name, files, reportingDamage(ledgerBlocks, request));
    copies.push(...(ledger === null ? [] : [{ ledger }]));
  }
  return copies;
}

/**
 * Warns about damaged data that `FileLedger` skips.
 * @param growing the file that a running peer is writing
 */
export function reportingDamage(
  read: LedgerAccess['blocks'],
  { warn, signal }: LedgerRequest,
  growing?: string,
): LedgerAccess['blocks'] {
  return async function* (path, from) {
    let last: number | undefined;
    try {
      for await (const place of read(path, from)) {
        signal.throwIfAborted();
        if (last !== undefined && place.block.number !== last + 1) {
          warn(`${path}: the file is damaged, because block ${place.block.number} follows block ${last}`);
        }
        last = place.block.number;
        yield place;
      }
    } catch (error) {
      if (!(error instanceof BlockError) || error.code === 'unreadable') {
        throw error;
      }
      if (error.code !== 'torn_block' || path !== growing) {
        warn(`${path}: ${error.message.replace(`${path}: `, '').replace(/after block \d+, /, '')}`);
      }
    }
  };
}

interface SingleBlock {
  readonly path: string;
  readonly channel: string;
  readonly number: number;
  readonly hash: string;
  readonly isUsable: boolean;
  readonly isRestored: boolean;
}

/** For each channel, one copy with the blocks that can be replayed, and one with the orderers' blocks. */
async function singleBlockCopies(paths: readonly string[], { signal }: LedgerRequest): Promise<LedgerCopy[]> {
  const found = new Map<string, SingleBlock>();
  for (const path of paths) {
    signal.throwIfAborted();
    const block = await readBlockFile(path);
    const { channel, number } = block;
    if (channel === null) {
      throw new BlockFileError(path, `block ${number} contains no channel name`);
    }
    const isConfig = block.envelopes.every(isConfiguration);
    const one = {
      path,
      channel,
      number,
      hash: hex(block.hash),
      isUsable: isConfig || hasValidationCodes(block),
      isRestored: isConfig && (await formOf(path)) === 'json',
    };
    const known = found.get(`${channel} ${number}`);
    if (known !== undefined && known.hash !== one.hash) {
      throw otherNetwork(channel, number, known.path, path);
    }
    if (known?.isUsable !== true) {
      found.set(`${channel} ${number}`, one);
    }
  }
  const sorted = [...found.values()].toSorted((one, other) => one.number - other.number);
  return Array.from(Map.groupBy(sorted, ({ channel, isUsable }) => `${channel} ${isUsable}`).values(), copyOf);
}

function copyOf(files: readonly SingleBlock[]): LedgerCopy {
  const { path, channel, number: first } = files[0]!;
  async function* blocks(from: number, to: number): AsyncGenerator<BlockView, void> {
    let index = await bisect(0, files.length - 1, (at) => Promise.resolve(files[at]!.number >= from));
    for (; index < files.length && files[index]!.number <= to; index++) {
      yield await readBlockFile(files[index]!.path);
    }
  }
  return {
    ledger: { name: dirname(path), channel, counter: 'blockFiles', first, newest: files.at(-1)!.number, blocks },
    restored: new Set(files.filter(({ isRestored }) => isRestored).map(({ number }) => number)),
  };
}

const formOf = async (path: string) => blockFormOf(await readContent(path));
