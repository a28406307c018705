import {
  AssetOverview,
  DiscrepancyList,
  FlowStep,
  HolderList,
  PatternList,
  Statement,
  TransferList,
} from '#ledger/assets/answers.ts';
import type { AssetScope } from '#ledger/assets/assetReader.ts';
import { jsonOperation } from '../http/operation.ts';
import { channelNotices } from '../names/knownNames.ts';
import { chooseAccount, withAccountId } from './chooseAccount.ts';
import * as EXAMPLES from './examples.ts';
import { askAllAssets, type AssetsContext, openAssets } from './openAssets.ts';
import {
  AssetAccountList,
  AssetAccountQuery,
  AssetList,
  AssetListQuery,
  FlowStepQuery,
  HolderListQuery,
  ScopeQuery,
  StatementQuery,
  TransferListQuery,
} from './schemas.ts';

export const NEEDS_RIGHT = 'This needs the right to see contents, and is recorded in the audit trail.';

const OF_ALL = {
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  problems: ['forbidden', 'audit_trail_unavailable'],
} as const;
export const OF_CHAINCODE = {
  ...OF_ALL,
  problems: [...OF_ALL.problems, 'chaincode_not_found', 'assets_not_found', 'busy'],
  exampleQuery: 'channel=mychannel&chaincode=token',
} as const;

/** The overview of each mapping, on one channel or on all. Only the command narrows the scope. */
export async function requestedOverviews(
  { store, contents }: AssetsContext,
  channel: string | undefined,
  scope: AssetScope,
) {
  contents.require();
  await channelNotices(store, { channel, strict: true }, true);
  const open = (name: string) => contents.ledger(store, name);
  return askAllAssets(store, open, channel, (assets) => assets.overview(scope));
}

export const listAssets = jsonOperation({
  ...OF_ALL,
  id: 'listAssets',
  shows: 'onlyContents',
  path: '/api/v1/assets',
  summary: 'The chaincodes that have assets',
  description: `A chaincode is listed once for each mapping by which FTL reads its transfers. ${NEEDS_RIGHT}`,
  query: AssetListQuery,
  answer: { name: 'AssetList', schema: AssetList, description: 'The chaincodes', example: EXAMPLES.LIST },
  async handle({ query }, context: AssetsContext) {
    return { body: await requestedOverviews(context, query.channel, {}) };
  },
});

export const listAssetAccounts = jsonOperation({
  ...OF_ALL,
  id: 'listAssetAccounts',
  shows: 'onlyContents',
  path: '/api/v1/assets/accounts',
  summary: 'The accounts of a name or an identity in all chaincodes',
  description: NEEDS_RIGHT,
  query: AssetAccountQuery,
  answer: {
    name: 'AssetAccountList',
    schema: AssetAccountList,
    description: 'The accounts',
    example: EXAMPLES.ACCOUNTS,
  },
  exampleQuery: 'name=bob',
  async handle({ query }, { store, contents }: AssetsContext) {
    contents.require();
    const open = (channel: string) => contents.ledger(store, channel);
    const { items, isIndexing } = await askAllAssets(store, open, undefined, (assets, { channel, chaincode }) => {
      const mapping = assets.mapping.isAdditional && assets.mapping.name;
      return assets.accounts(query.name).map((account) => ({ channel, chaincode, mapping, account }));
    });
    return { body: { items: items.flat(), isIndexing } };
  },
});

export const getAssetOverview = jsonOperation({
  ...OF_CHAINCODE,
  id: 'getAssetOverview',
  shows: 'onlyContents',
  path: '/api/v1/assets/overview',
  summary: 'The supply, mints, burns and payments of each asset',
  description: `Different assets are never added. ${NEEDS_RIGHT}`,
  query: ScopeQuery,
  answer: { name: 'AssetOverview', schema: AssetOverview, description: 'The figures', example: EXAMPLES.OVERVIEW },
  async handle({ query }, context: AssetsContext) {
    const assets = await openAssets(context, query);
    return { body: assets.overview(query) };
  },
});

