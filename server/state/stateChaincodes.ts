import type { LedgerReader } from '#ledger/tables/ledgerReader.ts';
import type { AnyReader } from '#trace/reader.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { isIndexing, openLedgers } from '../contents/openLedgers.ts';
import type { StateChaincodes } from './schemas.ts';

/** The chaincodes of all channels whose contents are stored. */
export async function stateChaincodes(
  store: AnyReader,
  open: (channel: string) => Promise<LedgerReader>,
  withSystem: boolean,
): Promise<StateChaincodes> {
  const found: StateChaincodes = { items: [], isIndexing: false };
  for await (const { channel, ledger } of openLedgers(store, open)) {
    const shown = ledger.chaincodes().filter((name) => withSystem || !SYSTEM_CHAINCODES.has(name));
    found.items.push(...shown.map((chaincode) => ({ channel, chaincode })));
    found.isIndexing ||= isIndexing(ledger);
  }
  return found;
}
