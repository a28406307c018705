import { keptJson } from '#trace/contents/flatten.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import type { UsedMapping } from './answers.ts';
import { type ChaincodeEffects, claimsOf, holdingsIn } from './applyMapping.ts';
import type { DefinedMapping } from './definedMappings.ts';
import { chosenKey } from './fields.ts';
import { canReconcile } from './interpret.ts';
import { movedAttributes } from './itemKeys.ts';
import { type HoldingRule, type Mapping, namesItems } from './mapping.ts';
import { SHIPPED_MAPPINGS } from './shippedMappings.ts';

export type ChosenMapping = Mapping & UsedMapping;

/** The part of a mapping that an evidence file contains. Its verifier refuses any other field. */
export type ExportedMapping = Omit<ChosenMapping, 'fitsKey' | keyof Origin> & {
  /** Verifiers before release 0.5.0 would take a payment to oneself for a forgery. This field makes them say that they cannot check it. */
  readonly hasSelfPayments?: true;
};

type Origin = Pick<UsedMapping, 'saved' | 'isAdditional'>;

const originOf = ({ saved, isAdditional }: Origin): Origin => ({
  ...(saved && { saved }),
  ...(isAdditional && { isAdditional }),
});

export function usedMapping(mapping: ChosenMapping): UsedMapping {
  const { name, kind, isConfigured } = mapping;
  return { name, kind, isConfigured, ...originOf(mapping) };
}

const MOVES = 'moves ';
/** Clients may choose the types of keys, and each further attribute makes FTL derive the transfers again. */
const MAX_MOVING = 50;

/**
 * What a transaction shows about its chaincode. The first entry is the most specific shipped mapping that fits, or is empty. The others
 * name the attributes of keys in which it moves items.
 * @param known the shapes of other transactions. Reconciled mappings are never refused, so one of these makes all later ones needless
 */
export const shapesOf = (effects: ChaincodeEffects, known?: Pick<ReadonlySet<string>, 'has'>): string[] => [
  SHIPPED_MAPPINGS.find((mapping) => (known?.has(mapping.name) && canReconcile(mapping)) || fits(mapping, effects))
    ?.name ?? '',
  ...movedAttributes(effects.writes).map((attribute) => MOVES + attribute),
];

/** A masked field still shows the shape, so that the answer can name the mask as the reason for what it lacks. */
function fits(mapping: Mapping, effects: ChaincodeEffects): boolean {
  const { transfers, holdings } = mapping;
  if (transfers?.some(({ event }) => event === effects.call?.event?.name) === false) {
    return false;
  }
  if (holdings !== undefined && !effects.writes.some(({ key }) => chosenKey(holdings, key) !== null)) {
    return false;
  }
  const claims = claimsOf(mapping, effects);
  if (typeof claims === 'string' && claims !== 'masked') {
    return false;
  }
  const parties =
    transfers === undefined || claims === 'masked' ? null : new Set(claims.flatMap(({ from, to }) => [from, to]));
  const isHolding = ({ key, value: after, before }: ChaincodeEffects['writes'][number]) => {
    const value = after ?? before ?? null;
    if (holdings?.orElse !== undefined && !hasEmptyHolder(mapping, holdings, effects.chaincode, key, value)) {
      return false;
    }
    const held = holdingsIn(mapping, effects.chaincode, key, value);
    return typeof held === 'string'
      ? held === 'masked' && ((value !== null && keptJson(value) !== null) || holdings?.objectType !== undefined)
      : held.some(({ account }) => parties?.has(account) !== false);
  };
  return holdings === undefined || effects.writes.some(isHolding);
}

/** A list of fields already passes over a missing one, so only an empty field calls for a mapping with `orElse`. */
function hasEmptyHolder(
  mapping: Mapping,
  { account, orElse = [], ...rule }: HoldingRule,
  chaincode: string,
  key: string,
  value: ContentValue | null,
): boolean {
  const asList = { ...mapping, holdings: { ...rule, account: [account, orElse].flat() } };
  return holdingsIn(asList, chaincode, key, value).length === 0;
}

/**
 * Returns the defined mapping with this name, or else the default. Without a defined default, it returns the shipped mappings that fit, the
 * most specific first. These are only guesses, which `testMapping` must confirm.
 * @param shapes the results of `shapesOf` for the chaincode's transactions
 */
export function candidateMappings(
  defined: readonly DefinedMapping[],
  shapes: readonly string[],
  name?: string,
): ChosenMapping[] {
  const chosen = defined.find((one) => one.name === name) ?? defined.find((one) => !one.isAdditional);
  const moves = new Set(shapes.filter((shape) => shape.startsWith(MOVES)));
  const moving = Array.from(moves, (shape) => shape.slice(MOVES.length))
    .toSorted()
    .slice(0, MAX_MOVING);
  const isGuess = (one: Mapping) => shapes.includes(one.name) && !defined.some((other) => other.name === one.name);
  return (chosen === undefined ? SHIPPED_MAPPINGS.filter(isGuess) : mappingsOf(chosen)).map((mapping) =>
    Object.assign(
      {},
      mapping,
      moving.length > 0 && namesItems(mapping) ? { moving } : {},
      { isConfigured: chosen !== undefined },
      originOf(chosen ?? {}),
    ),
  );
}

function mappingsOf({
  name,
  rules: { use, kind = 'balances', transfers, holdings, nobody },
}: DefinedMapping): Mapping[] {
  return use === undefined
    ? [{ name, kind, transfers, holdings, nobody }]
    : SHIPPED_MAPPINGS.filter((one) => one.name === use);
}