export const listTransfers = jsonOperation({
  ...OF_CHAINCODE,
  id: 'listTransfers',
  shows: 'onlyContents',
  path: '/api/v1/assets/transfers',
  summary: 'Who paid whom',
  description: `Only valid transactions count. Change that returns to the payer is not a transfer. ${NEEDS_RIGHT}`,
  query: TransferListQuery,
  answer: {
    name: 'TransferList',
    schema: TransferList,
    description: 'A page of transfers',
    example: EXAMPLES.TRANSFERS,
  },
  async handle({ query }, context: AssetsContext) {
    const assets = await openAssets(context, query);
    return { body: assets.transfers(withAccountId(assets, query)) };
  },
});

export const listHolders = jsonOperation({
  ...OF_CHAINCODE,
  id: 'listHolders',
  shows: 'onlyContents',
  path: '/api/v1/assets/holders',
  summary: 'Who holds what',
  description: `The holdings after a block, or before a time. ${NEEDS_RIGHT}`,
  query: HolderListQuery,
  answer: { name: 'HolderList', schema: HolderList, description: 'A page of holders', example: EXAMPLES.HOLDERS },
  async handle({ query }, context: AssetsContext) {
    const assets = await openAssets(context, query);
    return { body: assets.holders(query) };
  },
});

export const getStatement = jsonOperation({
  ...OF_CHAINCODE,
  id: 'getStatement',
  shows: 'onlyContents',
  path: '/api/v1/assets/statement',
  summary: 'The statement of an account',
  description: `Its opening balance, what came in and went out with whom, and its closing balance. ${NEEDS_RIGHT}`,
  query: StatementQuery,
  answer: { name: 'Statement', schema: Statement, description: 'The statement', example: EXAMPLES.STATEMENT },
  exampleQuery: 'channel=mychannel&chaincode=token&account=bob',
  async handle({ query }, context: AssetsContext) {
    const assets = await openAssets(context, query);
    return { body: assets.statement(chooseAccount(assets, query), query) };
  },
});

export const getFlows = jsonOperation({
  ...OF_CHAINCODE,
  id: 'getFlows',
  shows: 'onlyContents',
  path: '/api/v1/assets/flows',
  summary: 'Where the assets of an account came from, or went',
  description: `One step, in the order of time. For balances, a path of several steps is only a possible path. ${NEEDS_RIGHT}`,
  query: FlowStepQuery,
  answer: { name: 'FlowStep', schema: FlowStep, description: 'The step', example: EXAMPLES.FLOWS },
  exampleQuery: 'channel=mychannel&chaincode=token&account=bob&direction=back',
  async handle({ query }, context: AssetsContext) {
    const assets = await openAssets(context, query);
    return { body: assets.flows(withAccountId(assets, query)) };
  },
});

export const listPatterns = jsonOperation({
  ...OF_CHAINCODE,
  id: 'listPatterns',
  shows: 'onlyContents',
  path: '/api/v1/assets/patterns',
  summary: 'Chains, rings and repeated payments',
  description: `A pattern does not show that anybody did wrong. ${NEEDS_RIGHT}`,
  query: ScopeQuery,
  answer: { name: 'PatternList', schema: PatternList, description: 'The patterns', example: EXAMPLES.PATTERNS },
  async handle({ query }, context: AssetsContext) {
    const assets = await openAssets(context, query);
    return { body: assets.patterns(query) };
  },
});

export const listDiscrepancies = jsonOperation({
  ...OF_CHAINCODE,
  id: 'listDiscrepancies',
  shows: 'onlyContents',
  path: '/api/v1/assets/discrepancies',
  summary: 'Transfers that differ from the written balances',
  description: `The overview says whether the mapping allows this comparison. ${NEEDS_RIGHT}`,
  query: ScopeQuery,
  answer: {
    name: 'DiscrepancyList',
    schema: DiscrepancyList,
    description: 'The differences',
    example: EXAMPLES.DISCREPANCIES,
  },
  async handle({ query }, context: AssetsContext) {
    const assets = await openAssets(context, query);
    return { body: assets.discrepancies(query) };
  },
});
