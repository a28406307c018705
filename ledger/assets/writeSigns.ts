import { flatten } from '#trace/contents/flatten.ts';
import { keyLabel, keyParts, unescapedKey } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { add, type Decimal, isNegative, negate, parseDecimal, subtract, sum } from '../tables/decimal.ts';
import { type ChaincodeEffects, type ChangedKey, type Holding, holdingsIn } from './applyMapping.ts';
import { chosenKey, plainName } from './fields.ts';
import type { Mapping } from './mapping.ts';

// What the rules in objections.ts look for in the writes of one transaction.

/** A rest below this share of a payment is a rounding error of floating-point numbers. */
const MAX_ROUNDING_ERROR = 1e-6;
/** The names of the field in which an item has its own ID. */
const ID_FIELD = /^(?:id|vin|serial_?(?:no|number)?|(?:asset|item|token)_?id)$/i;
/** What follows the ID in the key of a version: a separator, and later a digit. */
const VERSION_SUFFIX = /^[^a-z\d].*\d/i;
/** A key can end with a shorter text of a field by chance. */
const MIN_TEXT_IN_KEY = 2;
/** The names of fields for an amount that an account still has, but cannot spend. */
const SET_ASIDE_FIELD = /lock|frozen|escrow|reserv|held|hold|pending|stake/i;
/** The names of a token's keys and fields that describe it, or permit a later transfer. */
const SETTING = /^(?:name|symbol|decimals|version|allowances?|approvals?)$/;
/** Amounts are also written as `0x64` or `EUR 100`. */
const AMOUNT_TEXT = /(?:^|\s)[-+]?\.?\d/;

/** A written value in which the mapping reads a holding. */
export type HeldWrite = ChangedKey & { readonly value: ContentValue; readonly holding: Holding };

export const heldIn = (mapping: Mapping, { chaincode, writes }: ChaincodeEffects): HeldWrite[] =>
  writes.flatMap(({ key, value, before }) => {
    const held = holdingsIn(mapping, chaincode, key, value);
    return value === null || typeof held === 'string' || !held[0] ? [] : { key, value, before, holding: held[0] };
  });

/** Whether the changes of an asset do not cancel each other, so that the rest counts as a mint or a burn. */
export const hasRest = (changes: readonly Holding[]): boolean =>
  [...Map.groupBy(changes, ({ asset }) => asset).values()].some((own) => {
    const amounts = own.map(({ amount }) => amount);
    return Math.abs(Number(sum(amounts))) > MAX_ROUNDING_ERROR * Math.abs(Number(amounts[0]));
  });

export const takesAndGives = (changes: readonly Holding[]): boolean =>
  changes.some(({ amount }) => isNegative(amount)) && changes.some(({ amount }) => !isNegative(amount));

/** Whether one balance changes by as much as all others together. */
export function hasTotal(changes: readonly Holding[]): boolean {
  const total = sum(changes.map(({ amount }) => amount));
  return changes.some(({ amount }) => add(amount, amount) === total);
}

export const hasEqualBalances = (held: readonly HeldWrite[]): boolean =>
  new Set(held.map(({ holding }) => holding.amount)).size < held.length;

/** A mapping may count the staked or locked amount itself, which is then not set aside from it. */
export function setsAside({ holdings }: Mapping, held: HeldWrite): boolean {
  const counted = new Set([holdings?.amount ?? []].flat().map(plainName));
  return numberChanges(held)
    .keys()
    .some((path) => SET_ASIDE_FIELD.test(path) && !counted.has(plainName(`value.${path}`)));
}

const isReadable = (one: ChangedKey['before']) =>
  one === null || (one !== undefined && (one.form === 'json' || one.form === 'text') && !one.cut && !one.masked);

/** False only if the write is a setting, or if both its versions are readable and differ in nothing that could be an amount. */
export function mayChangeHolding({ kind }: Mapping, { key, value, before }: ChangedKey): boolean {
  if (chosenKey({}, key) === null || SETTING.test(plainName(keyParts(key)?.objectType ?? key))) {
    return false;
  }
  if (kind === 'items' || !isReadable(value) || !isReadable(before)) {
    return true;
  }
  const [earlier, later] = [before, value].map((one) =>
    (one ? flatten(one) : [])
      .filter(({ path, text, isUnread }) => isUnread || (AMOUNT_TEXT.test(text) && !SETTING.test(plainName(path))))
      .map(({ place, text, isUnread }) => (isUnread ? null : JSON.stringify([place, text]))),
  );
  return later!.includes(null) || earlier!.join() !== later!.join();
}

/** Go leaves out a balance of 0. But if the value has a new field instead, an upgrade has probably renamed the balance. */
export function replacesBalance(mapping: Mapping, chaincode: string, { key, value, before }: ChangedKey): boolean {
  const holds = (one: ContentValue) => holdingsIn(mapping, chaincode, key, one).length > 0;
  if (!value || !before || holds(value) || !holds(before)) {
    return false;
  }
  const earlier = new Set(flatten(before).map(({ path }) => path));
  return flatten(value).some(({ path }) => !earlier.has(path));
}

/** Whether a key continues with a number after the item's own ID, as `VIN1_v2` does. */
export function isVersion({ key, value }: HeldWrite): boolean {
  const label = unescapedKey(keyLabel(key));
  const fields = flatten(value);
  const ids = fields.filter(({ place }) => ID_FIELD.test(place)).map(({ text }) => text);
  const rests = new Set(ids.map((id) => (label.includes(id) ? label.slice(label.indexOf(id) + id.length) : '')));
  // The key may also end with an owner or an organisation.
  const isField = (rest: string) =>
    fields.some(({ text, number }) => number === undefined && text.length >= MIN_TEXT_IN_KEY && rest.endsWith(text));
  return (
    !ids.some((id) => label.endsWith(id)) && rests.values().some((rest) => VERSION_SUFFIX.test(rest) && !isField(rest))
  );
}

/** By how much a write changes each number of a value. */
function numberChanges({ value, before }: ChangedKey): Map<string, Decimal> {
  const [earlier, later] = [before, value].map(
    (one) => new Map((one ? flatten(one) : []).map(({ place, text }) => [place, parseDecimal(text)])),
  );
  const paths = new Set([...earlier!.keys(), ...later!.keys()]);
  const changes = Array.from(
    paths,
    (path) => [path, subtract(later!.get(path) ?? '0', earlier!.get(path) ?? '0')] as const,
  );
  return new Map(changes.filter(([, change]) => change !== '0'));
}

/** Whether a number of one existing item falls by as much as it rises in another owner's item. */
export function passesAmount([first, second, ...others]: readonly HeldWrite[]): boolean {
  if (!first?.before || !second?.before || others.length > 0 || first.holding.account === second.holding.account) {
    return false;
  }
  const other = numberChanges(second);
  return numberChanges(first)
    .entries()
    .some(([path, change]) => other.get(path) === negate(change));
}
