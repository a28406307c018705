import { recovering } from '#base/tryOr.ts';
import { type Dialect, headerHashIn } from '#fabric/protos/blockDialect.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { type BlockTransaction, blockTransaction } from '../blockTransaction.ts';
import { type ExportedTransaction, LIMITS, type Manifest, type Part } from '../format.ts';
import { isPeriodSubject, Selection } from '../selection.ts';
import type { Authorities, Configuration } from './authorities.ts';
import { ChannelBlocks } from './channelBlocks.ts';
import { ChannelProof } from './channelProof.ts';
import { Completeness } from './completeness.ts';
import type { VouchingConfiguration } from './exporterCertificate.ts';
import type { FileCertificates } from './fileCertificates.ts';
import type { PartReader } from './partReader.ts';
import { type Report, transactionName } from './report.ts';
import type { StatementCheck } from './statement/statementCheck.ts';
import { ownsId } from './transactionId.ts';
import { checkSignatures } from './transactionSignatures.ts';
import type { Trust } from './trust.ts';
import { type FoundTransaction, reportAbsent, reportTransaction } from './verifyTransaction.ts';

export interface ChannelModules {
  readonly manifest: Manifest;
  readonly reader: PartReader;
  readonly report: Report;
  readonly trust: Trust;
  readonly authorities: Authorities;
  readonly certificates: FileCertificates;
  readonly statement: StatementCheck | null;
}

/** A transaction from the blocks, with which a trace is compared. */
export interface KnownTransaction {
  /** The hash of the block that the manifest names; null if the file has no header of it. */
  readonly blockHash: string | null;
  /** Null if no block in the file contains it. */
  readonly inBlock: BlockTransaction | null;
  /** An authentic block contains it, and not only an envelope that claims its ID. */
  readonly isProved: boolean;
}

export interface VerifiedChannel {
  /** By transaction ID. */
  readonly transactions: ReadonlyMap<string, KnownTransaction>;
  /** The last configuration, if its CAs may identify signers. */
  readonly latest: VouchingConfiguration | null;
}

/**
 * Reads the blocks of a channel one at a time, and then says what they prove.
 * @param parts its blocks and headers
 */
export async function verifyChannel(
  channel: string,
  listed: readonly ExportedTransaction[],
  parts: readonly Part[],
  modules: ChannelModules,
): Promise<VerifiedChannel> {
  const { manifest, reader, report, trust, authorities, certificates } = modules;
  const { subject } = manifest;
  const blocks = new ChannelBlocks(channel, trust, report);
  const search = new TransactionSearch(listed, modules);
  const completeness = isPeriodSubject(subject) ? new Completeness(new Selection(subject), manifest) : null;
  const statement = channel === subject.channel ? modules.statement : null;
  const blockParts = parts.filter(({ kind }) => kind === 'block');
  const check = async (bytes: Uint8Array | null, part: Part): Promise<void> => {
    const block = decoded(bytes, part, report);
    const added = block === null ? null : await blocks.add(block, part);
    if (block === null || added === null) {
      return;
    }
    certificates.noteBlock(block);
    if (added.checked.isConfiguration && blocks.latest !== null) {
      certificates.noteConfiguration(blocks.latest);
    }
    const transactions = await search.inBlock(block, added.under, blocks.headers.dialect);
    // As in `transactionsOf`, block 0 belongs to no period.
    completeness?.add(block.number, block.number === 0 ? [] : transactions, (txId) => search.isListed(txId));
    statement?.add(block);
  };
  for (const part of blockParts.toSorted((one, other) => (one.number ?? 0) - (other.number ?? 0))) {
    const bytes = await reader.bytes(part, LIMITS.blockBytes);
    await check(bytes, part);
    // Free a large block's buffer, because decoders refer to their last input, which would stay in memory beside the next block. Only
    // configuration blocks are needed later.
    if (bytes !== null && bytes.length > LIMITS.configurationBytes) {
      (bytes.buffer as ArrayBuffer).transfer(0);
    }
  }
  for (const part of parts.filter(({ kind }) => kind === 'headers')) {
    await blocks.headers.addLines(reader.lines(part));
  }

  const proof = new ChannelProof(blocks, trust, authorities);
  proof.report(report);
  certificates.finishChannel(proof);
  const transactions = new Map<string, KnownTransaction>();
  for (const one of listed) {
    const found = search.found.get(one.txId);
    if (found === undefined) {
      const isInFile = one.block !== null && blocks.checked.has(one.block);
      reportAbsent(one, { isLeftOut: isInFile, isAlone: subject.kind === 'transaction' }, report);
    } else {
      reportTransaction(one, found, proof, report);
    }
    transactions.set(one.txId, {
      blockHash: one.block === null ? null : blocks.headers.hashOf(one.block),
      inBlock: found?.transaction ?? null,
      isProved: found?.ownsId === true && proof.isAuthentic(found.block),
    });
  }
  completeness?.report(
    listed.flatMap(({ txId, block }) => search.found.get(txId)?.block ?? block ?? []),
    mayHaveNoBlocks(channel, listed, manifest),
    proof,
    report,
  );
  statement?.report(proof);
  const { latest } = blocks;
  const isUsable = latest !== null && proof.identifiesSigners(latest.block);
  return { transactions, latest: isUsable ? { bundle: latest.bundle, restOn: proof.basisOf(latest.block) } : null };
}

