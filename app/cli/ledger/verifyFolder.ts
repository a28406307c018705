import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { loadValidationPlugins, type PluginLibraries } from '#node/endorser/pluginLibraries.ts';
import { LedgerError } from '#node/ledger/ledgerError.ts';
import type { PeerLedger } from '#node/ledger/peerLedger.ts';
import { type Discrepancy, type LedgerVerification, verifyLedger } from '#node/commit/verifyLedger.ts';
import { openFtlLedger, openReadOnly, scratchState } from './openLedger.ts';
import { refuseSm2 } from './refuseSm2.ts';
import { type Sm3Verification, verifySm3Chain } from './verifySm3Chain.ts';

export interface VerifyFolderOptions {
  readonly ledger: string;
  readonly channel?: string | undefined;
  readonly state: 'leveldb' | 'memory';
  /** Does not open the databases, which a running peer has locked. */
  readonly blocksOnly?: boolean | undefined;
  readonly validationPlugin?: PluginLibraries | undefined;
}

/** @throws CommitError, LedgerError, BlockStoreError */
export async function verifyFolder(
  options: VerifyFolderOptions,
  progress: { onStart(height: number): void; onBlock(number: number): void },
): Promise<LedgerVerification | Sm3Verification> {
  await using ledger = await openReadOnly(options.ledger, options.channel);
  if (ledger.blocks.firstBlock > 0) {
    throw new LedgerError(
      'block_missing',
      `this ledger was created from a snapshot and does not contain the blocks before ${ledger.blocks.firstBlock}, so it cannot be verified`,
    );
  }
  if (ledger.dialect === 'sm3') {
    progress.onStart(ledger.blocks.height);
    return await verifySm3Chain(ledger.blocks, (number) => progress.onBlock(number));
  }
  refuseSm2(await ledger.blocks.byNumber(0));
  if (await isOfOrderer(ledger.blocks)) {
    throw new LedgerError(
      'not_validated',
      `${options.ledger} is the ledger of an orderer, which contains no validation codes. Verify the ledger of a peer in channel ${ledger.channelId}.`,
    );
  }
  const own = ledger.own === null || options.blocksOnly === true ? null : await openState(ledger.own, ledger.channelId);
  const scratch = await scratchState(options.state);
  try {
    progress.onStart(ledger.blocks.height);
    return await verifyLedger({
      blocks: ledger.blocks,
      scratch: scratch.state,
      state: own?.state ?? null,
      validationPlugins: await loadValidationPlugins(options.validationPlugin ?? {}, process.cwd()),
      onBlock: ({ number }) => progress.onBlock(number),
    });
  } finally {
    await scratch.close();
    await own?.close();
  }
}

/** Only peers add validation codes to the block metadata. */
async function isOfOrderer(blocks: BlockReader): Promise<boolean> {
  const ends = await Promise.all([0, blocks.height - 1].map((number) => blocks.byNumber(number)));
  return ends.every((block) => block !== null && block.transactionsFilter.length === 0);
}

async function openState(folder: string, channelId: string): Promise<PeerLedger> {
  try {
    return await openFtlLedger({ folder, channelId });
  } catch (cause) {
    if (cause instanceof LedgerError && cause.code === 'in_use') {
      throw new LedgerError(
        'in_use',
        `${cause.message} To verify only the blocks of a running peer, use --blocks-only.`,
        { cause },
      );
    }
    throw cause;
  }
}

/** Returns a discrepancy as one line of text. */
export function discrepancyText(one: Discrepancy): string {
  if (one.kind === 'code') {
    const why = one.reason === null ? '' : ` (${one.reason})`;
    return `block ${one.block}, transaction ${one.index} (${one.txId}): stored code ${one.stored}, expected ${one.computed}${why}`;
  }
  return one.kind === 'commit_hash'
    ? `block ${one.block}: stored commit hash ${one.stored || '(none)'}, expected ${one.computed || '(none)'}`
    : `state ${one.namespace || '(configuration)'}, key ${JSON.stringify(one.key)}: ${one.detail}`;
}
