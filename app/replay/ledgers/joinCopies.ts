import { hex } from '#base/bytes.ts';
import { textOfError } from '#base/errorText.ts';
import { LedgerReader } from '#collector/history/ledger.ts';
import { type BlockHeader, dialectOf, FABRIC_X_REFUSED, hasHeaderHash } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { isConfiguration } from '#collector/blocks/blockContent.ts';
import { hasValidationCodes, type LedgerCopy, LedgerError, type LedgerRequest, otherNetwork } from './ledgerCopy.ts';

/** The blocks of one channel, with validation codes. */
export interface ReplayLedger {
  readonly channel: string;
  readonly first: number;
  /** The newest block at the time when the ledger was opened. */
  readonly newest: number;
  /** Each block once and ascending, with gaps where no copy has one. The consumer may pause for any time. */
  blocks(signal: AbortSignal): AsyncIterable<BlockView>;
}

/** Joins the copies of one channel. @throws LedgerError */
export async function joinCopies(
  channel: string,
  all: readonly LedgerCopy[],
  { signal, warn }: LedgerRequest,
): Promise<ReplayLedger> {
  const blockOf = ({ ledger }: LedgerCopy, number: number) => new LedgerReader(ledger, signal).block(number);
  const copies: LedgerCopy[] = [];
  const orderers: LedgerCopy[] = [];
  let hasCodes = false;
  // Tries the longest copy first. Among copies of equal length, prefers those that need no requests.
  for (const copy of all.toSorted((a, b) => lengthOf(b) - lengthOf(a) || (a.pieceBytes ?? 0) - (b.pieceBytes ?? 0))) {
    const isValidated = await isValidatedCopy(copy, signal);
    (isValidated === false ? orderers : copies).push(copy);
    hasCodes ||= isValidated === true;
  }
  const remedy = "Use a peer's blocks, because an orderer's blocks do not say which transactions are valid.";
  if (orderers.length > 0 && !hasCodes) {
    throw new LedgerError(
      'no_validation_codes',
      `The blocks of channel ${channel} have no validation codes. ${remedy}`,
    );
  }
  const newest = Math.max(...copies.map(({ ledger }) => ledger.newest));
  const first = Math.min(...copies.map(({ ledger }) => ledger.first));
  for (const { ledger } of orderers.filter((copy) => copy.ledger.first < first || copy.ledger.newest > newest)) {
    warn(`${ledger.name}: blocks of channel ${channel} without validation codes are left out. ${remedy}`);
  }
  for (const [index, copy] of copies.entries()) {
    const other = copies.slice(0, index).find((earlier) => overlapOf(earlier, copy).length > 0);
    for (const number of other === undefined ? [] : overlapOf(other, copy)) {
      const [theirs, ours] = [await blockOf(other!, number), await blockOf(copy, number)];
      if (theirs !== undefined && ours !== undefined && hex(theirs.hash) !== hex(ours.hash)) {
        throw otherNetwork(channel, number, other!.ledger.name, copy.ledger.name);
      }
    }
  }
  return {
    channel,
    first,
    newest,
    blocks: (reading) => joinedBlocks(copies, newest, { channel, signal: reading, warn }),
  };
}

const lengthOf = ({ ledger }: LedgerCopy): number => ledger.newest - ledger.first;

/** The first and last block number that both copies may have. */
function overlapOf({ ledger: one }: LedgerCopy, { ledger: other }: LedgerCopy): number[] {
  const [first, last] = [Math.max(one.first, other.first), Math.min(one.newest, other.newest)];
  return first > last ? [] : [first, last];
}

/** Configuration blocks need no validation code, so the first other block decides. Returns null if there is no such block. */
async function isValidatedCopy({ ledger }: LedgerCopy, signal: AbortSignal): Promise<boolean | null> {
  for await (const block of ledger.blocks(ledger.first, ledger.newest, signal)) {
    if (!block.envelopes.every(isConfiguration)) {
      return hasValidationCodes(block);
    }
  }
  return null;
}

/** Reads one copy until it has a gap or fails, and then switches to the copy that continues at the lowest block. */
async function* joinedBlocks(
  all: readonly LedgerCopy[],
  newest: number,
  { channel, signal, warn }: LedgerRequest,
): AsyncGenerator<BlockView, void> {
  const copies = new Set(all);
  let last: BlockHeader | undefined;
  for (let next = 0; next <= newest; ) {
    let copy: LedgerCopy | undefined;
    try {
      let best: { readonly copy: LedgerCopy; readonly number: number } | undefined;
      for (copy of copies) {
        const limit = Math.min(copy.ledger.newest, (best?.number ?? Infinity) - 1);
        const [block] = await new LedgerReader(copy.ledger, signal).read(next, limit, 0);
        best = block === undefined ? best : { copy, number: block.number };
      }
      if (best === undefined) {
        throw new LedgerError('no_blocks', `Block ${next} of channel ${channel} disappeared during the replay.`);
      }
      ({ copy, number: next } = best);
      for await (const block of blocksOf(copy, next, signal)) {
        signal.throwIfAborted();
        if (block.number !== next) {
          break;
        }
        check(block, last, copy);
        last = { number: next++, previousHash: block.previousHash, dataHash: block.dataHash };
        yield block;
      }
    } catch (error) {
      signal.throwIfAborted();
      copies.delete(copy!);
      const hasOther = copies.values().some(({ ledger }) => ledger.first <= next && ledger.newest >= newest);
      if (error instanceof LedgerError || !hasOther) {
        throw error instanceof LedgerError
          ? error
          : new LedgerError('unreadable', textOfError(error), { cause: error });
      }
      warn(`${textOfError(error)} (another copy of the ledger is read instead)`);
    }
  }
}

async function* blocksOf(copy: LedgerCopy, from: number, signal: AbortSignal): AsyncGenerator<BlockView, void> {
  const { ledger, pieceBytes } = copy;
  if (pieceBytes === undefined) {
    yield* ledger.blocks(from, ledger.newest, signal);
    return;
  }
  const reader = new LedgerReader(ledger, signal);
  for (let next = from; ; ) {
    const piece = (await reader.read(next, ledger.newest, pieceBytes)).toReversed();
    if (piece.length === 0) {
      return;
    }
    next = piece[0]!.number + 1;
    // A block caches what its consumer has decoded, so it is removed from the piece to free that memory.
    while (piece.length > 0) {
      yield piece.pop()!;
    }
  }
}

function check(block: BlockView, last: BlockHeader | undefined, { ledger, restored }: LedgerCopy): void {
  const damaged = (reason: string) =>
    new LedgerError('damaged_block', `${ledger.name}: block ${block.number} of channel ${ledger.channel} ${reason}.`);
  const dialect = dialectOf(block);
  if (dialect === 'fabric_x') {
    throw damaged(`comes from ${FABRIC_X_REFUSED}`);
  }
  if (dialect === null && restored?.has(block.number) !== true) {
    throw damaged('does not match its data hash. Use the ledger of another peer');
  }
  if (last?.number === block.number - 1 && !hasHeaderHash(last, hex(block.previousHash))) {
    throw damaged(
      `does not continue the hash chain of block ${last.number}. Either is damaged or from another network`,
    );
  }
}
