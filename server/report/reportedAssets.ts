import { inIso, localTime } from '#diagnosis/report/period.ts';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { fitText } from '#ledger/assets/fitText.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import type { LedgerReader } from '#ledger/tables/ledgerReader.ts';
import { cannotTell, caveatsOf, hasCertainFigures } from '#ledger/wording/certainty.ts';
import { selfPaymentTexts } from '#ledger/wording/computedText.ts';
import { periodText } from '#ledger/wording/periodText.ts';
import { uncollectedText, unmappedTexts } from '#ledger/wording/unmappedText.ts';
import type { AnyReader } from '#trace/reader.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { renderIn } from '#trace/texts/render.ts';
import { askAllAssets, type AssetsContext, type OpenChannel } from '../assets/openAssets.ts';
import { given } from '../http/given.ts';
import { longPart } from '../http/longPart.ts';
import type { ReportRequest } from './reportQuery.ts';

const MAX_ASSETS = 5;
const MAX_FLOWS = 5;

export type AssetsQuestion = Pick<ReportRequest, 'channel' | 'period' | 'language' | 'timeZone'>;
export type ReportedAssets = Pick<PeriodReport, 'assets'>;

export const assetsOfReport = longPart({
  id: 'assetsOfReport',
  long: { reads: 'ledger', module: import.meta.url },
  read: (
    { isExport, ...question }: AssetsQuestion & { readonly isExport: boolean },
    { store, contents }: AssetsContext,
  ) => reportedAssets(store, (channel) => contents.ledger(store, channel, { isExport }), question),
});

/** The volumes and largest flows of a period, and the chaincodes for which FTL cannot give them. */
async function reportedAssets(store: AnyReader, open: OpenChannel, request: AssetsQuestion): Promise<ReportedAssets> {
  const ledgers = new Map<string, LedgerReader>();
  const openAndKeep: OpenChannel = async (channel) => {
    const ledger = await open(channel);
    ledgers.set(channel, ledger);
    return ledger;
  };
  const { items, unmapped, hasContents, isIndexing } = await askAllAssets(
    store,
    openAndKeep,
    request.channel,
    (assets) => ofChaincode(assets, request),
  );
  const chaincodes = items.filter(
    ({ transfers, differing, omissions }) => transfers + differing + omissions.length > 0,
  );
  const concerned = unmapped.filter(({ channel, chaincode }) => {
    const period = ledgers.get(channel)!.period(inIso(request.period), chaincode);
    return period.firstBlock <= period.lastBlock || period.omissions.length > 0;
  });
  // Without any contents, the operator has not asked for assets at all.
  const stored = new Set([...items, ...unmapped].map(({ chaincode }) => chaincode));
  const uncollected = hasContents ? (await calledChaincodes(store, request)).filter((name) => !stored.has(name)) : [];
  const unread = [...unmappedTexts(concerned), ...(uncollected.length > 0 ? [uncollectedText(uncollected)] : [])].map(
    (text) => renderIn(request.language, text),
  );
  return chaincodes.length + unread.length > 0 || isIndexing ? { assets: { chaincodes, unread, isIndexing } } : {};
}

/** The application chaincodes that have valid transactions in the period. */
async function calledChaincodes(store: AnyReader, { period, channel }: AssetsQuestion): Promise<string[]> {
  const { breakdown } = await store.statistics({ ...inIso(period), ...given({ channel }), by: ['function'] });
  const names = (breakdown?.function ?? []).flatMap(({ chaincode, states }) => (states.valid ? (chaincode ?? []) : []));
  return [...new Set(names)].filter((name) => !SYSTEM_CHAINCODES.has(name)).toSorted();
}

function ofChaincode(reader: AssetReader, { period, language, timeZone }: AssetsQuestion) {
  const scope = inIso(period);
  const overview = reader.overview(scope);
  const { channel, chaincode, mapping, fit, firstBlock, lastBlock, assets, assetCount, transferCount, reconciliation } =
    overview;
  const doubt = transferCount === 0 ? cannotTell(overview) : null;
  // Single assets have no volume, because each is an asset of its own.
  const listed =
    mapping.kind === 'items' ? [] : assets.toSorted((a, b) => b.paid.count - a.paid.count).slice(0, MAX_ASSETS);
  return {
    channel,
    chaincode,
    mapping: mapping.name,
    ...(mapping.isAdditional && { isAdditionalMapping: true as const }),
    firstBlock,
    lastBlock,
    blocks: renderIn(
      language,
      periodText(overview, (time) => localTime(Date.parse(time), timeZone)),
    ),
    ...(fit && { fit: renderIn(language, fitText(fit)) }),
    isCertain: hasCertainFigures(overview),
    ...(doubt && { cannotTell: renderIn(language, doubt) }),
    transfers: transferCount,
    differing: reconciliation?.differing ?? 0,
    omissions: [
      ...caveatsOf(overview).map((one) => one[language]),
      ...listed.flatMap(selfPaymentTexts).map((text) => renderIn(language, text)),
    ],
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
