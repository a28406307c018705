import { RECORDED_CLIENTS } from '../../../names/recordedClients.ts';
import type { Dice } from '../../../simulation/dice.ts';
import type { Design } from './supplyDesign.ts';

/** Hundredths of a unit, so that decimals are added exactly without the product's arithmetic. */
export type Amount = bigint;
export const UNIT: Amount = 100n;

export function amountText(amount: Amount): string {
  const size = amount < 0n ? -amount : amount;
  const fraction = `.${String(size % UNIT).padStart(2, '0')}`.replace(/\.?0+$/, '');
  return `${amount < 0n ? '-' : ''}${size / UNIT}${fraction}`;
}

export function amountOf(text: string | number): Amount {
  const [whole = '', fraction = ''] = String(text).split('.');
  return BigInt(whole + fraction.padEnd(2, '0'));
}

export interface Client {
  readonly label: string;
  readonly name: string;
  readonly msp: string;
  readonly pem: string;
  /** The text by which chaincodes name the client. */
  readonly id: string;
  /** The name of a transaction's creator in FTL. */
  readonly identity: string;
}

/** Two of them are named bob, in different organisations. */
export const CLIENTS: readonly Client[] = RECORDED_CLIENTS.filter(({ client }) => client !== 'zoe').map((one) => ({
  label: one.client,
  name: one.commonName,
  msp: one.mspId,
  pem: one.pem,
  id: one.go,
  identity: `${one.mspId}/${one.commonName}`,
}));

/** An object is written as JSON. */
export type Fields = Readonly<Record<string, string | number>>;
export type Json = string | number | boolean | readonly Json[] | Document;
export interface Document {
  readonly [name: string]: Json;
}
export type Value = string | Document;
export type World = ReadonlyMap<string, Value>;

export const valueText = (value: Value): string => (typeof value === 'string' ? value : JSON.stringify(value));

export const compositeKey = (...parts: readonly string[]): string => `\0${parts.join('\0')}\0`;
export const partsOf = (key: string): string[] => key.split('\0').slice(1, -1);

export interface Holding {
  readonly account: string;
  readonly asset: string;
  readonly amount: Amount;
}

/** `from` is null for a mint, and `to` for a burn. */
export interface Move {
  readonly from: string | null;
  readonly to: string | null;
  readonly asset: string;
  readonly amount: Amount;
}

/** Some of the goods in one key went into the goods in another. */
export interface Descent {
  readonly parent: string;
  readonly child: string;
  readonly quantity: number;
  /** The key of the activity record that names both, if the application has such records. */
  readonly activity: string | null;
}

/** What a call does if it is valid, and what it means. */
export interface Effect {
  readonly function: string;
  readonly arguments?: readonly string[];
  /** Null deletes a key. */
  readonly writes: readonly (readonly [key: string, value: Value | null])[];
  /** The keys that it reads besides those that it writes. */
  readonly reads?: readonly string[];
  /** Whether it also writes private data, of which the block has only hashes. */
  readonly writesPrivately?: boolean;
  readonly descents?: readonly Descent[];
  readonly event?: { readonly name: string; readonly payload: Fields };
  /** The transfers. For a token with events, they are what the event claims. */
  readonly moves: readonly Move[];
  /** Several accounts paid several others, so the ledger does not say who paid whom. */
  readonly isUnattributed?: boolean;
}

export interface Call {
  readonly dice: Dice;
  /** The chaincode's keys before the call. */
  readonly world: World;
  readonly signer: Client;
  /** No other call of the ledger has this number. */
  readonly serial: number;
  /** Adds the field `note`, which means nothing, and may be too long to be stored whole. */
  readonly noted: (fields: Fields) => Fields;
}

export interface AssetRules {
  readonly kind: 'balances' | 'coins' | 'items';
  /** The shipped mapping that describes the chaincode, if any does. */
  readonly mapping: string | null;
  /** Whether events claim the transfers, so that they can be compared with the balances. */
  readonly hasClaims?: boolean;
  /** Whether the balances are private data, so that only their sums from the events can be known. */
  readonly isPrivate?: boolean;
  /** The fields without which holders or transfers cannot be told. */
  readonly fields: readonly string[];
  /** The accounts that questions ask about. */
  readonly accounts: readonly string[];
  holdingIn(key: string, value: Value): Holding | null;
  /** Removes from FTL's name of an item what changes when the item moves. FTL can drop that part only once it has seen a move. */
  lastingName?(name: string): string;
}

/** Two fields of the same JSON: a text to group by, and a number to add. */
export interface Grouping {
  readonly groupBy: string;
  readonly sum: string;
}

/** A chaincode that the generator runs. */
export interface Application {
  readonly name: string;
  /** Null if it has no assets. */
  readonly assets: AssetRules | null;
  /** How it records descent, if it is a supply chain. */
  readonly design?: Design;
  /** The fields that a scenario may mask, besides `note`. */
  readonly masks: readonly string[];
  /** The type of the keys whose values are bare numbers. A mask of this name hides these numbers. */
  readonly numberKeys?: string;
  readonly ofValues?: Grouping;
  readonly ofEvents?: Grouping;
  /** The fields with few values. */
  readonly stageFields?: readonly string[];
  /** Names the record in a key, if it is not the key itself because records move. */
  readonly recordOf?: (key: string) => string;
  run(call: Call): Effect;
}
