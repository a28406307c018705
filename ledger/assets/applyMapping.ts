import { MASK } from '#trace/contents/flatten.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { type Decimal, isNegative, negate, parseDecimal } from '../tables/decimal.ts';
import { type Call, chosenKey, type FieldSource, readRows, type Unread } from './fields.ts';
import { type Condition, type HoldingRule, type Mapping, readsKeys, type TransferRule } from './mapping.ts';

export interface ChangedKey {
  readonly key: string;
  /** Null if the key was deleted. */
  readonly value: ContentValue | null;
  /** Null if the key did not exist, and undefined if its earlier value is unknown. */
  readonly before?: ContentValue | null | undefined;
}

/** What a valid transaction did in one chaincode. */
export interface ChaincodeEffects {
  readonly chaincode: string;
  /** Null if another chaincode called this one. Fabric then keeps neither its arguments nor its event. */
  readonly call: Call | null;
  readonly writes: readonly ChangedKey[];
  /** Whether some writes were not recorded. */
  readonly isTruncated?: boolean;
}

/** An amount that an account holds, or a change of that amount. */
export interface Holding {
  readonly account: string;
  readonly asset: string;
  readonly amount: Decimal;
}

/** A transfer between the IDs of accounts. `from` is null for a mint, and `to` for a burn. */
export interface Movement {
  readonly from: string | null;
  readonly to: string | null;
  readonly asset: string;
  readonly amount: Decimal;
}

/** An event or an argument can be repeated in the transfers of each written key. */
const MAX_TRANSFERS = 50_000;

/** One name can be repeated in each transfer. The limits leave room for a whole key, and for a client ID in it. */
const MAX_ASSET_LENGTH = 1024;
const MAX_ACCOUNT_LENGTH = 4096;

const isTooLong = (asset: string, ...accounts: readonly (string | undefined)[]): boolean =>
  asset.length > MAX_ASSET_LENGTH || accounts.some((account = '') => account.length > MAX_ACCOUNT_LENGTH);

const NOBODY = /^(?:null|\[]|{})?$/;

const accountOrNull = (text: string | undefined, { nobody = '0x0' }: Mapping): string | null =>
  text === undefined || text === nobody || NOBODY.test(text) ? null : text;

/** Whether a record has the texts of a condition. A record that lacks a field does not have its text. */
export function meets(condition: Condition, source: FieldSource): boolean | Exclude<Unread, 'unreadable'> {
  const results = Object.entries(condition).map(([field, text]) => {
    const rows = readRows([field], source);
    return typeof rows === 'string' ? rows !== 'unreadable' && rows : rows.every(([one]) => one === text);
  });
  return results.includes(false) ? false : (results.find((one) => one !== true) ?? true);
}

const lacksHolder = ([holder = '']: (string | undefined)[]) => NOBODY.test(holder);

/** The holder, asset and amount of each holding. A holder that is masked or cut is unknown, so `orElse` does not replace it. */
export function holdingRows(
  { account, orElse, asset, amount }: Pick<HoldingRule, 'account' | 'orElse' | 'asset' | 'amount'>,
  source: FieldSource,
): ReturnType<typeof readRows> {
  const rows = readRows([account, asset, amount], source);
  if (orElse === undefined || (typeof rows === 'string' ? rows !== 'unreadable' : !rows.some(lacksHolder))) {
    return rows;
  }
  const others = readRows([orElse, asset, amount], source);
  if (typeof rows === 'string' || typeof others === 'string') {
    return others === 'unreadable' ? rows : others;
  }
  if (rows.length !== others.length) {
    return rows.every(lacksHolder) ? others : 'unreadable';
  }
  return rows.map((row, at) => (lacksHolder(row) ? others[at]! : row));
}

/**
 * Returns what a key's value says about who holds what. A value that lacks the rule's fields is some other record of the chaincode.
 * @param isItem whether the key is known to hold an item, so that it cannot be another record
 */
