import type { Holder } from '#ledger/assets/answers.ts';
import type { Selection } from './selection.ts';

/**
 * The payments to oneself up to the last selected block, of one account or of all. A faulty chaincode credits such a payment without
 * debiting it. Written balances would show that, so these payments are pointed out only where FTL computes the balances.
 */
export function paidToSelf({ book, end }: Selection, asset: string, account?: number): Pick<Holder, 'paidToSelf'> {
  if (book.mapping.holdings !== undefined || book.mapping.kind === 'items') {
    return {};
  }
  const sql = `SELECT count(*), exact_sum(amount) FROM transfer INDEXED BY transfer_self
    WHERE payer = payee AND book = ? AND asset = ? AND place < ? ${account === undefined ? '' : 'AND payer = ?'}`;
  const values = [book.id, asset, end, ...(account === undefined ? [] : [account])];
  const [count, amount] = book.db.get(sql, ...values) as [number, string];
  return count === 0 ? {} : { paidToSelf: { count, amount } };
}
