import { validationCodeName } from '#fabric/protos/enumNames.ts';
import { expectedName, fitsExpected, recordedCodes, UNDECIDED } from '#fabric/verification/expectedCodes.ts';
import type { Expectation } from '#fabric/verification/judgeBlock.ts';
import { commitHashOf } from '#fabric/verification/unsignedMetadata.ts';
import { type BlockRow, isSame } from './blockRows.ts';
import type { Examination } from './examination.ts';

/**
 * Compares the validation codes of a copy with what validation expects, and with those of the first copy. The row
 * keeps the codes if they are the first.
 * @param copies the names of the channel's copies
 * @param fresh what validation has found just now, with its reasons. The first copy's codes are then compared again
 */
export function compareCodes(
  examination: Examination,
  row: BlockRow,
  copies: readonly { readonly name: string }[],
  fresh?: readonly Expectation[],
): void {
  const { block, origin } = examination;
  const [codes, commitHash] = [recordedCodes(block), commitHashOf(block)];
  const first = row.coder === null ? undefined : copies[row.coder]!.name;
  const compare = (recorded: number, index: number, copy = origin): void => {
    const expected = row.expected?.[index] ?? UNDECIDED;
    const reason = fresh?.[index]?.reason;
    if (!fitsExpected(recorded, expected)) {
      const tx = examination.txOf(index, recorded, expectedName(expected));
      examination.fault({ kind: 'code', tx, ...(reason && { reason }) }, copy);
    }
  };
  if (
    fresh !== undefined &&
    first !== undefined &&
    (first !== origin.copy || !isSame(row.codes!, codes ?? new Uint8Array()))
  ) {
    row.codes!.forEach((recorded, index) => compare(recorded, index, { copy: first }));
  }
  for (const [index, recorded] of codes?.entries() ?? []) {
    const other = row.codes?.[index] ?? recorded;
    compare(recorded, index);
    if (other !== recorded) {
      examination.fault({
        kind: 'copies',
        other: first,
        tx: examination.txOf(index, recorded, validationCodeName(other)),
      });
    }
  }
  if (codes !== null && row.codes === null) {
    Object.assign(row, { codes, commitHash, coder: copies.findIndex(({ name }) => name === origin.copy) });
  } else if (
    examination.agrees &&
    commitHash !== null &&
    row.commitHash !== null &&
    !isSame(commitHash, row.commitHash)
  ) {
    examination.doubt('commit_hashes', first === origin.copy ? first : `${first}, ${origin.copy}`);
  }
}
