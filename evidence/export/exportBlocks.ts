import { hex } from '#base/bytes.ts';
import { catching } from '#base/tryOr.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import {
  dialectOf,
  FABRIC_X_REFUSED,
  hasHeaderHash,
  headerHashIn,
  likelyDialectOf,
} from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { configurationNumber } from '#fabric/protos/configurationNumber.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { type BlockTransaction, blockTransaction, transactionsOf } from '../blockTransaction.ts';
import { blockPath, HEADERS_TITLE, headersPath } from '../format.ts';
import type { BlockProvider } from './blockProvider.ts';
import type { Certificates } from './certificates.ts';
import type { EvidenceWriter } from './evidenceWriter.ts';
import { notInStore } from './searchBlocks.ts';
import { withoutOthers } from './withoutOthers.ts';

export interface WantedBlock {
  /** The transactions that the export is about. Logs do not always show the position. */
  readonly transactions: readonly { readonly txId: string; readonly index: number | null }[];
  /** As FTL recorded it, hex; null if unknown. */
  readonly hash: string | null;
}

export interface ChannelRequest {
  readonly channel: string;
  /** The blocks of the transactions. */
  readonly blocks: ReadonlyMap<number, WantedBlock>;
  /** Leaves the other transactions out of the blocks. */
  readonly withoutOthers: boolean;
  /** MSP IDs. Only transactions that their members started are shown; null for all. */
  readonly creators: readonly string[] | null;
  /** Largest number of headers between blocks. */
  readonly maxHeaders: number;
  /** Finds transactions that the file should list and does not; null if it does not claim to list all. */
  readonly isUnlisted: ((transaction: BlockTransaction) => boolean) | null;
}

export type BlockWriter = Pick<EvidenceWriter, 'add' | 'miss'>;

interface ChannelModules {
  readonly provider: BlockProvider;
  readonly certificates: Certificates;
  readonly writer: BlockWriter;
  readonly onBlock?: () => void;
}

/**
 * Adds the blocks of a channel, the configuration blocks that name who may sign them, and the headers that connect them.
 */
export async function exportChannel(
  request: ChannelRequest,
  { provider, certificates, writer, onBlock }: ChannelModules,
): Promise<void> {
  const { channel, blocks, isUnlisted } = request;
  const written = new Set<number>();
  const configurations = new Set<number>();
  const write = async (block: BlockView, kept: ReadonlySet<number> | null): Promise<void> => {
    const whole = { block, omitted: [] as readonly number[] };
    const { block: shown, omitted } = kept === null ? whole : withoutOthers(block, (index) => kept.has(index));
    const { number } = block;
    written.add(number);
    if (isUnlisted !== null && transactionsOf(shown).some(isUnlisted)) {
      const { what, text } = notInStore(channel);
      writer.miss(what, text);
    }
    const attributes = { kind: 'block', channel, number, ...(omitted.length === 0 ? {} : { omitted: [...omitted] }) };
    await writer.add(blockPath(channel, number), attributes as { kind: 'block' }, [shown.bytes]);
  };
  for (const [number, { transactions, hash }] of [...blocks].toSorted(([one], [other]) => one - other)) {
    const block = await provider.block(channel, number);
    onBlock?.();
    if (block === null) {
      writer.miss('block', `The exporter had no copy of block ${number} of ${channel}.`);
      continue;
    }
    if (hash !== null && !hasHeaderHash(block, hash)) {
      writer.miss(
        'block',
        `The exporter's copy of block ${number} of ${channel} has the hash ${hex(headerHashIn(likelyDialectOf(block), block))}, but FTL recorded ${hash}. It may belong to another network, so it was left out.`,
      );
      continue;
    }
    if (written.size === 0 && dialectOf(block) === 'fabric_x') {
      writer.miss('block', `The exporter's copy of block ${number} of ${channel} is a block of ${FABRIC_X_REFUSED}.`);
      continue;
    }
    const positions = transactions.map(
      ({ txId, index }) => index ?? block.data.findIndex((_, at) => blockTransaction(block, at).txId === txId),
    );
    const shown = new Set(positions.filter((index) => isShown(block, index, request.creators)));
    await write(block, request.withoutOthers && !isConfigBlock(block) ? shown : null);
    certificates.addSigners(block, shown);
    configurations.add(configurationNumber(block));
  }
  if (written.size === 0) {
    return;
  }
  await addConfigurations(configurations, channel, { provider, writer }, written, write);
  await addHeaders(written, request, provider, writer);
}

/** The transaction's own content decides, because a store may know less than the block. */
function isShown(block: BlockView, index: number, creators: readonly string[] | null): boolean {
  const check = () => {
    const envelope = block.envelopes[index];
    const isConfiguration = envelope?.channelHeader.typeName === 'CONFIG';
    return creators === null || isConfiguration || creators.includes(envelope?.creator?.mspId ?? '');
  };
  return catching(ProtoError, check, false);
}

/** Adds each configuration block, and those before it back to block 0. */
async function addConfigurations(
  latest: ReadonlySet<number>,
  channel: string,
  { provider, writer }: Pick<ChannelModules, 'provider' | 'writer'>,
  written: ReadonlySet<number>,
  write: (block: BlockView, kept: null) => Promise<void>,
): Promise<void> {
  const seen = new Set<number>();
  for (const start of latest) {
    for (let number = start; !seen.has(number); ) {
      seen.add(number);
      if (!written.has(number)) {
        const block = await provider.block(channel, number);
        if (block === null) {
          writer.miss('configuration', `The exporter had no copy of configuration block ${number} of ${channel}.`);
        } else {
          await write(block, null);
        }
      }
      const before = number === 0 ? null : await provider.block(channel, number - 1);
      if (before !== null) {
        number = configurationNumber(before);
      } else if (number > 0) {
        writer.miss(
          'configuration',
          `The exporter had no copy of the configurations of ${channel} before block ${number}.`,
        );
      }
    }
  }
}

/** Adds the headers from the first to the last block in the file. */
async function addHeaders(
  written: ReadonlySet<number>,
  { channel, maxHeaders }: ChannelRequest,
  provider: BlockProvider,
  writer: BlockWriter,
): Promise<void> {
  const numbers = [...written].toSorted((one, other) => one - other);
  const [first, last] = [numbers[0] as number, numbers.at(-1) as number];
  if (last - first + 1 === numbers.length) {
    return;
  }
  if (last - first >= maxHeaders) {
    writer.miss(
      'headers',
      `The headers of blocks ${first} to ${last} of ${channel} were left out, because they exceed the limit of ${maxHeaders}.`,
    );
    return;
  }
  let next = first;
  async function* lines(): AsyncGenerator<string, void> {
    yield `${HEADERS_TITLE}\n`;
    for await (const { number, previousHash, dataHash } of provider.headers(channel, first, last)) {
      next = number + 1;
      yield `${number},${hex(previousHash)},${hex(dataHash)}\n`;
    }
  }
  await writer.add(headersPath(channel), { kind: 'headers', channel }, lines());
  if (next <= last) {
    writer.miss(
      'headers',
      `The exporter had no copy of block ${next} of ${channel}, so the chain of headers ends there.`,
    );
  }
}
