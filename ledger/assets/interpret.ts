import { add, type Decimal } from '../tables/decimal.ts';
import type { OmissionKind } from '../tables/omission.ts';
import { type ChaincodeEffects, claimsOf, type Holding, holdingsIn, type Movement } from './applyMapping.ts';
import { chosenKey } from './fields.ts';
import { type HeldKey, renamedItem } from './itemKeys.ts';
import { type Mapping, namesItems } from './mapping.ts';
import { changesBy, movementsBehind, negated, netChanges } from './netChanges.ts';

export interface Difference extends Omit<Holding, 'amount'> {
  readonly claimed: Decimal;
  readonly written: Decimal;
}

/** What a valid transaction means under a mapping. */
export interface Interpretation {
  readonly movements: readonly Movement[];
  /** The net changes of the holdings, as far as they can be read. */
  readonly changes: readonly Holding[];
  /** Whether a written key held anything, before or after. */
  readonly holds: boolean;
  /** Where the claimed transfers differ from the written balances. Null if the comparison was not possible. */
  readonly differences: readonly Difference[] | null;
  /** Why transfers or holdings may be missing. */
  readonly omissions: readonly OmissionKind[];
}

export const canReconcile = ({ transfers, holdings }: Mapping): boolean =>
  transfers !== undefined && holdings !== undefined;

export function interpret(mapping: Mapping, effects: ChaincodeEffects): Interpretation {
  const { changes, doubts, holds } = writtenChanges(mapping, effects);
  if (mapping.transfers === undefined || (effects.call === null && mapping.holdings !== undefined)) {
    const byAsset = doubts.length > 0 ? [] : [...Map.groupBy(changes, ({ asset }) => asset)];
    const found = byAsset.map(([asset, own]) => movementsBehind(asset, own));
    const omissions = found.includes(null) ? (['unattributed'] as const) : doubts;
    return { movements: found.flatMap((one) => one ?? []), changes, holds, differences: [], omissions };
  }
  // The claim and the new balances are known even without the earlier balances. Only their comparison needs them.
  const omissions = doubts.filter((kind) => kind !== 'earlier_value');
  const claims = claimsOf(mapping, effects);
  if (typeof claims === 'string') {
    return { movements: [], changes, holds, differences: null, omissions: [...new Set([...omissions, claims])] };
  }
  const movements = claims.filter(({ from, to }) => (from ?? to) !== null);
  const claimed = changesBy(movements);
  if (mapping.holdings === undefined) {
    // A call from another chaincode may have moved assets without leaving an event or arguments.
    const isSilent = effects.call === null && movements.length === 0;
    return { movements, changes: claimed, holds, differences: [], omissions: isSilent ? ['unreadable'] : omissions };
  }
  return {
    movements,
    // Where a mask hides the balances, the transfers stand in for them.
    changes: doubts.includes('masked') ? claimed : changes,
    holds,
    differences: doubts.length > 0 ? null : differencesOf(claimed, changes),
    omissions,
  };
}

/** The net changes of the holdings that the writes show, and the reasons why they may be incomplete. */
function writtenChanges(
  mapping: Mapping,
  { chaincode, writes, isTruncated }: ChaincodeEffects,
): { changes: Holding[]; doubts: OmissionKind[]; holds: boolean } {
  const changes: Holding[] = [];
  const doubts = new Set<OmissionKind>(isTruncated ? ['too_many_keys'] : []);
  const readable = (held: ReturnType<typeof holdingsIn>): Holding[] => {
    if (typeof held === 'string') {
      doubts.add(held);
    }
    return typeof held === 'string' ? [] : held;
  };
  const [deleted, created]: [HeldKey[], HeldKey[]] = [[], []];
  for (const { key, value, before } of writes) {
    const earlier = readable(holdingsIn(mapping, chaincode, key, before ?? null));
    const now = readable(holdingsIn(mapping, chaincode, key, value, mapping.kind === 'items' && earlier.length > 0));
    [...earlier.map(negated), ...now].forEach((change) => changes.push(change));
    if (before && value === null && earlier[0]) {
      deleted.push({ key, value: before, asset: earlier[0].asset });
    } else if (value && before === null && now[0]) {
      created.push({ key, value, asset: now[0].asset });
    }
    if (before === undefined && mapping.holdings !== undefined) {
      // A coin is written only once, so it had no earlier value.
      const mayHaveHeld =
        value === null ? chosenKey(mapping.holdings, key) !== null : now.length > 0 && mapping.kind !== 'coins';
      if (mayHaveHeld) {
        doubts.add('earlier_value');
      }
    }
  }
  const renamed = deleted.length > 0 && namesItems(mapping) ? renamedItem(deleted, created) : null;
  return {
    changes: netChanges(changes),
    doubts: [...(renamed === null ? doubts : doubts.add(renamed))],
    holds: changes.some(({ amount }) => amount !== '0'),
  };
}

const idOf = ({ account, asset }: Omit<Holding, 'amount'>) => JSON.stringify([account, asset]);

function differencesOf(claims: readonly Holding[], changes: readonly Holding[]): Difference[] {
  const rests = netChanges([...changes, ...claims.map(negated)]);
  const amounts = new Map((rests.length === 0 ? [] : claims).map((claim) => [idOf(claim), claim.amount]));
  return rests.map(({ account, asset, amount }) => {
    const claimed = amounts.get(idOf({ account, asset })) ?? '0';
    return { account, asset, claimed, written: add(claimed, amount) };
  });
}
