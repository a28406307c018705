import { hash } from 'node:crypto';
import type { KeyInChannel } from '#trace/keys/keySet.ts';
import type { Dice } from '../simulation/dice.ts';
import { COLLECTIONS, type Definition, sequenceKey } from './definitions.ts';
import { idOfKey, isDeletion, isWrite, type KeyOperation } from './keyOperations.ts';
import type { LedgerModel } from './ledgerModel.ts';
import { MSPS, randomRule } from './randomPolicies.ts';

export const CHAINCODES = ['assets', 'other'] as const;
/** Any member may endorse for this chaincode, and none of its keys has a policy. */
export const OPEN = 'open';
export const IMPLICIT = '_implicit_org_';

export interface Call {
  readonly chaincode: string;
  readonly operations: readonly KeyOperation[];
  readonly defines?: Definition;
}

const PLACES = [
  ...Array.from({ length: 5 }, () => undefined),
  ...Object.keys(COLLECTIONS),
  'brief',
  'guarded',
  ...MSPS.map((msp) => `${IMPLICIT}${msp}`),
];

/** Draws what transactions read and write, on few keys, so that each key has a varied history. */
export class RandomCalls {
  readonly #dice: Dice;
  readonly #model: LedgerModel;
  readonly #recent: KeyInChannel[] = [];

  constructor(dice: Dice, model: LedgerModel) {
    this.#dice = dice;
    this.#model = model;
  }

  next(block: number): Call {
    const dice = this.#dice;
    const first = this.#key(block);
    const names = [first];
    while (names.length < 4 && dice.chance(0.3)) {
      names.push(this.#key(block, dice.chance(0.7) ? first.namespace : undefined));
    }
    const isReadOnly = dice.chance(0.05);
    const operations = [...new Map(names.map((name) => [idOfKey(name), name])).values()].map((name) =>
      isReadOnly || dice.chance(0.04) ? this.read(name) : this.#change(name),
    );
    const chaincode = dice.chance(0.1) ? dice.pick([...CHAINCODES, OPEN]) : first.namespace;
    // A peer reads the sequence of each chaincode that it runs.
    const run = new Set([chaincode, ...names.map(({ namespace }) => namespace)]);
    return { chaincode, operations: [...operations, ...[...run].map((one) => this.read(sequenceKey(one)))] };
  }

  read(name: KeyInChannel): KeyOperation {
    return { name, read: this.#model.get(name)?.version ?? null };
  }

  #key(block: number, namespace?: string): KeyInChannel {
    const dice = this.#dice;
    const fits = (name: KeyInChannel) => namespace === undefined || name.namespace === namespace;
    const recent = this.#recent.slice(dice.chance(0.3) ? -4 : -40).filter(fits);
    const collection = dice.pick(PLACES);
    // New keys replace the old ones, whose policy nobody may be able to satisfy any more.
    const plain = `k${Math.floor(block / 30) + dice.below(collection === undefined ? 3 : 1)}`;
    const key = collection === undefined ? { key: plain } : { collection, key: hash('sha256', plain) };
    const name =
      recent.length > 0 && dice.chance(0.4)
        ? dice.pick(recent)
        : { namespace: namespace ?? CHAINCODES[dice.chance(0.75) ? 0 : 1], ...key };
    this.#recent.push(name);
    return name;
  }

  #change(name: KeyInChannel): KeyOperation {
    const dice = this.#dice;
    const base = dice.chance(0.45) ? this.read(name) : { name };
    const policy = randomRule(dice);
    const removal = dice.pick(['empty', 'no entry'] as const);
    const isPrivate = name.collection !== undefined;
    const deletion = dice.chance(0.2) ? 'empty' : isPrivate && dice.chance(0.5) ? 'purge' : 'delete';
    const changes: readonly (readonly [number, Omit<KeyOperation, 'name'>])[] = [
      [10, { write: 'value' }],
      [6, { write: 'value', policy }],
      [3, { policy }],
      [1, { policy: removal }],
      [1, { write: 'value', policy: removal }],
      [this.#model.get(name)?.policy ? 7 : 1, { write: deletion }],
      [1, { write: deletion, policy }],
    ];
    return { ...base, ...dice.pick(changes.flatMap(([weight, one]) => Array.from({ length: weight }, () => one))) };
  }
}

/** The namespaces whose policies a peer checks. */
export const checkedNamespaces = ({ chaincode, operations }: Call): Set<string> =>
  new Set([chaincode, ...operations.filter(isWrite).map(({ name }) => name.namespace)]);

/**
 * Whether a Go 3.1.5 peer certainly finishes a block in which the call follows the earlier calls.
 *
 * - It stops at the first namespace that a transaction fails, in random order, but a later write waits for the result in its own namespace.
 * - It stores a nil value, which panics, if a transaction sets only the policy of a key that the same block deleted.
 */
export function canFollow(call: Call, earlier: readonly Call[]): boolean {
  return call.operations.filter(isWrite).every(({ name, write }) =>
    earlier.every((other) => {
      const same = other.operations.find((one) => idOfKey(one.name) === idOfKey(name));
      const mayFailElsewhere = [...checkedNamespaces(other)].some((one) => one !== name.namespace && one !== OPEN);
      const mayHang = same?.policy !== undefined && mayFailElsewhere;
      return !mayHang && !(same !== undefined && isDeletion(same) && write === undefined);
    }),
  );
}
