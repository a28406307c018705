import { type PlacedTransaction, requireAtMost } from '#evidence/export/findTransactions.ts';
import { earlierVersions } from '#evidence/statement/earlierVersions.ts';
import { runningBalances } from '#evidence/statement/runningBalances.ts';
import type { Statement, Transfer } from '#ledger/assets/answers.ts';
import type { AssetReader, AssetScope } from '#ledger/assets/assetReader.ts';
import { isSelfPayment, sidesOf } from '#ledger/assets/statementEntries.ts';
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
  const { channel, chaincode: namespace, firstBlock, lastBlock } = statement;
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
  const transfers = pages.flat();
  const isUnexplained = statement.omissions.length === 0 && hasUnexplainedBalance(statement, transfers);
  const omissions = isUnexplained ? [{ kind: 'unexplained' } as const] : statement.omissions;
  const positions = [...new Map(transfers.map((one) => [one.txId, one])).values()];
  // The file has the whole rules. Verifiers of earlier releases would refuse a field or a column that says who saved them.
  const { fitsKey: _fitsKey, saved: _saved, isAdditional: _isAdditional, ...mapping } = assets.wholeMapping;
  return {
    subject: { kind: 'statement', channel, namespace, account, firstBlock, lastBlock, ...given({ asset, from, to }) },
    statement: {
      transactions: [...transactions.values()],
      // A file for a user with limited visibility has its own note about hidden transactions.
      missing: omissions
        .filter(({ kind }) => kind !== 'hidden')
        .map((one) => ({ what: 'other_transactions', text: omissionText(one).en })),
      mapping: transfers.some(isSelfPayment) ? { ...mapping, hasSelfPayments: true } : mapping,
      earlier: earlierVersions(assets, { chaincode: namespace, account }, positions),
      table: await Array.fromAsync(statementCsv({ ...statement, mapping, omissions }, pages)),
    },
  };
}

/** The verifier takes such a balance for a forgery, unless the statement says that it is incomplete. */
function hasUnexplainedBalance({ account, assets }: Statement, transfers: readonly Transfer[]): boolean {
  const entries = transfers.flatMap((one) =>
    sidesOf(one, account.id).map((side) => Object.assign({ isIncoming: side === 'in' }, one)),
  );
  const running = runningBalances(new Map(assets.map(({ asset, opening }) => [asset, opening])), entries);
  return (
    entries.some(({ balance }, at) => balance !== running[at]) ||
    assets.some(({ closing, ledgerBalance }) => (ledgerBalance ?? closing) !== closing)
  );
}
