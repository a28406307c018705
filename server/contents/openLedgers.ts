import type { LedgerReader } from '#ledger/tables/ledgerReader.ts';
import type { AnyReader } from '#trace/reader.ts';
import { channelNames } from './chaincodeChannel.ts';

/** Opens the ledger of each channel that has contents, or of one. Indexing any other channel would find nothing. */
export async function* openLedgers<Ledger extends LedgerReader>(
  store: AnyReader,
  open: (channel: string) => Promise<Ledger>,
  onlyChannel?: string,
): AsyncGenerator<{ readonly channel: string; readonly ledger: Ledger }> {
  for (const channel of await channelNames(store)) {
    if (
      channel === (onlyChannel ?? channel) &&
      (await store.hasContents({ organizations: null, channels: [channel] }))
    ) {
      yield { channel, ledger: await open(channel) };
    }
  }
}

export const isIndexing = (ledger: LedgerReader): boolean =>
  ledger.omissions('', ledger.lastBlock).some(({ kind }) => kind === 'indexing');
