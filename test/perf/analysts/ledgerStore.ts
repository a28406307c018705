import { join } from 'node:path';
import { type LongLedger, writeLongLedger } from '#test/kit/longLedger/writeLongLedger.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';

/** Imports a generated ledger with its contents into the SQLite store `file`. The ledger is written into `folder`. */
export async function importLongLedger(folder: string, file: string, ledger: LongLedger): Promise<void> {
  console.error(`Importing ${ledger.transactions} transactions…`);
  writeLongLedger(folder, ledger);
  const args = ['import', '--quiet', '--contents', '*', '--store', `sqlite:${file}`, join(folder, 'ledger')];
  const { status, stderr } = await runFtl(args);
  if (status !== 0) {
    throw new Error(`The import failed: ${stderr}`);
  }
}