/**
 * A client can name no channel or one that does not exist, and a new channel has only block 0. That excuses a channel only if another
 * channel in the file has blocks, because the exporter could then have omitted it anyway.
 */
function mayHaveNoBlocks(channel: string, listed: readonly ExportedTransaction[], { parts }: Manifest): boolean {
  return (
    (channel === '' || listed.every(({ state, block }) => state === 'rejected' || block === 0)) &&
    parts.some((part) => part.kind === 'block' && part.channel !== channel && (part.number ?? 0) > 0)
  );
}

function decoded(bytes: Uint8Array | null, { path }: Part, report: Report): BlockView | null {
  const decode = () => (bytes === null ? null : BlockView.fromBytes(bytes));
  return recovering(ProtoError, decode, (error) => {
    report.fail('bad_block', `${path} is not a block: ${error.message}`);
    return null;
  });
}

/** Looks for the listed transactions in all blocks, and not only where the manifest says they are. */
class TransactionSearch {
  /** By transaction ID. */
  readonly found = new Map<string, FoundTransaction>();
  readonly #listed: ReadonlyMap<string, ExportedTransaction>;
  readonly #byBlock: ReadonlyMap<number | null, readonly ExportedTransaction[]>;
  readonly #modules: ChannelModules;

  constructor(listed: readonly ExportedTransaction[], modules: ChannelModules) {
    this.#listed = new Map(listed.map((one) => [one.txId, one]));
    this.#byBlock = Map.groupBy(listed, ({ block }) => block);
    this.#modules = modules;
  }

  isListed(txId: string): boolean {
    return this.#listed.has(txId);
  }

  /** @returns all transactions of the block that were not left out */
  async inBlock(block: BlockView, under: Configuration | null, dialect: Dialect): Promise<readonly BlockTransaction[]> {
    const { report, trust, certificates } = this.#modules;
    const transactions: BlockTransaction[] = [];
    for (const [index, envelope] of block.envelopes.entries()) {
      if (envelope.bytes.length === 0) {
        continue;
      }
      const transaction = blockTransaction(block, index);
      transactions.push(transaction);
      const listed = this.#listed.get(transaction.txId);
      if (listed === undefined) {
        continue;
      }
      const isThisCopy = (listed.block ?? block.number) === block.number && (listed.index ?? index) === index;
      if (!isThisCopy || this.found.has(listed.txId)) {
        this.#reportCopy(listed, block.number, index);
        continue;
      }
      certificates.noteTransaction(envelope);
      const signatures = under === null ? null : await checkSignatures(envelope, under, trust);
      this.found.set(listed.txId, {
        transaction,
        block: block.number,
        index,
        code: block.validationCodeName(index),
        blockHash: Buffer.from(headerHashIn(dialect, block)).toString('hex'),
        signatures,
        ownsId: ownsId(envelope, listed.txId, block.number === 0 || signatures?.kind === 'signed', dialect),
      });
    }
    for (const { txId, channel, index } of this.#byBlock.get(block.number) ?? []) {
      const mayBeLeftOut = (index === null ? block.data : block.data.slice(index, index + 1)).some(
        ({ length }) => length === 0,
      );
      if (!this.found.has(txId) && !mayBeLeftOut) {
        report.fail(
          'not_in_block',
          `${transactionName(txId)} is not ${index === null ? 'in' : `at position ${index} of`} block ${block.number} of ${channel}.`,
        );
      }
    }
    return transactions;
  }

  /** A transaction can be ordered more than once, but only the first copy can be valid. */
  #reportCopy({ txId, channel }: ExportedTransaction, block: number, index: number): void {
    const place = `block ${block} of ${channel} at position ${index}`;
    if (this.found.has(txId)) {
      this.#modules.report.add('stated', 'later_copy', `${transactionName(txId)} is in the file again, in ${place}.`);
    } else {
      this.#modules.report.add(
        'missing',
        'other_copy',
        `${transactionName(txId)} is also in ${place}, but the file describes another copy. Only the first copy can be valid.`,
      );
    }
  }
}
