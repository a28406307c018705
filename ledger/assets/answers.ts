import { z } from 'zod';
import { Account } from '../names/account.ts';
import { Omission } from '../tables/omission.ts';
import { Dating } from '../time/period.ts';

/** `balances` are interchangeable amounts, `coins` are created and spent whole, and `items` are single assets with one owner. */
export const ASSET_KINDS = ['balances', 'coins', 'items'] as const;
export type AssetKind = (typeof ASSET_KINDS)[number];

const Amount = z.string().describe('An exact decimal number');
const Asset = z.string().describe("A currency, a token's ID or a key. For a chaincode with one asset, its name");
const Total = z.object({ count: z.int(), amount: Amount });
export type Total = z.infer<typeof Total>;

const PaidToSelf = Total.describe(
  'Present if the balances are computed, and there were payments to oneself up to the last block. They count as no change, but a faulty chaincode may have created money with them',
).optional();

/** Who saved something on the page, and when. */
export const Saved = z.object({
  at: z.iso.datetime(),
  by: z.string(),
  verified: z.boolean().describe('Whether the server authenticated the person'),
});
export type Saved = z.infer<typeof Saved>;

export const UsedMapping = z.object({
  name: z.string().describe('The name that it was given, the name of a shipped mapping, or `custom`'),
  kind: z.enum(ASSET_KINDS),
  isConfigured: z.boolean().describe('False if FTL chose it by the shape of the contents'),
  saved: Saved.describe('Present if it was saved on the page').optional(),
  isAdditional: z.literal(true).describe('Present if questions must name it as `mapping`').optional(),
});
export type UsedMapping = z.infer<typeof UsedMapping>;

/** How much of a chaincode a guessed mapping explains, over all collected blocks. */
export const MappingFit = z.object({
  transactions: z.int().describe('The valid transactions that wrote keys of the chaincode'),
  explained: z.int().describe('Those of them in which the mapping reads a holding or a transfer'),
  announced: z
    .int()
    .describe('Present if some transactions have a transfer, but wrote no public key. Both other numbers include them')
    .optional(),
});
export type MappingFit = z.infer<typeof MappingFit>;

/** A shipped mapping whose shape some transaction has, but which the ledger contradicts. */
export const RejectedMapping = MappingFit.extend({
  name: z.string(),
  reason: z
    .enum(['owners', 'accounts', 'amounts', 'writes'])
    .describe(
      'A key may not be one item with one owner, its items may be accounts, amounts would not be conserved, or it does not explain the writes',
    ),
  rule: z
    .enum(['two-owners', 'items-pay', 'payments-differ', 'counted-twice', 'balance-unused'])
    .describe('The rule that decided'),
});
export type RejectedMapping = z.infer<typeof RejectedMapping>;

/** What an answer covers. */
export const Coverage = z.object({
  channel: z.string(),
  chaincode: z.string(),
  mapping: UsedMapping,
  fit: MappingFit.describe('Present if FTL guessed the mapping').optional(),
  hasComputedBalances: z
    .literal(true)
    .describe('Present if the mapping reads no written balances. All balances and supplies are then sums of transfers')
    .optional(),
  firstBlock: z.int(),
  lastBlock: z.int(),
  dating: Dating.describe('Present if `from` or `to` chose the blocks').optional(),
  omissions: z.array(Omission).describe('Empty if the answer is exact'),
});
export type Coverage = z.infer<typeof Coverage>;

export const Transfer = z.object({
  txId: z.string(),
  block: z.int(),
  txIndex: z.int(),
  time: z.string().describe("The client's timestamp"),
  blockTime: z
    .string()
    .describe("Present in a question by date if `time` is not credible: the block's time, by which the transfer counts")
    .optional(),
  signer: Account.nullable().describe("The transaction's creator; null if it is anonymous"),
  from: Account.nullable().describe('Null for a mint'),
  to: Account.nullable().describe('Null for a burn'),
  asset: Asset,
  amount: Amount,
  balance: Amount.describe('In the list of one account: its balance after the transaction').optional(),
});
export type Transfer = z.infer<typeof Transfer>;

export const TransferList = Coverage.extend({ items: z.array(Transfer), next: z.string().nullable() });
export type TransferList = z.infer<typeof TransferList>;

export const Holder = z.object({
  account: Account,
  asset: Asset,
  amount: Amount,
  paid: Amount.describe('All that it paid until then, without burns'),
  received: Amount.describe('All that it received until then, without mints'),
  paidToSelf: PaidToSelf,
});
export type Holder = z.infer<typeof Holder>;

