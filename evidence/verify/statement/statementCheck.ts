import type { BlockView } from '#fabric/protos/blockView.ts';
import { canReconcile } from '#ledger/assets/interpret.ts';
import type { Mapping } from '#ledger/assets/mapping.ts';
import { LIMITS, type Manifest, STATEMENT } from '../../format.ts';
import type { PartReader } from '../partReader.ts';
import type { Report } from '../report.ts';
import { compareBalances, totalOf } from './compareBalances.ts';
import { compareTransfers } from './compareTransfers.ts';
import type { Comparison } from './comparison.ts';
import { fileMapping } from './fileMapping.ts';
import { BlockReplay } from './replayBlocks.ts';
import { readStatementTable, type TransferRow } from './statementTable.ts';

/** The totals of more assets would hide the rest of the report. */
const MAX_TOTALS = 5;

/** Recomputes the statement of an account from the blocks of its channel. */
export class StatementCheck {
  readonly #inputs: Omit<Comparison, 'proof'>;
  readonly #mapping: Mapping | null;

  private constructor(inputs: Omit<Comparison, 'proof' | 'replay'>, mapping: Mapping | null) {
    this.#inputs = { ...inputs, replay: mapping && new BlockReplay(mapping, inputs.subject, inputs.manifest) };
    this.#mapping = mapping;
  }

  /** Null if the file has no statement, or one that cannot be checked, which is then reported. */
  static async of(manifest: Manifest, reader: PartReader, report: Report): Promise<StatementCheck | null> {
    const { subject } = manifest;
    const part = manifest.parts.find(({ kind }) => kind === 'statement');
    if (part === undefined || subject.kind !== 'statement') {
      return null;
    }
    if (part.bytes > LIMITS.statementBytes) {
      report.add('missing', 'statement', `${STATEMENT} exceeds the ${LIMITS.statementBytes} bytes that FTL checks.`);
      await reader.skip(part);
      return null;
    }
    const bytes = await reader.bytes(part, LIMITS.statementBytes);
    const table = bytes && readStatementTable(bytes.toString(), subject, report);
    return (
      table &&
      new StatementCheck({ manifest, subject, table, report }, fileMapping(manifest, table.mapping ?? '', report))
    );
  }

  /** Blocks must come in ascending order. */
  add(block: BlockView): void {
    this.#inputs.replay?.add(block);
  }

  report(proof: Comparison['proof']): void {
    const { manifest, table, report } = this.#inputs;
    const comparison = { ...this.#inputs, proof };
    this.#reportProved([...compareTransfers(comparison)]);
    // Release 0.3.0 did not call a statement incomplete if the chaincode had written balances that its events do not explain.
    compareBalances(
      comparison,
      manifest.statement === undefined && (this.#mapping === null || canReconcile(this.#mapping)),
    );
    if (!manifest.missing.some(({ what }) => what === 'other_transactions')) {
      table.omissions.forEach((text) => report.add('missing', 'other_transactions', `${STATEMENT} says: ${text}`));
    }
  }

  #reportProved(proved: readonly TransferRow[]): void {
    const { table, report } = this.#inputs;
    if (proved.length === 0) {
      return;
    }
    const totals = Array.from(
      Map.groupBy(proved, ({ asset }) => asset),
      ([asset, rows]) => `${totalOf(rows, true)} in and ${totalOf(rows, false)} out of ${asset}`,
    );
    report.add(
      'proved',
      'statement_transfer',
      `Under the mapping, the blocks give the payer, payee, asset and amount of ${proved.length} of the statement's ${table.transfers.length} transfers${totals.length > MAX_TOTALS ? '' : `: ${totals.join('; ')}`}. They took place if their transactions are valid.`,
    );
  }
}
