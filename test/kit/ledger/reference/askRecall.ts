import { CONNECTED_EXPORT, RecordLineage } from '#ledger/lineage/lineageOf.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import type { OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';

export interface RecallAnswer {
  /** The first tier, with its deleted records. */
  readonly descendants: readonly string[];
  /** The second tier, opened to its end. */
  readonly groups: readonly { readonly step: number; readonly keys: readonly string[] }[];
  readonly omissions: readonly string[];
}

/** Asks without any choice of fields. */
export async function askRecall(
  ledger: OpenLedger,
  names: AccountNames,
  chaincode: string,
  key: string,
): Promise<RecallAnswer> {
  const lineage = new RecordLineage({ reader: await ledger.links(chaincode), names, choice: {}, holdings: [] }, key);
  const list = lineage.list({ direction: 'wentInto' });
  const descendants = await Array.fromAsync(list.items, (item) => item.key);
  const { groups } = await lineage.connected({ ...CONNECTED_EXPORT, steps: Infinity });
  return {
    descendants,
    groups: await Array.fromAsync(groups, async ({ step, records }) => ({
      step,
      keys: await Array.fromAsync(records(), (record) => record.key),
    })),
    omissions: (await list.head()).omissions.map(({ kind }) => kind),
  };
}
