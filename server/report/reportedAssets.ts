import { inIso } from '#diagnosis/report/period.ts';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import type { AnyReader } from '#trace/reader.ts';
import { askAllAssets, type AssetsContext, type OpenChannel } from '../assets/openAssets.ts';
import { longPart } from '../http/longPart.ts';
import type { ReportRequest } from './reportQuery.ts';

const MAX_ASSETS = 5;
const MAX_FLOWS = 5;

export type AssetsQuestion = Pick<ReportRequest, 'channel' | 'period' | 'language'>;
export type ReportedAssets = Pick<PeriodReport, 'assets'>;

/** `reportedAssets` in a server. */
export const assetsOfReport = longPart({
  id: 'assetsOfReport',
  long: { reads: 'ledger', module: import.meta.url },
  read: (
    { isExport, ...question }: AssetsQuestion & { readonly isExport: boolean },
    { store, contents }: AssetsContext,
  ) => reportedAssets(store, (channel) => contents.ledger(store, channel, { isExport }), question),
});

/** The volumes and largest flows of a period. */
export async function reportedAssets(
  store: AnyReader,
  open: OpenChannel,
  request: AssetsQuestion,
): Promise<ReportedAssets> {
  const { items, isIndexing } = await askAllAssets(store, open, request.channel, (assets) =>
    ofChaincode(assets, request),
  );
  const chaincodes = items.filter(
    ({ transfers, differing, omissions }) => transfers + differing + omissions.length > 0,
  );
  return chaincodes.length > 0 || isIndexing ? { assets: { chaincodes, isIndexing } } : {};
}

function ofChaincode(reader: AssetReader, { period, language }: AssetsQuestion) {
  const scope = inIso(period);
  const { channel, chaincode, mapping, omissions, assets, assetCount, transferCount, reconciliation } =
    reader.overview(scope);
  // Single assets have no volume, because each is an asset of its own.
  const listed =
    mapping.kind === 'items' ? [] : assets.toSorted((a, b) => b.paid.count - a.paid.count).slice(0, MAX_ASSETS);
  return {
    channel,
    chaincode,
    mapping: mapping.name,
    transfers: transferCount,
    differing: reconciliation?.differing ?? 0,
    omissions: omissions.map((one) => omissionText(one)[language]),
    volumes: listed.map(({ asset, paid, minted, burnt, supply }) => ({
      asset,
      paid,
      minted,
      burnt,
      supply,
      flows: reader
        .largestFlows({ ...scope, asset }, MAX_FLOWS)
        .map(({ from, to, count, amount }) => ({ from: accountLabel(from), to: accountLabel(to), count, amount })),
    })),
    otherAssets: assetCount - listed.length,
  };
}
