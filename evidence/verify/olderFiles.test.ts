import { expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { codesOf, EvidenceFiles, evidenceVector } from '#test/kit/evidence/changedEvidence.ts';
import { editRows, rebalance } from '#test/kit/evidence/statementFiles.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { verifyEvidence } from './verifyEvidence.ts';

/** Honest files of earlier releases. */

it("proves an older file's transaction and the records that its nodes signed", async () => {
  const verification = await verifyEvidence(evidenceVector('transaction-1.zip'));
  expect(verification.result).toBe('correct');
  expect(codesOf(verification, 'proved')).toEqual(
    expect.arrayContaining(['block_signed', 'in_block', 'creator', 'endorsed', 'records_signed', 'trace_matches']),
  );
});

it('accepts an older file of a period, but does not call it complete without the surrounding blocks', async () => {
  const trust = { certificates: [], blocks: [BlockView.fromBytes(realBlock(0, 'v2.5.9'))] };
  const verification = await verifyEvidence(evidenceVector('period-1.zip'), { trust });
  expect(verification.result).toBe('correct');
  expect(codesOf(verification, 'proved')).not.toContain('complete');
  expect(codesOf(verification, 'stated')).toEqual(expect.arrayContaining(['open_start', 'open_end']));
});

it('proves only the signatures of the transaction in an older file with a reduced block', async () => {
  const verification = await verifyEvidence(evidenceVector('reduced-1.zip'));
  expect(verification.result).toBe('incomplete');
  expect(codesOf(verification, 'proved')).toEqual(['exporter_signature', 'block_signed', 'creator', 'endorsed']);
});

it('accepts the trace of an older file that does not list a write without a value as a deletion', async () => {
  const verification = await verifyEvidence(evidenceVector('empty-write-1.zip'));
  expect(verification.result).toBe('correct');
  expect(codesOf(verification, 'proved')).toContain('trace_matches');
});

it('accepts the trace of an older file that lists only the first 100 keys of a transaction', async () => {
  const verification = await verifyEvidence(evidenceVector('many-keys-1.zip'));
  expect(verification.result).toBe('correct');
  expect(codesOf(verification, 'proved')).toContain('trace_matches');
});

it('recomputes a statement of release 0.3.0 with the shipped mapping that its table names', async () => {
  const path = evidenceVector('statement-1.zip');
  const verification = await verifyEvidence(path);
  expect(verification.result).toBe('correct');
  expect(verification.statements).toContainEqual({
    verdict: 'proved',
    code: 'statement_transfer',
    text: expect.stringContaining("3 of the statement's 3 transfers: 650 in and 75 out of amber"),
  });

  using folder = temporaryFolder();
  const evidence = new EvidenceFiles(await EvidenceFiles.read(path));
  editRows(evidence, (rows) => {
    rows[1]!['Amount'] = '45';
    rebalance(rows);
  });
  expect(codesOf(await evidence.verified(folder.path), 'failed')).toEqual(['statement_transfer', 'statement_balance']);
});

it('counts the items that release 0.3.0 named differently as stated, and not as forged', async () => {
  const verification = await verifyEvidence(evidenceVector('items-1.zip'));
  expect(verification.result).toBe('correct');
  expect(codesOf(verification, 'proved')).not.toContain('statement_transfer');
  expect(verification.statements.map(({ text }) => text)).toContainEqual(expect.stringContaining('by other rules'));
});
