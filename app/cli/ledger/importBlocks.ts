import { fabricXError, isFabricX } from '#collector/blocks/fabricX.ts';
import { BlockPipeline } from '#node/commit/blockPipeline.ts';
import type { CommittedBlock, ReceivedBlock } from '#node/commit/blockStages.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { channelOf } from '#fabric/validation/verifyBlock.ts';
import { loadValidationPlugins, type PluginLibraries } from '#node/endorser/pluginLibraries.ts';
import { channelsIn, type PeerLedger } from '#node/ledger/peerLedger.ts';
import { dialectOf } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { BlockFileError, listBlockFiles, readBlockFile, readBlocks } from '#app/evidence/blockFiles.ts';
import { openFtlLedger } from './openLedger.ts';
import { refuseSm2 } from './refuseSm2.ts';

export interface ImportBlocksOptions {
  readonly ledger: string;
  readonly paths: readonly string[];
  readonly state: 'leveldb' | 'memory';
  readonly overlap: boolean;
  readonly validationPlugin?: PluginLibraries | undefined;
  readonly signal: AbortSignal;
  /** `height` is the number of blocks in the ledger. */
  readonly onStart?: (start: { readonly channelId: string; readonly height: number; readonly files: number }) => void;
  readonly onBlock: (block: CommittedBlock) => void;
  readonly onRecovery?: (block: number, height: number) => void;
}

export interface ImportedBlocks {
  readonly channelId: string;
  readonly height: number;
  readonly added: number;
  /** Blocks that were already in the ledger, with the same hash. */
  readonly known: number;
  /** The number of added transactions per validation code. */
  readonly codes: ReadonlyMap<string, number>;
}

/**
 * Commits blocks from files to a ledger, which is created if it does not exist. Blocks that are already in the ledger are skipped, so an
 * interrupted import can be resumed.
 * @throws CommitError, BlockFileError, errors of the stores
 */
export async function importBlocks(options: ImportBlocksOptions): Promise<ImportedBlocks> {
  const validationPlugins = await loadValidationPlugins(options.validationPlugin ?? {}, process.cwd());
  const files = await listBlockFiles(options.paths);
  const channelId = await channelFor(options.ledger, files);
  await using ledger = await openFtlLedger({
    folder: options.ledger,
    channelId,
    state: options.state,
    onRecovery: ({ block, height }) => options.onRecovery?.(block, height),
  });
  const pipeline = await BlockPipeline.open(
    { overlap: options.overlap, isRecorded: true },
    { ledger, validationPlugins },
  );
  options.onStart?.({ channelId, height: ledger.height, files: files.length });
  const codes = new Map<string, number>();
  const counts = { known: 0, added: 0 };
  for await (const block of pipeline.run(newBlocks(files, channelId, ledger, counts, options.signal))) {
    counts.added++;
    for (const { codeName } of block.transactions) {
      codes.set(codeName, (codes.get(codeName) ?? 0) + 1);
    }
    options.onBlock(block);
  }
  return { channelId, height: ledger.height, ...counts, codes };
}

/** Returns the channel of the ledger or, for a new ledger, the channel of the first block. */
async function channelFor(folder: string, files: readonly string[]): Promise<string> {
  const [known, ...more] = await channelsIn(folder);
  if (more.length > 0) {
    throw new CommitError(
      'wrong_channel',
      null,
      `${folder} contains more than one channel: ${[known, ...more].join(', ')}`,
    );
  }
  if (known !== undefined) {
    return known;
  }
  const [first] = files;
  if (first === undefined) {
    throw new CommitError('unexpected_number', null, 'no blocks to import');
  }
  const block = await readBlockFile(first);
  expectFabric(block, first);
  if (block.number !== 0) {
    throw new CommitError(
      'unexpected_number',
      block.number,
      `a new ledger must start with block 0, but ${first} contains block ${block.number}`,
    );
  }
  return channelOf(block);
}

async function* newBlocks(
  files: readonly string[],
  channelId: string,
  ledger: PeerLedger,
  counts: { known: number },
  signal: AbortSignal,
): AsyncGenerator<ReceivedBlock> {
  const { height } = ledger;
  let last: BlockView | null = null;
  for await (const view of blocksIn(files, channelId)) {
    if (signal.aborted) {
      return;
    }
    if (view.number < height) {
      // A ledger that was created from a snapshot does not contain the earlier blocks, so they cannot be compared.
      if (view.number >= ledger.blocks.firstBlock) {
        await expectSame(view, ledger);
      }
      counts.known++;
    } else if (last?.number === view.number && Buffer.compare(last.hash, view.hash) === 0) {
      // A repeated block is skipped. Two files can contain the same block if they come from two peers or have two formats.
      counts.known++;
    } else {
      last = view;
      yield { view };
    }
  }
}

async function* blocksIn(files: readonly string[], channelId: string): AsyncGenerator<BlockView> {
  let isFirst = true;
  for (const path of files) {
    for await (const { block, offset } of readBlocks(path)) {
      // Only the first block is checked. A later block in another dialect was altered, and the pipeline rejects it.
      if (isFirst) {
        expectFabric(block, path);
        isFirst = false;
      }
      // The channel of each file is checked, because a node's folder has the ledger files of all its channels.
      if (offset === 0 && block.channel !== channelId) {
        throw new BlockFileError(path, `does not belong to channel ${channelId}. Specify one channel's folder`);
      }
      yield block;
    }
  }
}

function expectFabric(block: BlockView, path: string): void {
  if (isFabricX(block)) {
    throw fabricXError(block);
  }
  refuseSm2(block);
  if (dialectOf(block) === 'sm3') {
    throw new BlockFileError(
      path,
      `block ${block.number} is hashed with SM3. FTL cannot validate it, because it does not check the signatures of such chains. Read its transactions with \`ftl import\``,
    );
  }
}

async function expectSame(given: BlockView, ledger: PeerLedger): Promise<void> {
  const stored = await ledger.blocks.byNumber(given.number);
  if (stored === null || Buffer.compare(stored.hash, given.hash) !== 0) {
    const [is, not] = [given.hash, stored?.hash ?? []].map((hash) => Buffer.from(hash).toString('hex'));
    throw new CommitError(
      'fork',
      given.number,
      `the ledger contains a different block with this number: hash ${not}, imported ${is}`,
    );
  }
}
