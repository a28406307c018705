import { decodeToJson } from '#fabric/channel/json/protolator.ts';
import { keyHistory } from '#node/ledger/history/keyHistory.ts';
import { LedgerError } from '#node/ledger/ledgerError.ts';
import { CONFIG_KEY, CONFIG_NAMESPACE } from '#fabric/state/namespaces.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import type { StateDatabase } from '#node/ledger/state/stateDatabase.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { timestampIso } from '#fabric/protos/timestamp.ts';
import { describeBlock, describeTransaction, textOrBase64, versionOf } from './describeBlock.ts';
import { hex } from '#base/bytes.ts';
import { openFtlLedger, openReadOnly, type ReadLedger, stateFromBlocks } from './openLedger.ts';

export interface ShowLedgerOptions {
  readonly ledger: string;
  readonly channel?: string | undefined;
}

export async function showInfo(options: ShowLedgerOptions): Promise<object> {
  await using ledger = await openReadOnly(options.ledger, options.channel);
  const { blocks, channelId } = ledger;
  const last = blocks.height > blocks.firstBlock ? await blocks.byNumber(blocks.height - 1) : null;
  return {
    channel: channelId,
    height: blocks.height,
    firstBlock: blocks.firstBlock,
    lastHash: hex(blocks.lastHash),
    previousHash: hex(blocks.previousHash),
    commitHash: last?.commitHash == null ? null : hex(last.commitHash),
  };
}

export async function showBlock(options: ShowLedgerOptions, which: string): Promise<object> {
  await using ledger = await openReadOnly(options.ledger, options.channel);
  return describeBlock(await findBlock(ledger, which), ledger.dialect);
}

export async function showTransaction(options: ShowLedgerOptions, txId: string): Promise<object> {
  await using ledger = await openReadOnly(options.ledger, options.channel);
  const place = await ledger.blocks.byTxId(txId);
  const block = place === null ? null : await ledger.blocks.byNumber(place.block);
  if (place === null || block === null) {
    throw notThere(ledger, `transaction ${txId}`);
  }
  return describeTransaction(block, place.index, true);
}

export async function* showState(
  options: ShowLedgerOptions,
  namespace: string,
  key: string | undefined,
): AsyncGenerator<object> {
  await using read = await openReadOnly(options.ledger, options.channel);
  await using opened = await openState(read);
  if (key === undefined) {
    for await (const entry of opened.state.range(namespace, '', '')) {
      yield stateLine(entry);
    }
    return;
  }
  const found = await opened.state.get(namespace, key);
  if (found === null) {
    throw notThere(read, `key ${JSON.stringify(key)} of namespace ${namespace}`);
  }
  yield stateLine({ ...found, namespace, key });
}

export async function* showHistory(options: ShowLedgerOptions, namespace: string, key: string): AsyncGenerator<object> {
  await using read = await openReadOnly(options.ledger, options.channel);
  if (read.own === null) {
    throw new LedgerError(
      'not_there',
      `${options.ledger} has no history database that FTL can read. Import its blocks into an FTL ledger first`,
    );
  }
  await using own = await openFtlLedger({ folder: read.own, channelId: read.channelId });
  if (own.history === null) {
    throw new LedgerError('not_there', 'the history database is disabled for this ledger');
  }
  for await (const one of keyHistory(own.history, own.blocks, namespace, key)) {
    yield {
      txId: one.txId,
      version: versionOf(one.height),
      time: one.timestamp === null ? null : timestampIso(one.timestamp),
      ...(one.isDelete ? { isDelete: true } : { value: textOrBase64(one.value) }),
    };
  }
}

export async function showConfig(options: ShowLedgerOptions): Promise<unknown> {
  await using read = await openReadOnly(options.ledger, options.channel);
  await using opened = await openState(read);
  const config = await opened.state.get(CONFIG_NAMESPACE, CONFIG_KEY);
  if (config === null) {
    throw notThere(read, 'a channel configuration');
  }
  // The same format as configtxlator.
  return decodeToJson('common.ConfigEnvelope', config.value)['config'];
}

async function findBlock(ledger: ReadLedger, which: string): Promise<BlockView> {
  const { blocks } = ledger;
  let block: BlockView | null = null;
  if (which === 'last') {
    block = blocks.height === 0 ? null : await blocks.byNumber(blocks.height - 1);
  } else if (/^\d{1,15}$/.test(which)) {
    block = await blocks.byNumber(Number(which));
  } else if (/^[0-9a-f]{64}$/i.test(which)) {
    block = await blocks.byHash(new Uint8Array(Buffer.from(which, 'hex')));
  } else {
    throw new LedgerError(
      'not_there',
      `${which} is not a valid block reference. Use a block number, a hash (64 hex digits), or last`,
    );
  }
  if (block === null) {
    throw notThere(ledger, `block ${which}`);
  }
  return block;
}

/** Opens the state database of an FTL ledger if it is not in use. Otherwise, rebuilds the state from the blocks. */
async function openState({
  own: folder,
  channelId,
  blocks,
}: ReadLedger): Promise<AsyncDisposable & { readonly state: StateDatabase }> {
  const own = folder === null ? null : await openFtlLedger({ folder, channelId }).catch(nullIfInUse);
  if (own !== null) {
    return { state: own.state, [Symbol.asyncDispose]: () => own.close() };
  }
  const state = await stateFromBlocks(blocks);
  return { state, [Symbol.asyncDispose]: () => state.close() };
}

function nullIfInUse(error: unknown): null {
  if (error instanceof LedgerError && error.code === 'in_use') {
    return null;
  }
  throw error;
}

function stateLine({ key, value, version, metadata }: VersionedEntry): object {
  return {
    key,
    value: textOrBase64(value),
    version: versionOf(version),
    ...(metadata === null ? {} : { metadata: Buffer.from(metadata).toString('base64') }),
  };
}

function notThere({ channelId, blocks }: ReadLedger, what: string): LedgerError {
  return new LedgerError('not_there', `${what} not found in channel ${channelId} (height ${blocks.height})`);
}
