import { type PlacedTransaction, requireAtMost } from '#evidence/export/findTransactions.ts';
import type { AssetReader, AssetScope } from '#ledger/assets/assetReader.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { statementCsv } from '../assets/assetCsv.ts';
import { allTransfers } from '../assets/wholeList.ts';
import { given } from '../http/given.ts';
import type { EvidenceTopic } from './evidenceExport.ts';

/**
 * Returns an account's statement as the subject of an evidence file, with the transactions of its transfers.
 * @throws EvidenceError `too_large`
 */
export async function statementEvidence(
  assets: AssetReader,
  account: string,
  scope: AssetScope,
  mostTransactions: number,
): Promise<EvidenceTopic> {
  const statement = assets.statement(account, scope);
  const { channel, chaincode: namespace, firstBlock, lastBlock, omissions } = statement;
  const transactions = new Map<string, PlacedTransaction>();
  const pages = [];
  for await (const page of allTransfers(assets, { ...scope, account }).pages) {
    pages.push(page);
    for (const { txId, block, txIndex } of page) {
      transactions.set(txId, { channel, txId, block: { number: block, index: txIndex, hash: null } });
    }
    requireAtMost(transactions.size, mostTransactions);
  }
  const { asset, from, to } = scope;
  return {
    subject: { kind: 'statement', channel, namespace, account, firstBlock, lastBlock, ...given({ asset, from, to }) },
    statement: {
      transactions: [...transactions.values()],
      // A file for a user with limited visibility has its own note about hidden transactions.
      missing: omissions
        .filter(({ kind }) => kind !== 'hidden')
        .map((one) => ({ what: 'other_transactions', text: omissionText(one).en })),
      table: await Array.fromAsync(statementCsv(statement, pages)),
    },
  };
}
