import { z } from 'zod';
import type { AssetOverview, Coverage, Holder } from '#ledger/assets/answers.ts';
import { fitText } from '#ledger/assets/fitText.ts';
import type { Account } from '#ledger/names/account.ts';
import {
  type Basis,
  cannotTell,
  caveatsOf,
  hasCertainFigures,
  reconciliationBasis,
} from '#ledger/wording/certainty.ts';
import { computedText, selfPaymentTexts } from '#ledger/wording/computedText.ts';
import { periodText } from '#ledger/wording/periodText.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { unmappedTexts } from '#ledger/wording/unmappedText.ts';
import { assetPath, flowPath, statementPath } from '#trace/pagePaths.ts';
import { english } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import {
  getAssetOverview,
  getFlows,
  getStatement,
  listAssets,
  listDiscrepancies,
  listHolders,
  listPatterns,
  listTransfers,
} from '../assets/routes.ts';
import { FlowStepQuery, HolderListQuery, TransferListQuery } from '../assets/schemas.ts';
import { MAX_TEXT } from './quotedAnswer.ts';
import { CHANNEL, omit, optionalText, paging, TIME_RANGE, tool } from './tool.ts';

const AT_BLOCK = {
  chaincode: z.string(),
  ...CHANNEL,
  mapping: optionalText('A `mapping.name` of list_assets. Required if that mapping `isAdditional`'),
  asset: optionalText("Only this currency, token's ID or key"),
  block: z.int().describe('The last block').optional(),
  to: TIME_RANGE.to,
};
const SCOPE = { ...AT_BLOCK, firstBlock: z.int().optional(), from: TIME_RANGE.from };
const AccountText = z.string().describe('A name, an `identity`, or id: followed by an `id`');
const NO_CONTENTS: Basis = { omissions: [{ kind: 'contents' }] };
const PARTS = { figures: getAssetOverview, patterns: listPatterns, discrepancies: listDiscrepancies };

type Answer = Coverage &
  Partial<Record<'items' | 'flows' | 'assets', readonly unknown[]> & Pick<AssetOverview, 'reconciliation'>>;

const inWords = (text: Text | null | undefined) => (text ? english(text) : undefined);

/** The sentences that keep an assistant from taking an empty list, or a figure that rests on missing data, for a fact. */
function wordsOf(answer: Answer) {
  const { dating, fit, items, flows, assets } = answer;
  const isEmpty = (items ?? flows ?? assets)?.length === 0;
  const isUnreconciled = 'reconciliation' in answer && !answer.reconciliation?.differing;
  const selfPayments = ((items ?? assets ?? []) as readonly Partial<Holder>[]).flatMap(selfPaymentTexts).map(english);
  return {
    answer: inWords(isEmpty ? cannotTell(answer) : null),
    figures: hasCertainFigures(answer) ? undefined : 'Balances, sums and counts are uncertain, and a 0 means unknown.',
    balances: inWords(answer.hasComputedBalances && computedText()),
    selfPayments: selfPayments.length > 0 ? selfPayments : undefined,
    discrepancies: inWords(isUnreconciled ? cannotTell(reconciliationBasis(answer as AssetOverview)) : null),
    period: inWords(dating && periodText(answer, (time) => time)),
    mappingFit: inWords(fit && fitText(fit)),
    omissions: caveatsOf(answer).map(({ en }) => en),
  };
}

/** Adds the words, and leaves out a client's long ID if its identity names it. Names that are too long to quote stay distinguishable. */
function brief(answer: Answer, link = assetPath(answer)) {
  const text = JSON.stringify(withShortNames(answer, MAX_TEXT), (_, value: Partial<Account> | null) =>
    typeof value?.identity === 'string' && !value.hasNamesake ? omit(value, 'id') : value,
  );
  return { ...(JSON.parse(text) as object), ...wordsOf(answer), link };
}

export const ASSET_TOOLS = {
  list_assets: tool(
    'Which chaincodes have tokens or other assets? The tools for assets need the right to see contents. An account whose `name` is null is plain text, and is not the client of that name.',
    CHANNEL,
    async (input, ask) => {
      const list = await ask(listAssets, input);
      return {
        ...list,
        items: list.items.map((one) => brief(omit(one, 'assets') as Coverage)),
        omissions: (list.hasContents ? unmappedTexts(list.unmapped) : [cannotTell(NO_CONTENTS)!]).map(english),
        link: '/assets',
      };
    },
  ),
  get_assets: tool(
    'What happened to the assets of a chaincode? `figures`: supply, mints with their signers, burns and volume. `patterns`: chains, rings and repeated payments, which prove no wrongdoing. `discrepancies`: transfers that differ from the written balances. If `reconciliation` in the figures is null, nothing was compared.',
    { ...SCOPE, part: z.enum(['figures', 'patterns', 'discrepancies']).default('figures') },
    async ({ part, ...scope }, ask) => brief(await ask(PARTS[part], scope)),
  ),
  list_transfers: tool(
    'Who paid whom, and who signed? Only valid transactions, the latest first. `from` is null for a mint, and `to` for a burn. A transfer with `blockTime` counts at that time, although its client dated it `time`.',
    {
      ...SCOPE,
      account: AccountText.optional(),
      type: TransferListQuery.shape.type,
      min: optionalText('The smallest amount, inclusive'),
      max: optionalText('The largest amount, inclusive'),
      order: z.enum(['asc', 'desc']).default('desc'),
      ...paging(10),
    },
    async (input, ask) => brief(await ask(listTransfers, { ...input, byName: true })),
  ),
  list_holders: tool(
    'Who holds what after a block, and how much has each account paid and received?',
    {
      ...AT_BLOCK,
      sort: HolderListQuery.shape.sort,
      perOwner: z.boolean().describe('Counts the items of each owner').optional(),
      ...paging(20),
    },
    async (input, ask) => brief(await ask(listHolders, input)),
  ),
  get_statement: tool(
    'Whom did an account pay, and who paid it? Gives the opening balance, the sums with each counterparty, and the closing balance.',
    { ...SCOPE, account: AccountText },
    async (input, ask) => {
      const statement = await ask(getStatement, { ...input, byName: true });
      return brief(statement, statementPath(statement, statement.account.id));
    },
  ),
  follow_money: tool(
    "Where did an account's assets come from, or go? Gives one step, largest first. For the next step, pass a flow's account, asset and `at`. Unless `isProven` is true, the path is only possible.",
    {
      ...SCOPE,
      account: AccountText,
      ...FlowStepQuery.pick({ direction: true, at: true }).shape,
      limit: paging(10).limit,
    },
    async (input, ask) => {
      const step = await ask(getFlows, { ...input, byName: true });
      return brief(step, flowPath(step, step.account.id));
    },
  ),
};
