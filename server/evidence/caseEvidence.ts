import { EvidenceError } from '#evidence/evidenceError.ts';
import { caseOmissionText } from '#ledger/cases/caseText.ts';
import { readCase } from '../cases/readCase.ts';
import type { EvidenceTopic } from './evidenceExport.ts';

/**
 * Returns the steps of a case as the subject of an evidence file.
 * @throws EvidenceError `not_found`, `too_large`
 */
export async function caseEvidence(
  source: Parameters<typeof readCase>[0],
  value: string,
  mostTransactions: number,
): Promise<EvidenceTopic> {
  const { items, next, omissions } = await readCase(source, { value, limit: mostTransactions, isExport: true });
  if (items.length === 0) {
    throw new EvidenceError('not_found', 'No step was found that contains exactly this value.');
  }
  if (next !== null) {
    const advice = 'Export a single case, or an organisation for a period.';
    throw new EvidenceError('too_large', `The value occurs in more than ${mostTransactions} transactions. ${advice}`);
  }
  return {
    subject: { kind: 'period', containing: value },
    steps: {
      transactions: items.map(({ channel, txId, block, txIndex }) => ({
        channel,
        txId,
        block: { number: block, index: txIndex, hash: null },
      })),
      // A file for a user with limited visibility has its own note about hidden transactions.
      missing: omissions
        .filter(({ kind }) => kind !== 'hidden')
        .map((one) => ({ what: 'other_transactions', text: caseOmissionText(one).en })),
    },
  };
}
