import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { MappingPreview } from '#ledger/assets/mappingPreview.ts';
import { SHIPPED_NAMES } from '#ledger/assets/shippedNames.ts';
import { hidesOthers } from '#store/ledgerIndex/indexedLedger.ts';
import type { OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import { type AssetsContext, everyMapping, missingAssets } from '../assets/openAssets.ts';
import { NEEDS_RIGHT, OF_CHAINCODE } from '../assets/routes.ts';
import { type ChaincodeChoice, channelOfChaincode } from '../contents/chaincodeChannel.ts';
import { jsonOperation } from '../http/operation.ts';
import { rightsToSave } from './changeChoices.ts';
import * as EXAMPLES from './examples.ts';
import { type ListedMapping, MappingList, MappingPreviewQuery, PlaceQuery } from './schemas.ts';

const OF_LEDGER = { ...OF_CHAINCODE, tag: 'decisions', long: { reads: 'ledger', module: import.meta.url } } as const;

export const listMappings = jsonOperation({
  ...OF_LEDGER,
  id: 'listMappings',
  shows: 'onlyContents',
  path: '/api/v1/mappings',
  summary: 'The mappings of a chaincode, and the fields that a mapping can name',
  description: NEEDS_RIGHT,
  query: PlaceQuery,
  answer: { name: 'MappingList', schema: MappingList, description: 'The mappings', example: EXAMPLES.LIST },
  async handle({ query, principal }, context: AssetsContext) {
    const { chaincode } = query;
    const { channel, ledger } = await openLedger(context, query);
    const defined = ledger.definedMappings(chaincode);
    const list = (assets: AssetReader) => listed(assets, hidesOthers(context.store));
    return {
      body: {
        channel,
        chaincode,
        ...rightsToSave(principal),
        items: (await everyMapping(ledger, chaincode)).map(list),
        rejected: await ledger.rejectedMappings(chaincode),
        isDefaultInFile: defined.some(({ isAdditional, saved }) => !isAdditional && saved === undefined),
        sources: await ledger.mappingSources(chaincode),
        omissions: ledger.omissions(chaincode, Infinity),
      },
    };
  },
});

export const previewMapping = jsonOperation({
  ...OF_LEDGER,
  id: 'previewMapping',
  shows: 'onlyContents',
  path: '/api/v1/mappings/preview',
  summary: 'The holders and transfers that a mapping would give',
  description: `Reads about the first 2,000 calls of the chaincode, and saves nothing. ${NEEDS_RIGHT}`,
  query: MappingPreviewQuery,
  exampleQuery: new URLSearchParams({ ...EXAMPLES.PLACE, rules: JSON.stringify(EXAMPLES.RULES) }).toString(),
  answer: { name: 'MappingPreview', schema: MappingPreview, description: 'The preview', example: EXAMPLES.PREVIEW },
  async handle({ query }, context: AssetsContext) {
    const { ledger } = await openLedger(context, query);
    const preview = await ledger.previewMapping(query.chaincode, query.rules);
    if (preview === null) {
      throw await missingAssets(ledger, query);
    }
    return { body: preview };
  },
});

async function openLedger(
  { store, contents }: AssetsContext,
  choice: ChaincodeChoice,
): Promise<{ readonly channel: string; readonly ledger: OpenLedger }> {
  contents.require();
  const channel = await channelOfChaincode(store, choice);
  return { channel, ledger: await contents.ledger(store, channel) };
}

/** @param hidesFile whether the rules of `ftl.yaml` are left out, because they may name keys of other organisations */
function listed({ mapping, wholeMapping, fit }: AssetReader, hidesFile: boolean): ListedMapping {
  const { kind, transfers, holdings, nobody } = wholeMapping;
  const isShipped = SHIPPED_NAMES.some((name) => name === mapping.name);
  const isHidden = hidesFile && !isShipped && mapping.saved === undefined;
  const rules = { kind, transfers: transfers && [...transfers], holdings, nobody };
  return { ...mapping, rules: isHidden ? null : rules, isShipped, ...(fit && { fit }) };
}
