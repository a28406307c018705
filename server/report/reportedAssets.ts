import { inIso } from '#diagnosis/report/period.ts';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import type { AnyReader } from '#trace/reader.ts';
import { askAllAssets, type OpenChannel } from '../assets/openAssets.ts';
import type { ReportRequest } from './reportQuery.ts';

const MAX_ASSETS = 5;
const MAX_FLOWS = 5;

/**
 * The volumes and largest flows of a period. An organisation's report has none, because an account need not belong to an organisation.
 * @param open undefined for a user without the right to see contents
 */
export async function reportedAssets(
  store: AnyReader,
  open: OpenChannel | undefined,
  request: ReportRequest,
): Promise<Pick<PeriodReport, 'assets'>> {
  if (open === undefined || request.organization !== undefined) {
    return {};
  }
  const { items, isIndexing } = await askAllAssets(store, open, request.channel, (assets) =>
    ofChaincode(assets, request),
  );
  const chaincodes = items.filter(
    ({ transfers, differing, omissions }) => transfers + differing + omissions.length > 0,
  );
  return chaincodes.length > 0 || isIndexing ? { assets: { chaincodes, isIndexing } } : {};
}

function ofChaincode(reader: AssetReader, { period, language }: ReportRequest) {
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
