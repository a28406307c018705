import { rawOperation } from '../http/operation.ts';
import { sendExport } from '../http/sendExport.ts';
import { csvParts, holderTable, TRANSFER_TABLE } from './assetCsv.ts';
import { withAccountId } from './chooseAccount.ts';
import { type AssetsContext, openAssets } from './openAssets.ts';
import { NEEDS_RIGHT, OF_CHAINCODE } from './routes.ts';
import { HolderListQuery, StatementQuery, TransferListQuery } from './schemas.ts';
import { allHolders, allTransfers, statementTable } from './wholeList.ts';

const AS_TABLE = {
  ...OF_CHAINCODE,
  long: { reads: 'ledger', module: import.meta.url },
  description: `If anything may be missing, the first rows begin with \`Incomplete:\` and say why. With \`from\` or \`to\`, the last columns give the period's blocks. ${NEEDS_RIGHT}`,
  answer: { mediaType: 'text/csv', description: 'All matching rows' },
} as const;

export const exportTransfers = rawOperation({
  ...AS_TABLE,
  id: 'exportTransfers',
  shows: 'onlyContents',
  path: '/api/v1/assets/transfers.csv',
  summary: 'Transfers as a table',
  query: TransferListQuery.omit({ limit: true, cursor: true }),
  async handle({ query }, context: AssetsContext, response) {
    using ending = new DisposableStack();
    const assets = await openAssets(context, query, true, ending);
    const list = allTransfers(assets, withAccountId(assets, query));
    await sendExport(response, 'transfers.csv', 'text/csv', csvParts(TRANSFER_TABLE, list));
  },
});

export const exportHolders = rawOperation({
  ...AS_TABLE,
  id: 'exportHolders',
  shows: 'onlyContents',
  path: '/api/v1/assets/holders.csv',
  summary: 'Holders as a table',
  query: HolderListQuery.omit({ limit: true, cursor: true }),
  async handle({ query }, context: AssetsContext, response) {
    using ending = new DisposableStack();
    const list = allHolders(await openAssets(context, query, true, ending), query);
    await sendExport(response, 'holders.csv', 'text/csv', csvParts(holderTable(list.coverage), list));
  },
});

export const exportStatement = rawOperation({
  ...AS_TABLE,
  id: 'exportStatement',
  shows: 'onlyContents',
  path: '/api/v1/assets/statement.csv',
  summary: 'The statement of an account as a table',
  query: StatementQuery,
  exampleQuery: 'channel=mychannel&chaincode=token&account=bob',
  async handle({ query }, context: AssetsContext, response) {
    using ending = new DisposableStack();
    const { parts } = statementTable(await openAssets(context, query, true, ending), query);
    await sendExport(response, 'statement.csv', 'text/csv', parts);
  },
});
