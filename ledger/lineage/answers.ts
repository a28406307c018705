import { z } from 'zod';
import { Account } from '../names/account.ts';
import { Omission } from '../tables/omission.ts';
import { LineageFields } from './lineageFields.ts';
import { RULE_NAMES } from './ruleNames.ts';

export const DIRECTIONS = ['madeFrom', 'wentInto'] as const;
export type Direction = (typeof DIRECTIONS)[number];

/** What a field says about the record that it names. `undecided` and `reference` both show as "refers to". */
export const MEANINGS = [...DIRECTIONS, 'reference', 'undecided'] as const;
export type Meaning = (typeof MEANINGS)[number];

/** Why FTL gives a field its meaning. `lineageText.ts` has a sentence for each. */
export const REASONS = [
  'chosen',
  'used_up',
  'created_together',
  'changed',
  'read',
  'same_kind',
  'only_link',
  'packed',
  'listed',
  'history',
  'index',
  'shared',
  'replaced',
  'note',
  'unread',
  'only_read',
] as const;
export type Reason = (typeof REASONS)[number];

/** What the transaction of a link did with the named record. `reduced`: a number of it became smaller. */
export const EFFECTS = ['none', 'created', 'changed', 'reduced', 'deleted'] as const;
export type Effect = (typeof EFFECTS)[number];

const Key = z.string().describe('As traces show it');

export const Quantity = z.object({
  amount: z.string().describe('An exact decimal number'),
  field: z.string().describe('The field that has the number'),
  source: z
    .enum(['stated', 'reduced', 'record'])
    .describe("A number beside the name, the amount by which the input was reduced, or a record's own field"),
});
export type Quantity = z.infer<typeof Quantity>;

const JudgedQuantity = Quantity.extend({
  isGuessed: z
    .boolean()
    .describe('Nobody has confirmed that this field is a quantity. Show it only under the name of its field'),
});

export const RecordHolder = z.object({
  account: Account,
  field: z.string(),
  source: z
    .enum(['chosen', 'mapping', 'guessed'])
    .describe(
      'A chosen field, the asset mapping, or a guess from how the field changes. Show a guess only under the name of its field',
    ),
});
export type RecordHolder = z.infer<typeof RecordHolder>;

export const RecordLife = z.object({
  number: z.int().describe('1 for the first record with this key. Pass it as `life` to ask about this record'),
  firstBlock: z.int().describe('The block that created it'),
  isLast: z.boolean(),
  isOverwritten: z.boolean().describe('The next record replaced it without a deletion'),
  isOverwriting: z
    .boolean()
    .describe('It replaced the previous value unread. That it is another record, and not an amendment, is a guess')
    .optional(),
});
export type RecordLife = z.infer<typeof RecordLife>;

export const LineageRecord = z.object({
  key: Key,
  life: RecordLife.describe('Present if several records have had this key, one after another').optional(),
  kind: z.string().describe('The kind of record. Empty if its keys have no common name'),
  isStep: z.boolean().describe('An activity such as a production or a shipment, which names inputs and outputs'),
  exists: z.boolean(),
  holder: RecordHolder.nullable(),
  quantity: JudgedQuantity.nullable(),
  initialAmount: z
    .string()
    .describe('The amount of `quantity` at creation. Absent if it is the same, or if the creating version is unknown')
    .optional(),
  fields: z
    .array(z.tuple([z.string(), z.string()]))
    .describe('Names and texts of its top-level fields. A deleted record has those of its last value'),
  accounts: z.array(Account).describe('The clients whose IDs occur in its key and its fields'),
  last: z
    .object({ txId: z.string(), block: z.int(), time: z.string(), signer: z.string().nullable() })
    .describe('The transaction that last wrote or deleted it'),
});
export type LineageRecord = z.infer<typeof LineageRecord>;

/** One record's value names another record. */
export const LineageEvidence = z.object({
  namedBy: Key.describe('The record whose value or key has the name'),
  named: Key,
  field: z.string().describe('The `id` of the linking field'),
  rule: z.enum(RULE_NAMES).describe('The rule that decided what the field means. Any but `chosen` is a guess'),
  place: z.string().describe('Where the name is, such as `inputs[0].id`'),
  txId: z.string().describe('The transaction that wrote the name'),
  block: z.int(),
  isRead: z.boolean().nullable().describe('Whether it read the named record; null if its reads are unknown'),
  effect: z.enum(EFFECTS).describe('What it did with the named record'),
});
export type LineageEvidence = z.infer<typeof LineageEvidence>;

export const LineageLink = LineageEvidence.extend({
  from: Key.describe('The record that went into `to`'),
  to: Key,
  fromLife: z.int().describe('The `life.number` of `from`, if it has one').optional(),
  toLife: z.int().optional(),
  step: Key.nullable().describe('The activity record that connects the two'),
  quantity: JudgedQuantity.nullable().describe('How much of `from` was used'),
});
export type LineageLink = z.infer<typeof LineageLink>;

