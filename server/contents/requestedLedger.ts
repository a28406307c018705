import { NO_WRITES } from '#ledger/changes/keyWrites.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import { NO_VERSIONS } from '#ledger/tables/keyVersions.ts';
import type { LedgerReader } from '#ledger/tables/ledgerReader.ts';
import type { RequestContext } from '../http/operation.ts';
import { type ChaincodeChoice, channelOfChaincode } from './chaincodeChannel.ts';
import type { ContentsContext } from './contentsAccess.ts';

/** Stands in for the ledger of a store without contents, whose index would take long to build and show nothing. */
const WITHOUT_CONTENTS: LedgerReader = {
  lastBlock: 0,
  chaincodes: () => [],
  period: () => ({ firstBlock: 0, lastBlock: 0, dating: { by: 'clients' }, omissions: [] }),
  timeOf: () => null,
  versions: NO_VERSIONS,
  writes: NO_WRITES,
  async *state() {},
  omissions: () => [{ kind: 'contents' }],
};

/**
 * Opens the ledger of a chaincode's channel.
 * @param ending is given by an export or a command, whose snapshot ends with it
 */
export async function requestedLedger(
  { store, contents }: RequestContext & ContentsContext,
  choice: ChaincodeChoice,
  ending?: DisposableStack,
) {
  const { chaincode } = choice;
  const isExport = ending !== undefined;
  const channel = await channelOfChaincode(store, choice);
  const open = (await store.hasContents()) ? await contents.ledger(store, channel, { isExport }) : null;
  const ledger = (isExport ? open?.snapshot(ending) : open) ?? WITHOUT_CONTENTS;
  const place = { channel, chaincode, hasContents: ledger.chaincodes().includes(chaincode) };
  return { ledger, place, names: await accountNamesOf(store) };
}