export const HolderList = Coverage.extend({ items: z.array(Holder), next: z.string().nullable() });
export type HolderList = z.infer<typeof HolderList>;

/** The transfers with one account. `account` is null for mints and burns, or for anonymous signers. */
export const Counterparty = Total.extend({ account: Account.nullable() });
export type Counterparty = z.infer<typeof Counterparty>;

export const AssetFigures = z.object({
  asset: Asset,
  supply: Amount.describe('What all accounts hold after the last block'),
  holders: z.int(),
  minted: Total,
  burnt: Total,
  paid: Total.describe('The transfers between accounts, and from an account to itself'),
  paidToSelf: PaidToSelf,
  minters: z.array(Counterparty).describe('The signers of the mints, at most 20, largest first'),
});
export type AssetFigures = z.infer<typeof AssetFigures>;

export const AssetOverview = Coverage.extend({
  assets: z.array(AssetFigures).describe('At most 100, sorted by name'),
  assetCount: z.int(),
  similarAssets: z
    .array(Asset)
    .describe('Present if no asset has the given name, but some contain it. At most 10, the shortest first')
    .optional(),
  transferCount: z.int(),
  reconciliation: z
    .object({ differing: z.int(), unchecked: z.int() })
    .nullable()
    .describe('Numbers of transactions. Null unless the mapping has both transfers and holdings to compare'),
});
export type AssetOverview = z.infer<typeof AssetOverview>;

const Side = Total.extend({
  counterparties: z.array(Counterparty).describe('At most 100, largest first'),
  others: Total.extend({ accounts: z.int() }).describe('The counterparties that are not listed'),
});

export const Statement = Coverage.extend({
  account: Account,
  hasDerivedTransfers: z
    .literal(true)
    .describe(
      'Present if the transfers follow from the written holdings. An equal `ledgerBalance` then confirms nothing',
    )
    .optional(),
  assets: z.array(
    z.object({
      asset: Asset,
      opening: Amount,
      in: Side,
      out: Side,
      closing: Amount.describe('The opening balance, plus `in`, minus `out`'),
      ledgerBalance: Amount.nullable().describe(
        'The sum of the holdings that the chaincode wrote; null if the mapping reads none',
      ),
      paidToSelf: PaidToSelf,
    }),
  ),
});
export type Statement = z.infer<typeof Statement>;

export const FlowStep = Coverage.extend({
  account: Account,
  isProven: z.boolean().describe('True for coins and items. For balances, the step is only a possible path'),
  flows: z
    .array(
      Counterparty.extend({
        asset: Asset,
        firstBlock: z.int(),
        lastBlock: z.int(),
        txId: z.string().describe('The transaction of the largest transfer'),
        at: z.string().describe('Pass it with the account and the asset to get the next step'),
      }),
    )
    .describe('Largest first. Balances have one for each counterparty, and coins and items one for each transfer'),
  more: z.int().describe('The number of flows that are not listed'),
});
export type FlowStep = z.infer<typeof FlowStep>;

export const LargestFlow = Total.extend({ from: Account, to: Account, asset: Asset });
export type LargestFlow = z.infer<typeof LargestFlow>;

export const Pattern = z.object({
  kind: z
    .enum(['chain', 'ring', 'repeated'])
    .describe('Nearly the same amount was passed on, came back to a payer, or was paid to one account repeatedly'),
  count: z.int(),
  transfers: z.array(Transfer).describe('The first 50, in the order of the ledger'),
});
export type Pattern = z.infer<typeof Pattern>;

export const PatternList = Coverage.extend({ items: z.array(Pattern).describe('Largest first') });
export type PatternList = z.infer<typeof PatternList>;

/** A transaction whose transfers do not explain the balance that it wrote. */
export const Discrepancy = z.object({
  txId: z.string(),
  block: z.int(),
  time: z.string(),
  account: Account,
  asset: Asset,
  claimed: Amount.describe('The change according to the transfers'),
  written: Amount.describe('The change of the written balance'),
});
export type Discrepancy = z.infer<typeof Discrepancy>;

export const DiscrepancyList = Coverage.extend({ items: z.array(Discrepancy).describe('The latest 100') });
export type DiscrepancyList = z.infer<typeof DiscrepancyList>;

/** What one valid transaction moved in one chaincode. */
export const TransactionTransfers = Coverage.pick({ chaincode: true, mapping: true, omissions: true }).extend({
  transfers: z.array(Transfer),
  discrepancies: z.array(Discrepancy),
});
export type TransactionTransfers = z.infer<typeof TransactionTransfers>;
