import { z } from 'zod';
import { ASSET_KINDS, type AssetKind } from './answers.ts';
import type { KeyAttribute } from './itemKeys.ts';
import { SHIPPED_NAMES } from './shippedNames.ts';

const OF_KEY = String.raw`chaincode|item|key(?:\.[1-9]\d?)?|value(?:\..+)?`;
const OF_CALL = String.raw`(?:event|arg[1-9]\d?)(?:\..+)?`;
const KEY_FORMS = 'key, key.1 for the first attribute of a composite key, value, or value.FIELD';

/** One field, or several of which the first that exists counts. */
function field(pattern: string, forms: string) {
  const error = `must name a field: ${forms}`;
  const one = z.string({ error }).regex(new RegExp(`^(?:${pattern})$`), { error });
  return z.union([one, z.array(one).min(1)], { error });
}

const KeyField = field(OF_KEY, KEY_FORMS);
const AnyField = field(`${OF_CALL}|${OF_KEY}`, `event.FIELD, arg1, arg1.FIELD, ${KEY_FORMS}`);
export type Field = z.infer<typeof AnyField>;

/** Fields of a key or a value, and the text that each must have. */
const Condition = z
  .record(z.string(), z.string({ error: 'must be a text. Put a number in quotes' }))
  .refine((all) => Object.keys(all).length > 0 && Object.keys(all).every((name) => KeyField.safeParse(name).success), {
    error: `must name a field: ${KEY_FORMS}`,
  });
export type Condition = z.infer<typeof Condition>;

export const KeyChoice = z.strictObject({
  objectType: z.string().describe('Only composite keys of this type. An empty text selects the simple keys').optional(),
  numbered: z.boolean().describe('Whether each number or # in `objectType` stands for any number').optional(),
  prefix: z.string().describe('Only keys that begin with this text. The field `key` is the rest').optional(),
  except: z.array(z.string()).describe('Keys to leave out, ignoring case and underscores').optional(),
  where: Condition.describe('Only records whose fields have these texts, such as { value.docType: lot }').optional(),
});
export type KeyChoice = z.infer<typeof KeyChoice>;

const HoldingRule = KeyChoice.extend({
  account: KeyField,
  orElse: KeyField.describe('The holder of a record in which `account` is missing or empty').optional(),
  asset: KeyField.optional(),
  amount: KeyField.optional(),
  debit: Condition.describe('The records whose amount is subtracted, such as { value.type: debit }').optional(),
});
export type HoldingRule = z.infer<typeof HoldingRule>;

const TransferRule = KeyChoice.extend({
  event: z.string().describe('Only transactions that emit this event').optional(),
  function: z.string().describe('Only calls of this function').optional(),
  from: AnyField.describe('Leave it out for a mint').optional(),
  to: AnyField.describe('Leave it out for a burn').optional(),
  asset: AnyField.optional(),
  amount: AnyField.optional(),
});
export type TransferRule = z.infer<typeof TransferRule>;

/** Says how a chaincode's contents give transfers. It only names fields, and runs no code. */
export interface Mapping {
  readonly name: string;
  readonly kind: AssetKind;
  /** What the chaincode claims to have moved. Without these rules, transfers follow from the changes of the holdings. */
  readonly transfers?: readonly TransferRule[] | undefined;
  /** The keys that say who holds what. Without this rule, holdings are the sums of the transfers. */
  readonly holdings?: HoldingRule | undefined;
  /** For a shipped mapping: whether a key of `holdings` has the expected form. Any other key may mean something else. */
  readonly fitsKey?: (key: string) => boolean;
  /** The account that stands for a mint or a burn. An empty text always does. */
  readonly nobody?: string | undefined;
  /** For the field `item`: the attributes of keys in which the ledger shows items moving. FTL derives them, so they are not a setting. */
  readonly moving?: readonly KeyAttribute[] | undefined;
}

/** The name of a mapping in `ftl.yaml` that has none. */
export const UNNAMED = 'custom';

export const NAME_PATTERN = /^[\p{L}\p{N}](?:[\p{L}\p{N} ._-]{0,38}[\p{L}\p{N}])?$/u;
export const MappingName = z
  .string()
  .refine(
    (name) => NAME_PATTERN.test(name),
    'must be 1 to 40 letters or digits, with spaces, dots or dashes between them',
  );