export const LineageItem = LineageRecord.extend({
  depth: z
    .int()
    .describe('The fewest followed links that lead to it: 1 for a direct input or product. Steps do not count'),
  txId: z.string().describe('The transaction of `link`'),
  link: LineageLink.describe('The link by which the shortest path reaches it'),
});
export type LineageItem = z.infer<typeof LineageItem>;

export const Reference = LineageEvidence.extend({
  isUndecided: z.boolean().describe('FTL cannot tell whether this is descent'),
});
export type Reference = z.infer<typeof Reference>;

export const LinkingField = z.object({
  id: z.string().describe('Stands for the field in a choice of fields'),
  kind: z.string().describe('The kind of the records that have the field'),
  path: z.string().describe("`*` is a member's name that is itself the name of a record. `key.1` is a part of the key"),
  namedKinds: z.array(z.string()),
  count: z.int().describe('How many links it makes in the ledger'),
  meaning: z.enum(MEANINGS),
  reason: z.enum(REASONS),
  rule: z.enum(RULE_NAMES).describe('The rule that decided the meaning'),
});
export type LinkingField = z.infer<typeof LinkingField>;

/** Records that may be ancestors or descendants, and are not listed, because FTL cannot tell what a field means. */
export const Undecided = z.object({
  field: z.string().describe('The `id` of the linking field'),
  direction: z.enum(DIRECTIONS).describe('The list that they may be missing from'),
  follow: z.enum(DIRECTIONS).describe('Add the field to this part of the choice to include them'),
  count: z.int().describe('How many records it leads to directly, up to 1,000'),
  examples: z.array(Key),
});
export type Undecided = z.infer<typeof Undecided>;

export const LineageHead = z.object({
  lastBlock: z.int(),
  record: LineageRecord.nullable().describe('Null if FTL knows no value of the key'),
  linkingFields: z.array(LinkingField).describe('All fields of the chaincode that name records'),
  choice: LineageFields.describe('The choice of fields that this answer used'),
  unknownFields: z.array(z.string()).describe('Names in the choice that fit no linking field'),
  unknownGroups: z.array(z.string()).describe('IDs in `recalled` and `notRecalled` that fit no group of the chaincode'),
  undecided: z.array(Undecided),
  omissions: z.array(Omission),
});
export type LineageHead = z.infer<typeof LineageHead>;

export const Lineage = LineageHead.extend({
  madeFrom: z.array(LineageItem).describe('The nearest come first'),
  wentInto: z.array(LineageItem),
  links: z.array(LineageLink).describe('All links between the record and these items'),
  continues: z.array(Key).describe('Items with further links beyond `depth` or `limit`'),
  references: z.array(Reference).describe('What the record refers to, and what refers to it. At most 100'),
});
export type Lineage = z.infer<typeof Lineage>;

export const ConnectedRecord = LineageRecord.extend({
  via: Key.describe('The record of the recall, or of an earlier step, with which it is connected'),
  txId: z.string().describe('The transaction that connects the two'),
  block: z.int(),
});
export type ConnectedRecord = z.infer<typeof ConnectedRecord>;

/** The records that one step reaches in the same way. */
export const ConnectedGroup = z.object({
  id: z.string().describe('Stands for the group in `recalled` and `notRecalled` of a choice'),
  step: z.int().describe('1 if it is directly connected with the recall, and 0 if a user has added it to the recall'),
  relation: z
    .enum(['named', 'naming', 'used', 'written', 'earlier', 'later'])
    .describe(
      'Its records are named in the field, or have the field. Without a name: the same transactions used or wrote them, or they had the same key earlier or later',
    ),
  field: z.string().describe('The `id` of the linking field'),
  kind: z.string().describe('The kind of its records'),
  isHub: z.boolean().describe('The connection is through records that many share, such as owners or settings'),
  follow: z
    .enum(DIRECTIONS)
    .nullable()
    .describe('If its records may be descendants: add the field to this part of the choice to list them as such'),
  settled: z
    .enum(['recalled', 'notRecalled'])
    .nullable()
    .describe("A user's choice. Only the groups of step 1 can be settled"),
  count: z.int().describe('How many records it has, deleted ones included'),
  isCut: z.boolean().describe('A limit was reached, so it may have more than `count`'),
  records: z.array(ConnectedRecord).describe('The first of them'),
});
export type ConnectedGroup = z.infer<typeof ConnectedGroup>;

export const ConnectedRecords = z.object({
  groups: z.array(ConnectedGroup).describe('By step. Within a step, hubs and excluded groups come last'),
  hasMoreSteps: z.boolean().describe('Further records are connected with these. Ask for more `steps`'),
  isCut: z.boolean().describe('A limit was reached, so connected records may be missing'),
});
export type ConnectedRecords = z.infer<typeof ConnectedRecords>;

export const RecallList = LineageHead.extend({
  items: z.array(LineageItem).describe('The existing records that descend from it. The nearest come first'),
  deleted: z.int().describe('How many further descendants no longer exist'),
  overwritten: z.int().describe('How many of `deleted` were overwritten unread, and may only have been amended'),
  connected: ConnectedRecords.describe(
    'All other records that are connected with these. They may belong to the recall too',
  ),
});
export type RecallList = z.infer<typeof RecallList>;
