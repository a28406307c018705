import type { Signer } from '#fabric/crypto/sign.ts';
import {
  type Coin,
  encodeRequest,
  MAX_COINS,
  type Scope,
  signedMessage,
  sumOf,
  type Transfer,
  type UnspentCoin,
} from '../chaincode/rules.ts';
import { WalletError } from './walletError.ts';

/** A bank or an owner. */
export type RequestSigner = Pick<Signer, 'signSync'>;

/** A request before its transaction has an ID. */
export interface UnsignedRequest extends Transfer {
  /** One signer for each input. */
  readonly signers: readonly RequestSigner[];
}

export function mintRequest(banks: readonly Signer[], outputs: readonly Coin[]): UnsignedRequest {
  const inputs = banks.map(({ identity }) => Buffer.from(identity).toString('base64'));
  return { kind: 'mint', inputs, outputs, signers: banks };
}

/** @param inputs keys of coins of one owner */
export function spendRequest(
  owner: RequestSigner,
  inputs: readonly string[],
  outputs: readonly Coin[],
): UnsignedRequest {
  return { kind: 'spend', inputs, outputs, signers: inputs.map(() => owner) };
}

/** The arguments of the chaincode for the transaction that `scope` names. */
export function signRequest({ signers, ...transfer }: UnsignedRequest, scope: Scope): readonly string[] {
  const message = signedMessage(transfer, scope);
  const signatures = signers.map((signer) => Buffer.from(signer.signSync(message)).toString('base64'));
  return encodeRequest({ ...transfer, signatures });
}

/**
 * Selects the largest coins, so that a payment has few inputs.
 * @param coins all coins of the payer
 * @throws WalletError `insufficient`
 */
export function coinsToSpend(coins: readonly UnspentCoin[], { amount, label }: Omit<Coin, 'owner'>): UnspentCoin[] {
  const usable = coins.filter((coin) => coin.label === label).toSorted((a, b) => b.amount - a.amount);
  if (sumOf(usable) < amount) {
    throw new WalletError('insufficient', `cannot pay ${amount} ${label}: the wallet has ${sumOf(usable)} ${label}`);
  }
  const inputs: UnspentCoin[] = [];
  for (const coin of usable.slice(0, MAX_COINS)) {
    inputs.push(coin);
    if (sumOf(inputs) >= amount) {
      return inputs;
    }
  }
  const most = `at most ${sumOf(inputs)} ${label} at a time`;
  throw new WalletError('insufficient', `a transaction can spend only ${MAX_COINS} coins. Pay ${most}`);
}

/** The change returns to the payer as a second output. @param inputs as `coinsToSpend` selects them */
export function paymentRequest(
  payer: RequestSigner & { readonly owner: string },
  inputs: readonly UnspentCoin[],
  payment: Coin,
): UnsignedRequest {
  const change = { amount: Number(sumOf(inputs) - BigInt(payment.amount)), owner: payer.owner, label: payment.label };
  const keys = inputs.map(({ key }) => key);
  return spendRequest(payer, keys, change.amount === 0 ? [payment] : [payment, change]);
}
