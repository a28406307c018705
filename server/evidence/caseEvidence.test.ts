import { expect, it, onTestFinished } from 'vitest';
import { verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { evidenceOfBlocks } from '#test/kit/evidence/recordedEvidence.ts';
import { caseSource } from '#test/kit/ledger/madeCases.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { caseEvidence } from './caseEvidence.ts';

it('exports the steps of a case to a file that verifies, and that claims no completeness', async () => {
  using folder = temporaryFolder();
  const contents = { chaincodes: ['*'] };
  await using recorded = await evidenceOfBlocks(vendoredRecording('v3.1.5'), folder.path, null, contents);
  const indexes = new LedgerIndexes();
  onTestFinished(() => indexes.close());
  const source = caseSource(recorded.store, indexes);
  const { path, manifest } = await recorded.write('case.zip', await caseEvidence(source, 'item22', 100));
  const { items } = await recorded.store.traces({ key: 'item22' });
  expect(manifest.transactions.map(({ txId }) => txId).toSorted()).toEqual(items.map(({ txId }) => txId).toSorted());
  const { result, subject, statements } = await verifyEvidence(path);
  expect([result, subject]).toEqual(['correct', { kind: 'period', containing: 'item22' }]);
  expect(statements).toContainEqual(expect.objectContaining({ verdict: 'stated', code: 'not_complete' }));
  await expect(caseEvidence(source, 'item22', 1)).rejects.toMatchObject({ code: 'too_large' });
  await expect(caseEvidence(source, 'ITEM22', 100)).rejects.toMatchObject({ code: 'not_found' });
});
