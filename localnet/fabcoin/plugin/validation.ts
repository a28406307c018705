import { createPublicKey, type KeyObject } from 'node:crypto';
import type { ValidationContext, ValidationPlugin } from 'fabric-ftl/plugins';
import {
  BANKS_POLICY,
  coinKey,
  decodeCoin,
  decodeRequest,
  encodeCoin,
  Refusal,
  type Request,
  requireBalanced,
  signedMessage,
} from '../chaincode/rules.ts';

/**
 * Fabcoin's validation. One peer endorses a transaction, and it may lie. So every peer derives the writes from the signed request again.
 *
 * The plugin does not check double spends. Both transactions pass, and the read-write check invalidates the second.
 */
const fabcoin: ValidationPlugin = {
  async validate(context) {
    try {
      const request = requestOf(context);
      requireWrites(request, context);
      const { bundle, namespace, txId } = context;
      const message = signedMessage(request, { channel: bundle.channelId, chaincode: namespace, txId });
      await (request.kind === 'mint' ? checkMint : checkSpend)(request, message, context);
      return context.evaluatePolicy(context.parameter);
    } catch (error) {
      // Any other error stops the channel. That is right if the state cannot be read, but a transaction's content must never cause it.
      if (error instanceof Refusal) {
        return error.message;
      }
      throw error;
    }
  },
};

export default fabcoin;

function requestOf({ envelope, namespace }: ValidationContext): Request {
  if (envelope.headerChaincode !== namespace) {
    throw new Refusal(`another chaincode wrote to ${namespace}`);
  }
  let args: readonly Uint8Array[];
  try {
    // The peer has compared the proposal's hash, but it has not decoded the proposal.
    ({ args } = envelope.transaction.action.invocation);
  } catch {
    throw new Refusal('the proposal cannot be decoded');
  }
  const [kind = '', request = ''] = args.slice(0, 2).map((arg) => Buffer.from(arg).toString());
  return decodeRequest(kind, request);
}

/** The transaction must delete the inputs, create the outputs under its own ID, and write nothing else. */
function requireWrites({ kind, inputs, outputs }: Request, { view, txId }: ValidationContext): void {
  const expected = new Map<string, Buffer | null>(kind === 'spend' ? inputs.map((key) => [key, null]) : []);
  for (const [index, coin] of outputs.entries()) {
    if (expected.has(coinKey(txId, index))) {
      throw new Refusal('the transaction spends its own output');
    }
    expected.set(coinKey(txId, index), encodeCoin(coin));
  }
  for (const { key, isDelete, value } of view?.writes ?? []) {
    const wanted = expected.get(key);
    if (wanted === undefined || (wanted === null ? !isDelete : isDelete || !wanted.equals(value))) {
      throw new Refusal(`the write of key ${JSON.stringify(key.slice(0, 80))} does not follow from the request`);
    }
    // Remove the key from the expected writes, so that a second write to it is refused.
    expected.delete(key);
  }
  const [missing] = expected.keys();
  if (missing !== undefined) {
    throw new Refusal(`the write set lacks coin ${missing}`);
  }
  if (view !== null && (view.metadataWrites.length > 0 || view.collections.length > 0)) {
    throw new Refusal('coins have neither metadata nor private data');
  }
}

async function checkMint(request: Request, message: Buffer, { bundle }: ValidationContext): Promise<void> {
  const path = `/Channel/Application/${BANKS_POLICY}`;
  const banks = bundle.policies.policy(path);
  if (banks === null) {
    throw new Refusal(`the channel has no central banks, because it lacks the policy ${path}`);
  }
  const { satisfied, reason } = await banks.evaluate(
    request.inputs.map((bank, index) => ({
      identity: Buffer.from(bank, 'base64'),
      data: message,
      signature: signatureOf(request, index),
    })),
  );
  if (!satisfied) {
    throw new Refusal(`the central banks have not signed the mint: ${reason}`);
  }
}

async function checkSpend(request: Request, message: Buffer, context: ValidationContext): Promise<void> {
  const { inputs, outputs } = request;
  const { view, state, namespace, verifySignature } = context;
  const read = new Set(view?.reads.filter(({ version }) => version !== null).map(({ key }) => key));
  const unread = inputs.find((key) => !read.has(key));
  if (unread !== undefined) {
    throw new Refusal(`the read set lacks a version of coin ${unread}`);
  }
  const stored = await Promise.all(inputs.map((key) => state.get(namespace, key)));
  const coins = stored.filter((one) => one !== null).map(({ value }) => decodeCoin(value));
  if (coins.length < inputs.length) {
    // The transaction read a version of a coin that the state lacks, so the read-write check is certain to fail. That also holds for a coin
    // that this block creates. MVCC_READ_CONFLICT then leads to the transaction that spent the coin first.
    return;
  }
  requireBalanced(coins, outputs);
  const verified = await Promise.all(
    coins.map(async ({ owner }, index) => {
      const key = publicKeyOf(owner);
      return key !== null && verifySignature(key, message, signatureOf(request, index));
    }),
  );
  if (verified.includes(false)) {
    throw new Refusal(`the owner of coin ${inputs[verified.indexOf(false)]} has not signed this transaction`);
  }
}

const signatureOf = ({ signatures }: Request, index: number): Buffer => Buffer.from(signatures[index] ?? '', 'base64');

/** The bytes that precede a compressed P-256 point in a SubjectPublicKeyInfo. */
const SPKI_PREFIX = '3039301306072a8648ce3d020106082a8648ce3d030107032200';
const MAX_KEYS = 4096;
/** Importing a key costs more than verifying with it. The cache changes no result. */
const keys = new Map<string, KeyObject>();

/** Null if the point is not on the curve. Nobody can spend such a coin. */
function publicKeyOf(owner: string): KeyObject | null {
  let key = keys.get(owner);
  if (key === undefined) {
    try {
      key = createPublicKey({ key: Buffer.from(SPKI_PREFIX + owner, 'hex'), format: 'der', type: 'spki' });
    } catch {
      return null;
    }
    if (keys.size >= MAX_KEYS) {
      keys.clear();
    }
    keys.set(owner, key);
  }
  return key;
}
