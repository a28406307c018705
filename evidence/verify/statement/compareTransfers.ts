import type { Movement } from '#ledger/assets/applyMapping.ts';
import { signerOf } from '#ledger/assets/signer.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { readClientId } from '#trace/clientIds/clientId.ts';
import type { ExportedTransaction } from '../../format.ts';
import { inSentence, transactionName } from '../report.ts';
import { asCell } from './cells.ts';
import type { Comparison } from './comparison.ts';
import type { Obstacle, Replayed } from './replayBlocks.ts';
import type { TransferRow } from './statementTable.ts';

type Reason = Obstacle | 'no_block' | 'not_authentic' | 'no_mapping';

const REASONS: Readonly<Record<Reason, string>> = {
  absent: 'they follow from earlier values that the file does not contain',
  blind: 'keys were written without being read, so nothing proves what they held before',
  too_large: 'the values are larger than FTL reads',
  earlier_rules: 'the exporting release read such items by other rules',
  protobuf: 'the values are protobuf, and the file has no names for their fields',
  no_block: 'the blocks in the file do not contain them',
  not_authentic: "they agree only with the exporter's copies of blocks, which no signature of an orderer covers",
  no_mapping: 'the file has no mapping with which they could be recomputed',
};

/** Compares the transfers of a statement with those that its blocks give. Returns the rows that are proved. */
export function compareTransfers(comparison: Comparison): ReadonlySet<TransferRow> {
  const { manifest, table, replay, report } = comparison;
  const listed = new Map(manifest.transactions.map((one) => [asCell(one.txId), one]));
  const rowsOf = Map.groupBy(table.transfers, ({ txId }) => txId);
  let last: ExportedTransaction | undefined;
  for (const { txId, block } of table.transfers) {
    const one = listed.get(txId);
    if (one?.block !== block || one.code !== 'VALID' || one.index === null) {
      report.fail(
        'statement_transfer',
        `${transactionName(txId)} is in the statement, but is not a valid transaction of block ${block} that the file lists.`,
      );
    } else if (last !== undefined && (block - last.block! || one.index - last.index!) < 0) {
      report.fail('statement_table', `${transactionName(txId)} is not at its place in the order of the statement.`);
    } else {
      last = one;
    }
  }
  const proved = new Set<TransferRow>();
  for (const [cell, { txId }] of listed) {
    const rows = rowsOf.get(cell);
    const replayed = replay?.listed.get(txId);
    if (rows === undefined) {
      report.fail('statement_transfer', `${transactionName(txId)} is listed, but the statement has no transfer of it.`);
    } else if (replayed === undefined) {
      reportStated(txId, replay === null ? 'no_mapping' : 'no_block', comparison);
    } else if (compareTransaction(rows, replayed, comparison)) {
      rows.forEach((row) => proved.add(row));
    }
  }
  for (const { txId, block, bases } of replay?.unlisted ?? []) {
    report.add(
      table.omissions.length > 0 || hasUnreadKeys(bases) ? 'missing' : 'failed',
      'statement_transfer',
      `${transactionName(txId)} in block ${block} moved assets of the account, but the statement does not have it.`,
    );
  }
  for (const txId of replay?.omittedSelfPayments ?? []) {
    const why = 'Statements of releases before 0.5.0 leave such payments out.';
    report.addTo(
      'stated',
      'statement',
      `In ${inSentence(transactionName(txId))}, the account paid itself. ${why}`,
      (count) => `In ${count} transactions, the account paid itself. ${why}`,
    );
  }
  return proved;
}

const hasUnreadKeys = (bases: Replayed['bases']): boolean => [...bases].some((basis) => basis !== 'read');

/** @returns whether the rows are proved */
function compareTransaction(rows: readonly TransferRow[], replayed: Replayed, comparison: Comparison): boolean {
  const { replay, proof, report } = comparison;
  const { txId, time, creator, movements, obstacle } = replayed;
  const name = transactionName(txId);
  const signer = signerOf(creator);
  const isSignedSo = ({ cells }: TransferRow) =>
    cells['Time (UTC)'] === (time ?? cells['Time (UTC)']) &&
    cells['Signer identity'] === asCell(creator) &&
    cells.Signer === asCell(signer && accountLabel(signer));
  if (!rows.every(isSignedSo)) {
    report.fail('statement_transfer', `${name} has another time or signer in the statement than in its block.`);
  }
  if (replayed.isStale) {
    report.fail(
      'statement_transfer',
      `${name} cannot be valid, because a valid transaction had replaced a value that it read.`,
    );
  }
  if (obstacle !== null) {
    reportStated(txId, obstacle, comparison);
  }
  // Nothing proves what a blind write replaced. But the rows must follow from the versions that the exporter itself calls the last ones.
  if (movements === null || (obstacle !== null && !replay!.hasEarlierVersions)) {
    return false;
  }
  const told = rows.map(({ cells, asset, amount }) => ({
    from: cells['Payer ID'],
    to: cells['Payee ID'],
    asset,
    amount,
  }));
  const found = movements.map(({ from, to, asset, amount }) => ({
    from: asCell(from),
    to: asCell(to),
    asset: asCell(asset),
    amount,
  }));
  const [invented, dropped] = [without(told, found), without(found, told)];
  if (invented.length + dropped.length > 0) {
    report.add(
      mayDiffer(replayed, invented.length === 0, comparison) ? 'missing' : 'failed',
      'statement_transfer',
      `${name}: the statement has ${transferText(invented[0])} where the blocks give ${transferText(dropped[0])}.`,
    );
    return false;
  }
  const isAuthentic = replayed.blocks.every((block) => proof.isAuthentic(block));
  if (obstacle === null && !isAuthentic) {
    reportStated(txId, 'not_authentic', comparison);
  }
  return obstacle === null && isAuthentic;
}

/** Whether an honest exporter can have found other transfers, because it knew more earlier values, or stored fewer writes. */
function mayDiffer({ bases }: Replayed, isPartOfThem: boolean, { replay, table }: Comparison): boolean {
  const mayKnowMore = replay!.hasEarlierVersions ? bases.has('overwritten') : hasUnreadKeys(bases);
  return mayKnowMore || (isPartOfThem && bases.size > 0 && table.omissions.length > 0);
}

function reportStated(txId: string, reason: Reason, { manifest, report }: Comparison): void {
  // Otherwise a forger could get a clean result by removing the block that contradicts a transfer.
  const isOwed = reason === 'absent' && manifest.statement?.earlier !== undefined;
  report.addTo(
    isOwed ? 'missing' : 'stated',
    'statement',
    `The transfers of ${inSentence(transactionName(txId))} are the exporter's word, because ${REASONS[reason]}.`,
    (count) => `The transfers of ${count} transactions are the exporter's word, because ${REASONS[reason]}.`,
  );
}

const keyOf = ({ from, to, asset, amount }: Movement) => JSON.stringify([from, to, asset, amount]);

/** Each element of `others` removes one equal transfer. */
function without(transfers: readonly Movement[], others: readonly Movement[]): Movement[] {
  const left = Map.groupBy(others, keyOf);
  return transfers.filter((one) => left.get(keyOf(one))?.pop() === undefined);
}

const party = (id: string | null) =>
  id ? accountLabel({ id, name: readClientId(id)?.name ?? null, identity: null }) : 'nobody';

function transferText(transfer: Movement | undefined): string {
  if (transfer === undefined) {
    return 'nothing';
  }
  const { from, to, asset, amount } = transfer;
  return `${amount} of ${asset} from ${party(from)} to ${party(to)}`;
}
