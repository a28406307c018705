import { hex } from '#base/bytes.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { NOT_VALIDATED } from '#fabric/protos/enumNames.ts';
import { type CheckedTransaction, uncheckedTransactions } from '#fabric/validation/checkSignatures.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { Code, type TxCode } from '#fabric/validation/validationResult.ts';

/**
 * The transactions of a block on an endorser, with the codes that its committer signed. Only the committer knows the reasons.
 * @throws CommitError `malformed_block`
 */
export function withCommittersCodes(block: BlockView): readonly CheckedTransaction[] {
  const codes = block.transactionsFilter;
  if (codes.length !== block.envelopes.length || codes.includes(NOT_VALIDATED)) {
    throw new CommitError('malformed_block', block.number, 'the committer sent no validation code for a transaction');
  }
  return uncheckedTransactions(block.envelopes).map((one, index) =>
    codes[index] === Code.VALID ? one : Object.assign(one, { result: { code: codes[index] as TxCode, reason: null } }),
  );
}

/**
 * An endorser computes the commit hash from its own writes. If it differs from the committer's hash, their states have diverged.
 * @param commitHash null on a chain that was started without commit hashes
 * @throws CommitError `diverged`
 */
export function requireCommittersResult(block: BlockView, codes: Uint8Array, commitHash: Uint8Array | null): void {
  const signed = block.commitHash;
  const remedy = 'Compare both ledgers with those of other peers, and rebuild the one that differs';
  if (Buffer.compare(codes, block.transactionsFilter) !== 0) {
    throw new CommitError('diverged', block.number, `cannot read a transaction that the committer accepted. ${remedy}`);
  }
  if (commitHash !== null && signed !== null && Buffer.compare(commitHash, signed) !== 0) {
    const detail = `the commit hash is ${hex(commitHash)} here and ${hex(signed)} on the committer`;
    throw new CommitError('diverged', block.number, `${detail}. ${remedy}`);
  }
}
