import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { namesToAsk } from '#ledger/assets/definedMappings.ts';
import { rejectionText } from '#ledger/assets/fitText.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import type { OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { AnyReader } from '#trace/reader.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { type ChaincodeChoice, channelOfChaincode } from '../contents/chaincodeChannel.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { isIndexing, openLedgers } from '../contents/openLedgers.ts';
import type { RequestContext } from '../http/operation.ts';
import { ApiProblem } from '../http/problems.ts';
import type { AssetList } from './schemas.ts';

const TEXTS = defineTexts('openAssets', {
  noContents: [
    'No arguments and values of {chaincode} are stored. FTL collects them from blocks with --contents {chaincode}.',
    '未存储 {chaincode} 的参数和值。使用 --contents {chaincode}，FTL 即可从区块中收集它们。',
  ],
  noMapping: [
    'FTL recognises no assets in the contents of {chaincode}. If it has any, add a mapping on the page Assets or to `assets` in ftl.yaml, or change its `use: none`. FTL guesses nothing from numbered protobuf fields, nor from fields that --contents-limit has cut. If the chaincode has a mask, bare balances need --contents-unmask {chaincode}:numbers.',
    'FTL 未在 {chaincode} 的内容中识别出资产。如果它确有资产，请在“资产”页面或 ftl.yaml 的 `assets` 中添加映射，或修改其 `use: none`。FTL 不会根据只有编号的 protobuf 字段或被 --contents-limit 截断的字段进行推测。如果该链码有脱敏规则，单独以数字存储的余额需要 --contents-unmask {chaincode}:numbers。',
  ],
  unknownName: ['{chaincode} has no mapping named {name}.', '{chaincode} 没有名为 {name} 的映射。'],
  noDefault: ['{chaincode} has no default mapping.', '{chaincode} 没有默认映射。'],
  names: ['Name one of its mappings: {names}.', '请指定它的一个映射：{names}。'],
});

export interface AssetChoice extends ChaincodeChoice {
  /** Without a name, the chaincode's default mapping is used. */
  readonly mapping?: string | undefined;
}

export type AssetsContext = RequestContext & ContentsContext;
export type OpenChannel = (channel: string) => Promise<OpenLedger>;

/**
 * @param ending makes it read from one snapshot, which ends with this stack
 * @throws ApiProblem `forbidden`, `chaincode_not_found`, `assets_not_found`, `busy`, `audit_trail_unavailable`
 */
export async function openAssets(
  { store, contents }: AssetsContext,
  choice: AssetChoice,
  isExport = false,
  ending?: DisposableStack,
): Promise<AssetReader> {
  contents.require();
  const channel = await channelOfChaincode(store, choice);
  const ledger = await contents.ledger(store, channel, { isExport });
  const assets = await ledger.assets(choice.chaincode, ending, choice.mapping);
  if (assets === null) {
    throw await missingAssets(ledger, choice);
  }
  return assets;
}

/** Says why there is no answer: `assets_not_found`, or `busy` if the blocks that are not read yet may have assets. */
export async function missingAssets(
  ledger: OpenLedger,
  { chaincode, mapping: name }: AssetChoice,
): Promise<ApiProblem> {
  if (isIndexing(ledger)) {
    return new ApiProblem('busy', {
      detail: verbatim(omissionText({ kind: 'indexing' })),
      headers: { 'Retry-After': '3' },
    });
  }
  const list = (await everyMapping(ledger, chaincode)).map(({ mapping }) => mapping.name);
  if (list.length > 0) {
    const absence = name === undefined ? TEXTS.noDefault({ chaincode }) : TEXTS.unknownName({ chaincode, name });
    return new ApiProblem('assets_not_found', { detail: paragraph(absence, TEXTS.names({ names: { list } })) });
  }
  const rejected = (await ledger.rejectedMappings(chaincode)).map(rejectionText);
  const reason = ledger.chaincodes().includes(chaincode) ? TEXTS.noMapping : TEXTS.noContents;
  // The advice for missing contents is part of the reason already.
  const missing = ledger.omissions(chaincode, Infinity).filter(({ kind }) => kind !== 'contents');
  const detail = paragraph(reason({ chaincode }), ...rejected, ...missing.map((one) => verbatim(omissionText(one))));
  return new ApiProblem('assets_not_found', { detail });
}

/** The assets of a chaincode under each of its mappings, the default first. */
export async function everyMapping(ledger: OpenLedger, chaincode: string): Promise<AssetReader[]> {
  const found: (AssetReader | null)[] = [];
  for (const name of namesToAsk(ledger.definedMappings(chaincode))) {
    found.push(await ledger.assets(chaincode, undefined, name));
  }
  return found.filter((assets) => assets !== null);
}

/** Asks each mapping of each chaincode with assets, on one channel or on all. */
export async function askAllAssets<Item>(
  store: AnyReader,
  open: OpenChannel,
  onlyChannel: string | undefined,
  ask: (assets: AssetReader, place: AssetList['unmapped'][number]) => Item,
): Promise<Omit<AssetList, 'items'> & { items: Item[] }> {
  const found = { items: [] as Item[], unmapped: [] as AssetList['unmapped'], hasContents: false, isIndexing: false };
  for await (const { channel, ledger } of openLedgers(store, open, onlyChannel)) {
    found.hasContents = true;
    found.isIndexing ||= isIndexing(ledger);
    for (const chaincode of ledger.chaincodes().filter((name) => !SYSTEM_CHAINCODES.has(name))) {
      const all = await everyMapping(ledger, chaincode);
      found.items.push(...all.map((assets) => ask(assets, { channel, chaincode })));
      if (all.length === 0) {
        const rejected = await ledger.rejectedMappings(chaincode);
        found.unmapped.push({ channel, chaincode, ...(rejected.length > 0 && { rejected }) });
      }
    }
  }
  return found;
}
