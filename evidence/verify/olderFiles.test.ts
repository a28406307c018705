import { expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { codesOf, evidenceVector } from '#test/kit/evidence/changedEvidence.ts';
import { verifyEvidence } from './verifyEvidence.ts';

/** Honest files of the first release that could export evidence. */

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