const Rules = z.strictObject({
  use: z
    .enum([...SHIPPED_NAMES, 'none'])
    .describe('A shipped mapping, or `none` if the chaincode has no assets')
    .optional(),
  kind: z.enum(ASSET_KINDS).describe('Defaults to `balances`').optional(),
  transfers: z.array(TransferRule).min(1).optional(),
  holdings: HoldingRule.optional(),
  nobody: z
    .string({ error: 'must be a text. Put it in quotes, because YAML reads 0x0 as a number' })
    .describe('The account that stands for a mint or a burn. Defaults to `0x0`')
    .optional(),
});
export type MappingRules = z.infer<typeof Rules>;

function reportMistakes(rules: MappingRules, context: z.RefinementCtx): void {
  for (const [message, ...path] of mistakesIn(rules)) {
    context.addIssue({ code: 'custom', message, path });
  }
}

/** A mapping without its name and its chaincode. */
export const MappingRules = Rules.superRefine(reportMistakes);

/** An export names its mapping, so the name of a shipped mapping must not stand for other rules. */
export const isFittingName = (name: string, { use }: MappingRules): boolean =>
  use === undefined ? ![...SHIPPED_NAMES, 'none', UNNAMED].includes(name.toLowerCase()) : name === use;

/** An element of `assets` in `ftl.yaml`. */
export const AssetEntry = z
  .strictObject({
    chaincode: z.string().min(1),
    channel: z.string().describe('Defaults to all channels').optional(),
    name: MappingName.describe(
      "Makes it an additional mapping. Without a name, it is the chaincode's default",
    ).optional(),
    ...Rules.shape,
  })
  .superRefine(reportMistakes)
  .refine((entry) => entry.name === undefined || isFittingName(entry.name, entry), {
    path: ['name'],
    error: 'must be the same as use, or without use be neither custom nor the name of a shipped mapping',
  });
export type AssetEntry = z.infer<typeof AssetEntry>;

/** Whether a rule reads written keys. It then gives a transfer for each key that a transaction creates. */
export const readsKeys = ({ from, to, asset, amount, where }: TransferRule): boolean =>
  where !== undefined || [from, to, asset, amount].some(isOfKey);

const isOfKey = (names: Field | undefined): boolean =>
  typeof names === 'string' ? /^(?:item|key|value)/.test(names) : names?.some(isOfKey) === true;

/** Whether a mapping names the field `item`. */
export const namesItems = ({ transfers = [], holdings }: Mapping): boolean =>
  [...transfers, holdings].some((rule) => [rule?.asset].flat().includes('item'));

function* mistakesIn(entry: MappingRules): Generator<readonly [message: string, ...path: (string | number)[]]> {
  const { use, kind, transfers = [], holdings, nobody } = entry;
  if (use !== undefined) {
    if ((kind ?? entry.transfers ?? holdings ?? nobody) !== undefined) {
      yield ['names a whole mapping, so leave out kind, transfers, holdings and nobody', 'use'];
    }
    return;
  }
  if (holdings === undefined && (transfers.length === 0 || kind === 'coins')) {
    yield [kind === 'coins' ? 'needs holdings, which say which keys are coins' : 'needs transfers, holdings or use'];
  }
  const [needed, why] =
    kind === 'items'
      ? (['asset', 'needs asset, the field that tells the items apart, such as key'] as const)
      : (['amount', 'needs amount. For single assets with an owner, write kind: items'] as const);
  if (holdings !== undefined && holdings[needed] === undefined) {
    yield [why, 'holdings'];
  }
  for (const [at, rule] of transfers.entries()) {
    if (rule[needed] === undefined) {
      yield [why, 'transfers', at];
    }
    if ((rule.from ?? rule.to) === undefined) {
      yield ['needs from, to or both', 'transfers', at];
    }
    if (
      (rule.event ??
        rule.function ??
        (readsKeys(rule) ? (rule.objectType ?? rule.prefix ?? rule.where) : undefined)) === undefined
    ) {
      yield ['needs event or function, which says to which transactions it applies', 'transfers', at];
    }
  }
}