export function holdingsIn(
  mapping: Mapping,
  chaincode: string,
  name: string,
  value: ContentValue | null,
  isItem = false,
): Holding[] | Unread {
  const { holdings: rule, moving } = mapping;
  const key = rule && value && chosenKey(rule, name);
  if (!rule || !value || !key) {
    return [];
  }
  const source = { chaincode, key, value, moving };
  const isChosen = rule.where === undefined || meets(rule.where, source);
  if (isChosen !== true) {
    return isChosen || [];
  }
  const isAnyRecord = !rule.objectType && !rule.prefix && !rule.where;
  const rows = holdingRows(rule, source);
  if (rows !== 'unreadable' && !key.isCut && mapping.fitsKey?.(name) === false) {
    return 'unreadable';
  }
  if (typeof rows === 'string') {
    return rows === 'unreadable' && !isItem && isAnyRecord ? [] : rows;
  }
  const isDebit = rule.debit !== undefined && meets(rule.debit, source);
  if (typeof isDebit === 'string') {
    return isDebit;
  }
  // Several owners of one item do not each hold a whole item.
  if (rule.amount === undefined && new Set(rows.map(([, asset]) => asset)).size < rows.length) {
    return 'unreadable';
  }
  const holdings: Holding[] = [];
  for (const [holder, asset = chaincode, text = '1'] of rows) {
    const [account, amount] = [accountOrNull(holder, mapping), parseDecimal(text)];
    if (amount === null) {
      // Among all simple keys, a text that is not a number is a setting rather than a broken balance.
      return rule.amount === 'value' && isAnyRecord ? [] : 'unreadable';
    }
    if (isTooLong(asset, holder)) {
      return 'too_complex';
    }
    holdings.push(...(account === null ? [] : [{ account, asset, amount: isDebit ? negate(amount) : amount }]));
  }
  return holdings;
}

/** Returns the transfers that a transaction claims, or the reason why they cannot be read. */
export function claimsOf(mapping: Mapping, effects: ChaincodeEffects): Movement[] | Unread | 'earlier_value' {
  const claims: Movement[] = [];
  for (const rule of mapping.transfers ?? []) {
    for (const source of sourcesOf(rule, effects)) {
      const rows =
        typeof source === 'string'
          ? source
          : readRows([rule.from, rule.to, rule.asset, rule.amount], { ...source, moving: mapping.moving });
      if (typeof rows === 'string') {
        return rows;
      }
      for (const [from, to, asset = effects.chaincode, text = '1'] of rows) {
        const amount = parseDecimal(text);
        if (amount === null) {
          return 'unreadable';
        }
        if (claims.length === MAX_TRANSFERS || isTooLong(asset, from, to)) {
          return 'too_complex';
        }
        // A chaincode that accepts a negative amount moves the asset the other way.
        const [payer, payee, moved] = isNegative(amount) ? [to, from, negate(amount)] : [from, to, amount];
        claims.push({ from: accountOrNull(payer, mapping), to: accountOrNull(payee, mapping), asset, amount: moved });
      }
    }
  }
  return claims;
}

/** The rules that apply to a transaction, even if their fields cannot be read: `holdings`, and the positions in `transfers`. */
export function matchingRules(mapping: Mapping, effects: ChaincodeEffects): string[] {
  const hasHolding = effects.writes.some(({ key, value }) => {
    const held = holdingsIn(mapping, effects.chaincode, key, value);
    return typeof held === 'string' || held.length > 0;
  });
  const positions = (mapping.transfers ?? []).flatMap((rule, at) =>
    sourcesOf(rule, effects).length > 0 ? String(at) : [],
  );
  return hasHolding ? ['holdings', ...positions] : positions;
}

/** The contract API accepts a function with or without its contract's name, and Go's also with a small first letter. */
const isCallOf = (name: string, call: Call | null): boolean =>
  `:${call?.function ?? ''}`.toLowerCase().endsWith(`:${name.toLowerCase()}`);

function sourcesOf(
  rule: TransferRule,
  { chaincode, call, writes }: ChaincodeEffects,
): (FieldSource | Unread | 'earlier_value')[] {
  if (rule.function !== undefined && !isCallOf(rule.function, call)) {
    return [];
  }
  if (rule.event !== undefined && rule.event !== call?.event?.name) {
    return call?.event?.name === MASK ? ['masked'] : [];
  }
  if (!readsKeys(rule)) {
    return [{ chaincode, call }];
  }
  return writes.flatMap<FieldSource | Unread | 'earlier_value'>(({ key: name, value, before }) => {
    const key = chosenKey(rule, name);
    if (key === null || value === null || before) {
      return [];
    }
    const source = { chaincode, call, key, value };
    const isChosen = rule.where === undefined || meets(rule.where, source);
    if (isChosen !== true) {
      return isChosen || [];
    }
    return before === undefined ? 'earlier_value' : source;
  });
}
