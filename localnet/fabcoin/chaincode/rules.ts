/**
 * The rules of Fabcoin (Androulaki et al., "Hyperledger Fabric", EuroSys 2018, section 5.1) that chaincode, validation plugin and wallet
 * share. The file imports nothing, because it is copied to peers.
 */

/** The value of a key `txid.j`. A coin is created once and deleted once. */
export interface Coin {
  /** A positive whole number below 2^53. */
  readonly amount: number;
  /** A public key on P-256: the compressed point in hex. */
  readonly owner: string;
  /** The currency, such as USD. */
  readonly label: string;
}

/** A coin with its key. */
export interface UnspentCoin extends Coin {
  readonly key: string;
}

/** An answer of the chaincode's function `coins`. */
export interface CoinPage {
  readonly coins: readonly UnspentCoin[];
  /** Empty on the last page. */
  readonly bookmark: string;
}

/** The part of a request that its signatures cover. */
export interface Transfer {
  /** The chaincode's function. */
  readonly kind: 'mint' | 'spend';
  /** For a mint, the identities of central banks, each a `msp.SerializedIdentity` in base64. For a spend, the keys of coins. */
  readonly inputs: readonly string[];
  readonly outputs: readonly Coin[];
}

export interface Request extends Transfer {
  /** One signature for each input, in base64. */
  readonly signatures: readonly string[];
}

/** The only transaction in which the signatures of a request are valid. */
export interface Scope {
  readonly channel: string;
  readonly chaincode: string;
  readonly txId: string;
}

/** A violation of the rules. Any other error means that the rules could not be checked. */
export class Refusal extends Error {
  override readonly name = 'Refusal';
}

/** The channel policy that the signatures of a mint must satisfy. */
export const BANKS_POLICY = 'FabcoinBanks';
/** Maximum number of inputs, and of outputs. It limits the signatures that one transaction makes every peer verify. */
export const MAX_COINS = 50;

export const LABEL = /^[A-Za-z0-9]{1,16}$/;
const OWNER = /^0[23][0-9a-f]{64}$/;
const COIN_KEY = /^[0-9a-f]{64}\.\d{1,2}$/;
const BASE64 = /^[A-Za-z0-9+/]{1,16384}={0,2}$/;

export const coinKey = (txId: string, output: number): string => `${txId}.${output}`;

export const encodeCoin = ({ amount, owner, label }: Coin): Buffer =>
  Buffer.from(JSON.stringify({ amount, owner, label }));

/** @throws Refusal */
export const decodeCoin = (value: Uint8Array): Coin => coinOf(objectIn(Buffer.from(value).toString(), 'a coin'));

/** The arguments of the chaincode. */
export const encodeRequest = ({ kind, inputs, outputs, signatures }: Request): [kind: string, request: string] => [
  kind,
  JSON.stringify({
    inputs,
    outputs: outputs.map(({ amount, owner, label }) => ({ amount, owner, label })),
    signatures,
  }),
];

/**
 * Reads the arguments of the chaincode, and runs all checks that need neither the state nor a signature.
 * @throws Refusal
 */
export function decodeRequest(kind: string, text: string): Request {
  if (kind !== 'mint' && kind !== 'spend') {
    throw new Refusal('only the functions mint and spend can be submitted');
  }
  const fields = objectIn(text, 'the request');
  const inputs =
    kind === 'mint'
      ? textsOf(fields['inputs'], 'inputs', BASE64, 'the identities of banks in base64')
      : textsOf(fields['inputs'], 'inputs', COIN_KEY, 'the keys of coins');
  const outputs = listOf(fields['outputs'], 'outputs').map(coinOf);
  const signatures = textsOf(fields['signatures'], 'signatures', BASE64, 'in base64');
  if (new Set(inputs).size < inputs.length) {
    throw new Refusal('an input is listed twice');
  }
  if (signatures.length !== inputs.length) {
    throw new Refusal('each input needs exactly one signature');
  }
  requireOneLabel(outputs);
  return { kind, inputs, outputs, signatures };
}

/**
 * Returns the message that banks and owners sign. The transaction ID is the hash of nonce and creator. With the nonce alone, another client
 * could repeat a mint under its own transaction ID.
 */
export function signedMessage({ kind, inputs, outputs }: Transfer, { channel, chaincode, txId }: Scope): Buffer {
  const coins = outputs.map(({ amount, owner, label }) => [amount, owner, label]);
  return Buffer.from(JSON.stringify(['fabcoin', channel, chaincode, txId, kind, inputs, coins]));
}

/** @throws Refusal unless a spend's outputs add up to exactly its inputs */
export function requireBalanced(inputs: readonly Coin[], outputs: readonly Coin[]): void {
  requireOneLabel([...inputs, ...outputs]);
  const [consumed, created] = [sumOf(inputs), sumOf(outputs)];
  if (consumed !== created) {
    throw new Refusal(`the inputs add up to ${consumed}, but the outputs to ${created}`);
  }
}

/** Adds up the amounts exactly, even beyond 2^53. */
export const sumOf = (coins: readonly Coin[]): bigint => coins.reduce((sum, { amount }) => sum + BigInt(amount), 0n);

function requireOneLabel(coins: readonly Coin[]): void {
  const labels = new Set(coins.map(({ label }) => label));
  if (labels.size > 1) {
    throw new Refusal(`the coins have different labels: ${[...labels].join(', ')}`);
  }
}

function coinOf(value: unknown): Coin {
  const { amount, owner, label } = (value ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof amount !== 'number' || !Number.isSafeInteger(amount) || amount <= 0) {
    throw new Refusal(`an amount must be a whole number from 1 to ${Number.MAX_SAFE_INTEGER}`);
  }
  if (typeof owner !== 'string' || !OWNER.test(owner)) {
    throw new Refusal('an owner must be a compressed P-256 public key in lower-case hex');
  }
  if (typeof label !== 'string' || !LABEL.test(label)) {
    throw new Refusal('a label must have 1 to 16 letters or digits');
  }
  return { amount, owner, label };
}

function objectIn(text: string, what: string): Readonly<Record<string, unknown>> {
  try {
    return (JSON.parse(text) ?? {}) as Record<string, unknown>;
  } catch {
    throw new Refusal(`${what} is not valid JSON`);
  }
}

function listOf(value: unknown, name: string): readonly unknown[] {
  if (!Array.isArray(value) || value.length === 0 || value.length > MAX_COINS) {
    throw new Refusal(`a request must have 1 to ${MAX_COINS} ${name}`);
  }
  return value;
}

function textsOf(value: unknown, name: string, form: RegExp, expected: string): readonly string[] {
  return listOf(value, name).map((one) => {
    if (typeof one !== 'string' || !form.test(one)) {
      throw new Refusal(`the ${name} must be ${expected}`);
    }
    return one;
  });
}
