import { hex } from '#base/bytes.ts';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import type { StateDatabase } from '#node/ledger/state/stateDatabase.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { validationCodeName } from '#fabric/protos/enumNames.ts';
import { isPrivateNamespace } from '#fabric/state/namespaces.ts';
import { BlockPipeline } from './blockPipeline.ts';
import type { CommittedBlock, ReceivedBlock } from './blockStages.ts';
import type { OlderVerdict } from '#fabric/validation/olderVerdicts.ts';
import { ShadowLedger } from './shadowLedger.ts';
import type { ValidationPlugins } from '#fabric/validation/policies/validationPlugins.ts';

/** An inconsistency in a stored ledger. */
export type Discrepancy =
  /** A transaction's code differs from the result of validation. */
  | {
      readonly kind: 'code';
      readonly block: number;
      readonly index: number;
      readonly txId: string;
      readonly stored: string;
      readonly computed: string;
      readonly reason: string | null;
    }
  /** The stored commit hash differs from the computed one. */
  | { readonly kind: 'commit_hash'; readonly block: number; readonly stored: string; readonly computed: string }
  /** A key of the stored state differs from the result of the blocks. */
  | { readonly kind: 'state'; readonly namespace: string; readonly key: string; readonly detail: string };

export interface LedgerVerification {
  readonly channelId: string;
  readonly blocks: number;
  readonly transactions: number;
  /** Header hash of the last block, hex. */
  readonly lastHash: string;
  /** Computed from scratch; null before block 1. */
  readonly commitHash: string | null;
  /** Number of keys of the stored state that were compared; null if there was no state to compare. */
  readonly keys: number | null;
  /** At most {@link MAX_DISCREPANCIES}; `more` counts the rest. */
  readonly discrepancies: readonly Discrepancy[];
  readonly more: number;
  /** What is valid only under the rules of older releases. At most {@link MAX_DISCREPANCIES}; `moreOlderVerdicts` counts the rest. */
  readonly olderVerdicts: readonly OlderVerdict[];
  readonly moreOlderVerdicts: number;
}

export const MAX_DISCREPANCIES = 100;

export interface VerifyLedgerModules {
  readonly blocks: BlockReader;
  /** An empty state, which is filled from the blocks. The caller closes it. */
  readonly scratch: StateDatabase;
  /** The ledger's own state to compare with; null if it is not available. */
  readonly state: StateDatabase | null;
  readonly onBlock?: (block: CommittedBlock) => void;
  readonly validationPlugins?: ValidationPlugins;
}

/**
 * Validates a stored ledger as if its blocks had just arrived: the hash chain, the orderers' signatures, all checks of every transaction,
 * versions and ranges. Then compares the results with the codes and commit hashes that the peer stored, and with its state. A block that
 * only the rules of older releases explain is validated by those, so that its recorded results carry on into the later blocks.
 *
 * @throws CommitError if a block does not belong to the chain (hash chain, signatures), because the blocks after it prove nothing
 */
export async function verifyLedger({
  blocks,
  scratch,
  state,
  onBlock,
  validationPlugins = {},
}: VerifyLedgerModules): Promise<LedgerVerification> {
  const found = new Findings();
  const older = new Findings<OlderVerdict>();
  const shadow = new ShadowLedger(blocks, scratch);
  const pipeline = await BlockPipeline.open({ isRecorded: true }, { ledger: shadow, validationPlugins });
  let transactions = 0;
  let count = 0;
  let isHashed = true;
  for await (const computed of pipeline.run(received(blocks))) {
    const stored = await blocks.byNumber(computed.number);
    if (stored !== null) {
      compareCodes(stored, computed, found);
      // A peer that began the chain before release 1.4.2 never stores commit hashes, even after its upgrade.
      isHashed = stored.commitHash !== null || (computed.number === 1 ? await beganWithV20(blocks) : isHashed);
      if (isHashed) {
        compareCommitHash(stored, computed, found);
      }
    }
    for (const verdict of computed.olderVerdicts) {
      older.add(verdict);
    }
    transactions += computed.transactions.length;
    count++;
    onBlock?.(computed);
  }
  return {
    channelId: blocks.channelId,
    blocks: count,
    transactions,
    lastHash: hex(blocks.lastHash ?? new Uint8Array()),
    commitHash: shadow.commitHash === null ? null : hex(shadow.commitHash),
    keys: state === null ? null : await compareStates(state, scratch, found),
    discrepancies: found.list,
    more: found.more,
    olderVerdicts: older.list,
    moreOlderVerdicts: older.more,
  };
}

