import { createHash } from 'node:crypto';
import { catching } from '#base/tryOr.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { encodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { ledgerBytes, withCode } from './ledgers.ts';

export const CHANGES = [
  'byte of the file',
  'byte of a transaction',
  'byte of the metadata',
  'signature',
  'validation code',
  'dropped transaction',
  'swapped transactions',
  'dropped block',
  'swapped blocks',
] as const;
export type Change = (typeof CHANGES)[number];

export interface Tampered {
  /** A ledger file. */
  readonly bytes: Uint8Array;
  /** The first block that was changed. */
  readonly block: number;
}

type Draw = (below: number) => number;

const flipped = (bytes: Uint8Array, at: number, draw: Draw): Uint8Array =>
  Uint8Array.from(bytes).with(at, bytes[at]! ^ (1 + draw(255)));
export const withData = (
  { number, previousHash, dataHash, metadata }: BlockView,
  data: readonly Uint8Array[],
): BlockView => BlockView.fromParts({ number, previousHash, dataHash, data, metadata });

/** What a forger without the orderers' keys can do: numbers, data hashes and links fit again. */
export function recomputed(blocks: readonly BlockView[]): BlockView[] {
  let previousHash: Uint8Array = new Uint8Array(0);
  return blocks.map(({ data, metadata }, number) => {
    const dataHash = data.reduce((hash, one) => hash.update(one), createHash('sha256')).digest();
    const block = BlockView.fromParts({ number, previousHash, dataHash, data, metadata });
    previousHash = block.hash;
    return block;
  });
}

function withWrongSignature(block: BlockView, draw: Draw): BlockView {
  const index = draw(block.data.length);
  const envelope = block.envelopes[index]!;
  const endorsements = catching(ProtoError, () => envelope.transaction.action.endorsements, []);
  const ofOrderer = draw(3) === 0;
  const signatures = ofOrderer
    ? block.signatures
    : [catching(ProtoError, () => ({ signature: envelope.signature }), { signature: envelope.bytes }), ...endorsements];
  const { signature } = signatures[draw(signatures.length)]!;
  const within = ofOrderer ? block.metadata[0]! : envelope.bytes;
  const changed = flipped(within, Buffer.from(within).indexOf(signature) + draw(signature.length), draw);
  return ofOrderer
    ? block.withMetadata(block.metadata.with(0, changed))
    : withData(block, block.data.with(index, changed));
}

function changedBlocks(blocks: readonly BlockView[], change: Change, at: number, draw: Draw): readonly BlockView[] {
  const block = blocks[at]!;
  const { data, metadata } = block;
  const index = draw(data.length);
  switch (change) {
    case 'signature':
      return blocks.with(at, withWrongSignature(block, draw));
    case 'validation code': {
      const others = Object.values(Code).filter((code) => code !== block.transactionsFilter[index]);
      const isFlip = draw(2) === 0;
      const opposite = block.transactionsFilter[index] === Code.VALID ? Code.MVCC_READ_CONFLICT : Code.VALID;
      return blocks.with(at, withCode(block, index, isFlip ? opposite : others[draw(others.length)]!));
    }
    case 'byte of the metadata': {
      const filled = [...metadata.keys()].filter((entry) => metadata[entry]!.length > 0);
      const entry = filled[draw(filled.length)]!;
      return blocks.with(
        at,
        block.withMetadata(metadata.with(entry, flipped(metadata[entry]!, draw(metadata[entry]!.length), draw))),
      );
    }
    case 'dropped transaction':
      return blocks.with(at, withData(block, data.toSpliced(index, 1)));
    case 'swapped transactions': {
      const next = blocks[at + 1]!;
      return index > 0
        ? blocks.with(at, withData(block, data.with(0, data[index]!).with(index, data[0]!)))
        : blocks
            .with(at, withData(block, data.with(0, next.data[0]!)))
            .with(at + 1, withData(next, next.data.with(0, data[0]!)));
    }
    case 'dropped block':
      return blocks.toSpliced(at, 1);
    case 'swapped blocks':
      return blocks.with(at, blocks[at + 1]!).with(at + 1, block);
    default:
      return blocks.with(at, withData(block, data.with(index, flipped(data[index]!, draw(data[index]!.length), draw))));
  }
}

/** Makes one change. The last block is never dropped, because a ledger without it is a true ledger of an earlier time. */
export function tamper(blocks: readonly BlockView[], change: Change, isRecomputed: boolean, draw: Draw): Tampered {
  const needsNext = change === 'dropped block' || change.startsWith('swapped');
  // Nothing signs block 0, and it has no codes of its own.
  const first = ['signature', 'validation code', 'byte of the metadata'].includes(change) ? 1 : 0;
  const block = first + draw(blocks.length - first - Number(needsNext));
  if (change === 'byte of the file' && !isRecomputed) {
    const at = ledgerBytes(blocks.slice(0, block)).length + draw(encodeRecord(blocks[block]!).record.length);
    return { bytes: flipped(ledgerBytes(blocks), at, draw), block };
  }
  const changed = changedBlocks(blocks, change, block, draw);
  return { bytes: ledgerBytes(isRecomputed ? recomputed(changed) : changed), block };
}
