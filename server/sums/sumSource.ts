import { getOrMake } from '#base/getOrMake.ts';
import type { LedgerReader } from '#ledger/tables/ledgerReader.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { ContentsAccess } from '../contents/contentsAccess.ts';
import type { FieldSource } from '../traces/columns.ts';

type OpenLedger = (channel: string) => Promise<LedgerReader>;

/** What one answer about sums or events is read from. */
export interface SumSource extends FieldSource {
  readonly ledger: OpenLedger;
  /** The ledgers that the answer has needed so far. */
  readonly opened: ReadonlyMap<string, Promise<LedgerReader>>;
}

/** A ledger is opened only when it is needed, because its index may have to be built first. All parts of the answer see the same blocks. */
export function sumSource({ store, contents }: FieldSource, open: OpenLedger): SumSource {
  const opened = new Map<string, Promise<LedgerReader>>();
  return { store, contents, opened, ledger: (channel) => getOrMake(opened, channel, () => open(channel)) };
}

export const requestSource = (
  { store, contents }: { readonly store: UserStore; readonly contents: ContentsAccess },
  options: { readonly isExport?: boolean } = {},
): SumSource => sumSource({ store, contents }, (channel) => contents.ledger(store, channel, options));