async function* received(blocks: BlockReader): AsyncGenerator<ReceivedBlock> {
  for await (const view of blocks.iterate(0)) {
    yield { view };
  }
}

class Findings<T = Discrepancy> {
  readonly list: T[] = [];
  more = 0;

  add(one: T): void {
    if (this.list.length < MAX_DISCREPANCIES) {
      this.list.push(one);
    } else {
      this.more++;
    }
  }
}

async function beganWithV20(blocks: BlockReader): Promise<boolean> {
  const genesis = await blocks.byNumber(0);
  return genesis !== null && ChannelBundle.fromBlock(genesis).applicationCapabilities.v20Validation;
}

function compareCodes(stored: BlockView, computed: CommittedBlock, found: Findings): void {
  const { number: block } = computed;
  for (const [index, { id: txId, code, codeName, reason }] of computed.transactions.entries()) {
    const storedCode = stored.transactionsFilter[index];
    if (storedCode !== code) {
      const name = storedCode === undefined ? '(none)' : validationCodeName(storedCode);
      found.add({ kind: 'code', block, index, txId, stored: name, computed: codeName, reason });
    }
  }
}

function compareCommitHash(stored: BlockView, computed: CommittedBlock, found: Findings): void {
  const was = hex(stored.commitHash ?? new Uint8Array());
  const is = hex(computed.commitHash ?? new Uint8Array());
  if (was !== is) {
    found.add({ kind: 'commit_hash', block: computed.number, stored: was, computed: is });
  }
}

/** Compares both states in one pass, as they are sorted alike. Blocks restore only the hashes of private data, so the data is skipped. */
async function compareStates(state: StateDatabase, scratch: StateDatabase, found: Findings): Promise<number> {
  const stored = state.scan(madeByBlocks)[Symbol.asyncIterator]();
  const computed = scratch.scan(madeByBlocks)[Symbol.asyncIterator]();
  let keys = 0;
  let [one, other] = [await stored.next(), await computed.next()];
  while (one.done !== true || other.done !== true) {
    const order = one.done === true ? 1 : other.done === true ? -1 : compareEntries(one.value, other.value);
    if (order < 0) {
      report(one.value as VersionedEntry, 'exists in the state database, but no block wrote it');
    } else if (order > 0) {
      report(other.value as VersionedEntry, 'is missing in the state database');
    } else {
      keys++;
      const detail = difference(one.value as VersionedEntry, other.value as VersionedEntry);
      if (detail !== null) {
        report(one.value as VersionedEntry, detail);
      }
    }
    if (order <= 0) {
      one = await stored.next();
    }
    if (order >= 0) {
      other = await computed.next();
    }
  }
  return keys;

  function report({ namespace, key }: VersionedEntry, detail: string): void {
    found.add({ kind: 'state', namespace, key, detail });
  }
}

function madeByBlocks(namespace: string): boolean {
  return !isPrivateNamespace(namespace);
}

function versionText({ version }: VersionedEntry): string {
  return `${version.block}:${version.tx}`;
}

function compareEntries(one: VersionedEntry, other: VersionedEntry): number {
  return (
    Buffer.compare(Buffer.from(one.namespace), Buffer.from(other.namespace)) ||
    Buffer.compare(Buffer.from(one.key), Buffer.from(other.key))
  );
}

function difference(stored: VersionedEntry, computed: VersionedEntry): string | null {
  if (Buffer.compare(stored.value, computed.value) !== 0) {
    return 'has a different value than in the blocks';
  }
  if (stored.version.block !== computed.version.block || stored.version.tx !== computed.version.tx) {
    return `has version ${versionText(stored)}, expected ${versionText(computed)} from the blocks`;
  }
  const same =
    stored.metadata === null || computed.metadata === null
      ? stored.metadata === computed.metadata
      : Buffer.compare(stored.metadata, computed.metadata) === 0;
  return same ? null : 'has different metadata than in the blocks';
}
