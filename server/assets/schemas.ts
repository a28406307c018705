import { z } from 'zod';
import { AssetOverview, RejectedMapping } from '#ledger/assets/answers.ts';
import { TRANSFER_TYPES } from '#ledger/assets/assetReader.ts';
import { Account } from '#ledger/names/account.ts';
import { parseDecimal } from '#ledger/tables/decimal.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { asUtc } from '../http/given.ts';
import { issueMessage } from '../http/issueTexts.ts';
import { Iso, Limit } from '../http/schemas.ts';

const TEXTS = defineTexts('assetQueries', {
  amount: ['must be a number without separators, such as 10000 or 0.5', '必须是不带分隔符的数字，例如 10000 或 0.5'],
  position: ['must be a block and a position in it, such as 70:0', '必须是区块号和区块内的位置，例如 70:0'],
});

const Name = z.string().min(1).max(256);
const Value = z.string().min(1).max(4096);
const Block = z.coerce.number().int().min(0);
const Time = Iso.transform(asUtc);
const Amount = z
  .string()
  .refine((text) => parseDecimal(text) !== null, issueMessage(TEXTS.amount()))
  .transform((text) => parseDecimal(text)!);

const PAGING = {
  limit: Limit.describe('Default: 50').optional(),
  cursor: z.string().max(8192).describe('`next` of the previous page').optional(),
};

export const ScopeQuery = z.strictObject({
  chaincode: Name,
  channel: Name.describe('Required only if several channels have the chaincode').optional(),
  mapping: Name.describe("The name of one of the chaincode's mappings. Default: its default mapping").optional(),
  asset: Value.describe("Only this currency, token's ID or key").optional(),
  firstBlock: Block.optional(),
  block: Block.describe('The last block. Default: the latest').optional(),
  from: Time.describe('The start of the period').optional(),
  to: Time.describe('The end of the period, exclusive').optional(),
});
export type ScopeQuery = z.output<typeof ScopeQuery>;

export const AssetListQuery = z.strictObject({ channel: Name.optional() });

export const StatementQuery = ScopeQuery.extend({
  account: Value.describe("The account's ID. If no account has this ID, a common name or an identity"),
  byName: z
    .enum(['true', 'false'])
    .describe('Set it for text that a person typed: an ID that is also a name is then ambiguous, and `id:` marks an ID')
    .transform((value) => value === 'true')
    .optional(),
});

export const TransferListQuery = StatementQuery.partial({ account: true }).extend({
  type: z
    .enum(TRANSFER_TYPES)
    .describe(
      '`delegated`: the payer is a client other than the signer. `unidentified`: no known certificate matches the payee. `self`: the payer is the payee',
    )
    .optional(),
  min: Amount.describe('The smallest amount, inclusive').optional(),
  max: Amount.describe('The largest amount, inclusive').optional(),
  order: z.enum(['asc', 'desc']).describe('By position in the ledger. Default: `desc`, and `asc` in a file').optional(),
  ...PAGING,
});

export const HolderListQuery = ScopeQuery.omit({ firstBlock: true, from: true }).extend({
  sort: z
    .enum(['amount', 'paid', 'received'])
    .describe('Largest first within each asset. Accounts for which this figure is 0 are left out. Default: `amount`')
    .optional(),
  perOwner: z
    .enum(['true', 'false'])
    .describe('For items: lists each owner once, with its number of items')
    .transform((value) => value === 'true')
    .optional(),
  ...PAGING,
});

export const FlowStepQuery = StatementQuery.extend({
  direction: z.enum(['back', 'forward']).describe('`back` lists payers, and `forward` payees'),
  at: z
    .string()
    .regex(/^\d{1,10}:\d{1,6}$/, issueMessage(TEXTS.position()))
    .describe('`at` of a flow of the previous step. Without it, all transfers of the account count')
    .optional(),
  limit: Limit.describe('Default: 10').optional(),
});

export const AssetAccountQuery = z.strictObject({ name: Value.describe('An ID, a common name or an identity') });

const Place = z.object({ channel: z.string(), chaincode: z.string() });
const IsIndexing = z.boolean().describe('FTL is still reading a ledger, so items may be missing');

export const AssetList = z.object({
  items: z.array(AssetOverview).describe('One for each mapping of a chaincode'),
  unmapped: z
    .array(Place.extend({ rejected: z.array(RejectedMapping).describe('The guesses that failed').optional() }))
    .describe('The chaincodes with stored contents that no mapping fits'),
  hasContents: z.boolean().describe('False if no contents are stored. The option `contents` collects them'),
  isIndexing: IsIndexing,
});
export type AssetList = z.infer<typeof AssetList>;

export const AssetAccountList = z.object({
  items: z.array(
    Place.extend({ mapping: z.string().describe('Present for an additional mapping').optional(), account: Account }),
  ),
  isIndexing: IsIndexing,
});
export type AssetAccountList = z.infer<typeof AssetAccountList>;
