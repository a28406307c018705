import { NetworkError } from '../networkError.ts';
import type { Sample } from '../samples.ts';

/** The operations of a load of the sample `assets`, with their descriptions. */
export const OPERATIONS = {
  create: 'creates an asset',
  update: 'changes the value of an asset',
  transfer: 'changes the owner of an asset',
  delete: 'deletes an asset',
  details: 'stores private data of an asset',
  read: 'queries an asset',
  list: 'queries a list of assets',
  history: 'queries the history of an asset',
  conflict: 'changes one asset in two transactions at the same time; only one can be valid',
  fail: 'calls a function that returns an error',
  disagree: 'calls a function with a different result on each peer',
  unendorsed: 'submits a transaction with the endorsement of only one organisation',
  forged: 'sends a proposal with an invalid signature',
} as const;

export const FABCOIN_OPERATIONS = {
  mint: 'lets the central banks create a coin',
  spend: 'gives a coin to another owner, with one input and one output',
  conflict: 'spends one coin in two transactions at the same time; only one can be valid',
  steal: 'spends a coin with the signature of another owner, which only the validation plugin notices',
  overspend: 'spends more than a coin is worth, which the chaincode refuses',
} as const;

export type Operation = keyof typeof OPERATIONS | keyof typeof FABCOIN_OPERATIONS;

/** Weights by operation. Other operations are not used. */
export type Mix = Readonly<Partial<Record<Operation, number>>>;

/** Mostly valid transactions, and a few of each kind of failure. */
export const DEFAULT_MIX: Mix = {
  create: 40,
  update: 15,
  transfer: 15,
  delete: 3,
  details: 5,
  read: 10,
  list: 2,
  history: 2,
  conflict: 3,
  fail: 2,
  disagree: 1,
  unendorsed: 1,
  forged: 1,
};

const FABCOIN_MIX: Mix = { mint: 20, spend: 75, conflict: 3, steal: 1, overspend: 1 };

/**
 * The mix for a chaincode. A chaincode that is not a sample gets the same calls as `assets`.
 * @param text as the user wrote it (default: the usual mix)
 * @throws NetworkError `bad_layout`
 */
export function mixFor(chaincode: { readonly sample?: Sample | undefined } | undefined, text?: string): Mix {
  const [operations, usual] =
    chaincode?.sample === 'fabcoin' ? [FABCOIN_OPERATIONS, FABCOIN_MIX] : [OPERATIONS, DEFAULT_MIX];
  return text === undefined ? usual : parseMix(text, operations);
}

/**
 * Reads a mix such as `create=80,read=20`.
 * @throws NetworkError `bad_layout`
 */
export function parseMix(text: string, operations: Readonly<Record<string, string>> = OPERATIONS): Mix {
  const mix: Partial<Record<Operation, number>> = {};
  for (const part of text.split(',')) {
    const [name = '', weight = '1'] = part.split('=').map((side) => side.trim());
    const number = Number(weight);
    if (!Object.hasOwn(operations, name)) {
      const known = Object.keys(operations).join(', ');
      throw new NetworkError('bad_layout', `${name === '' ? 'an empty name' : name} is not an operation. Use ${known}`);
    }
    if (!Number.isFinite(number) || number < 0) {
      throw new NetworkError('bad_layout', `${weight} is not a valid weight for ${name}`);
    }
    mix[name as Operation] = number;
  }
  if (Object.values(mix).every((weight) => weight === 0)) {
    throw new NetworkError('bad_layout', 'at least one operation must have a weight above 0');
  }
  return mix;
}

/** @param random between 0 and 1 */
export function pick(mix: Mix, random: number): Operation {
  const entries = Object.entries(mix) as [Operation, number][];
  let left = random * entries.reduce((sum, [, weight]) => sum + weight, 0);
  for (const [name, weight] of entries) {
    left -= weight;
    if (left < 0) {
      return name;
    }
  }
  return (entries.findLast(([, weight]) => weight > 0) as [Operation, number])[0];
}
