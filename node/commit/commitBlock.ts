import { common } from '@hyperledger/fabric-protos';
import type { MvccResult } from '#fabric/validation/mvcc/mvcc.ts';
import type { PreparedBlock } from '#node/ledger/peerLedger.ts';
import { expectedPrivateData, missingPrivateData } from '#node/ledger/privateData/expectedPrivateData.ts';
import type { CommitLedger } from './commitLedger.ts';
import { commitHash } from '#fabric/state/updateBytes.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { headerTypeName, validationCodeName } from '#fabric/protos/enumNames.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import {
  type CommittedBlock,
  type CommittedTransaction,
  type Durations,
  timed,
  type ValidatedBlock,
} from './blockStages.ts';
import { requireCommittersResult } from './committersResult.ts';
import type { TxCode } from '#fabric/validation/validationResult.ts';

const { TRANSACTIONS_FILTER, COMMIT_HASH } = common.BlockMetadataIndex;
const NOTHING = new Uint8Array(0);

/**
 * The last step. It compares the versions and ranges that transactions read with the state, adds the codes and the commit hash to the
 * block's metadata, and writes the block to the ledger. Nothing is written before all checks are complete.
 */
export async function commitBlock(
  validated: ValidatedBlock,
  transactions: readonly CheckedTransaction[],
  ledger: CommitLedger,
): Promise<{ readonly committed: CommittedBlock; readonly prepared: PreparedBlock }> {
  const durations: Durations = { ...validated.durations };
  const mvcc = validated.isValidated !== true;
  const result = await timed(durations, mvcc ? 'mvcc' : 'writes', () =>
    ledger.validateReads(validated.view, validated.codes, { mvcc }),
  );
  const own = nextCommitHash(validated.view.number, result, ledger.commitHash);
  // Use the committer's commit hash if it depends on CouchDB's state cache, because an endorser cannot reproduce such a hash.
  const isCommitters =
    !mvcc && own !== null && result.hashesStoredValues === true && ledger.state.writeRefusal !== undefined;
  const hash = isCommitters ? (validated.view.commitHash ?? own) : own;
  if (!mvcc) {
    requireCommittersResult(validated.view, result.codes, hash);
  }
  const stored = stampBlock(validated.view, result.codes, hash);
  const privateData = validated.privateData ?? [];
  const prepared: PreparedBlock = {
    block: stored,
    result,
    commitHash: hash,
    privateData,
    // The peer's private data coordinator decides which collections this peer is a member of.
    missingPrivateData: missingPrivateData(expectedPrivateData(stored, result.codes), privateData, () => false),
  };
  await ledger.commit(prepared, (step, run) => timed(durations, step, run));
  return {
    prepared,
    committed: {
      channelId: ledger.channelId,
      number: stored.number,
      hash: stored.hash,
      previousHash: stored.previousHash,
      dataHash: stored.dataHash,
      commitHash: hash,
      isConfig: validated.isConfig,
      durations,
      olderVerdicts: validated.olderVerdicts,
      view: stored,
      sender: validated.sender ?? null,
      transactions: transactions.map((one, index): CommittedTransaction => {
        const code = result.codes[index] as TxCode;
        return {
          id: one.txId,
          type: one.type < 0 ? 'UNKNOWN' : headerTypeName(one.type),
          code,
          codeName: validationCodeName(code),
          reason: code === 0 ? null : (validated.reasons.get(index) ?? result.reasons.get(index) ?? null),
        };
      }),
    },
  };
}

/** The commit hash covers codes and writes, and starts with block 1. A chain that was started without it continues without it. */
export function nextCommitHash(block: number, result: MvccResult, previous: Uint8Array | null): Uint8Array | null {
  return block === 1 || previous !== null ? commitHash(previous, result.codes, result.updateBytes) : null;
}

/** The block as a peer stores it, with its own codes and commit hash. They replace the values that the block arrived with. */
export function stampBlock(block: BlockView, codes: Uint8Array, hash: Uint8Array | null): BlockView {
  const metadata = Array.from({ length: Math.max(block.metadata.length, COMMIT_HASH + 1) }, (_, index) => {
    return block.metadata[index] ?? NOTHING;
  });
  metadata[TRANSACTIONS_FILTER] = codes;
  metadata[COMMIT_HASH] = hash === null ? NOTHING : metadataWithValue(hash);
  return block.withMetadata(metadata);
}

function metadataWithValue(value: Uint8Array): Uint8Array {
  const metadata = new common.Metadata();
  metadata.setValue(value);
  return metadata.serializeBinary();
}
