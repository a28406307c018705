import type { LedgerReader } from '#ledger/tables/ledgerReader.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import type { AnyReader } from '#trace/reader.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { channelNames } from './chaincodeChannel.ts';

const SYSTEM = [...SYSTEM_CHAINCODES].filter((name) => name !== undefined);
/** A channel without contents lacks nothing if this many of its newest transactions, besides system calls, are configurations. */
const SAMPLE = 100;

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

/** What an answer lacks because channels without contents have no index. */
export async function unopenedChannels(
  store: AnyReader,
  opened: readonly { readonly channel: string }[],
  onlyChannel?: string,
): Promise<Omission[]> {
  for (const channel of await channelNames(store)) {
    if (channel === (onlyChannel ?? channel) && !opened.some((one) => one.channel === channel)) {
      const { items } = await store.traces({ channel, not: { chaincode: SYSTEM }, limit: SAMPLE });
      if (items.some(({ chaincode }) => chaincode !== null)) {
        return [{ kind: 'contents' }];
      }
    }
  }
  return [];
}

export const isIndexing = (ledger: LedgerReader): boolean =>
  ledger.omissions('', ledger.lastBlock).some(({ kind }) => kind === 'indexing');
