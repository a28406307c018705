import type { Signer } from '#node/crypto/sign.ts';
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
  /** One for each input. */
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
 * Pays with the largest coins, so that the request has few inputs. The change returns to the payer as a second output.
 * @param coins all coins of the payer
 * @throws WalletError `insufficient`
 */
export function paymentRequest(
  payer: RequestSigner & { readonly owner: string },
  coins: readonly UnspentCoin[],
  payment: Coin,
): UnsignedRequest {
  const { amount, label } = payment;
  const usable = coins.filter((coin) => coin.label === label).toSorted((a, b) => b.amount - a.amount);
  if (sumOf(usable) < amount) {
    throw new WalletError('insufficient', `cannot pay ${amount} ${label}: the wallet has ${sumOf(usable)} ${label}`);
  }
  const inputs: string[] = [];
  let due = amount;
  for (const coin of usable.slice(0, MAX_COINS)) {
    if (due > 0) {
      inputs.push(coin.key);
      due -= coin.amount;
    }
  }
  if (due > 0) {
    const most = `at most ${amount - due} ${label} at a time`;
    throw new WalletError('insufficient', `a transaction can spend only ${MAX_COINS} coins. Pay ${most}`);
  }
  return spendRequest(payer, inputs, due === 0 ? [payment] : [payment, { amount: -due, owner: payer.owner, label }]);
}
