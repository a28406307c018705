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

const KeyChoice = z.strictObject({
  objectType: z.string().describe('Only composite keys of this type. An empty text selects the simple keys').optional(),
  prefix: z.string().describe('Only keys that begin with this text. The field `key` is the rest').optional(),
  except: z.array(z.string()).describe('Keys to leave out, ignoring case and underscores').optional(),
});
export type KeyChoice = z.infer<typeof KeyChoice>;

const HoldingRule = KeyChoice.extend({ account: KeyField, asset: KeyField.optional(), amount: KeyField.optional() });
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

const Entry = z.strictObject({
  chaincode: z.string().min(1),
  channel: z.string().describe('Defaults to all channels').optional(),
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
export type AssetEntry = z.infer<typeof Entry>;

/** An element of `assets` in `ftl.yaml`. */
export const AssetEntry = Entry.superRefine((entry, context) => {
  for (const [message, ...path] of mistakesIn(entry)) {
    context.addIssue({ code: 'custom', message, path });
  }
});

/** Whether a rule reads written keys. It then gives a transfer for each key that a transaction creates. */
export const readsKeys = ({ from, to, asset, amount }: TransferRule): boolean =>
  [from, to, asset, amount].some(isOfKey);

const isOfKey = (names: Field | undefined): boolean =>
  typeof names === 'string' ? /^(?:item|key|value)/.test(names) : names?.some(isOfKey) === true;

/** Whether a mapping names the field `item`. */
export const namesItems = ({ transfers = [], holdings }: Mapping): boolean =>
  [...transfers, holdings].some((rule) => [rule?.asset].flat().includes('item'));

function* mistakesIn(entry: AssetEntry): Generator<readonly [message: string, ...path: (string | number)[]]> {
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
      (rule.event ?? rule.function ?? (readsKeys(rule) ? (rule.objectType ?? rule.prefix) : undefined)) === undefined
    ) {
      yield ['needs event or function, which says to which transactions it applies', 'transfers', at];
    }
  }
}
