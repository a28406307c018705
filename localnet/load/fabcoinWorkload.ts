import { type Coin, coinKey } from '#localnet/fabcoin/chaincode/rules.ts';
import { mintRequest, signRequest, spendRequest, type UnsignedRequest } from '#localnet/fabcoin/wallet/requests.ts';
import { Wallet } from '#localnet/fabcoin/wallet/wallet.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { AssetPool } from './assetPool.ts';
import type { Call, LoadClient, Workload } from './loadClient.ts';
import type { Operation } from './mix.ts';

/** Number of coins to remember: enough for the coins that one second produces at the highest rates. */
const REMEMBERED = 20_000;
const OWNERS = 8;
const LABELS = ['USD', 'EUR'];

/** A coin that the load can spend. */
interface Holding {
  readonly key: string;
  readonly amount: number;
  readonly label: string;
  readonly wallet: Wallet;
}

/** The operations of Fabcoin. The keys of the owners exist only during the run. */
export class FabcoinWorkload implements Workload {
  readonly #client: LoadClient;
  readonly #banks: readonly Signer[];
  readonly #random: () => number;
  readonly #wallets = Array.from({ length: OWNERS }, () => Wallet.generate());
  readonly #coins = new AssetPool<Holding>(REMEMBERED);

  constructor(client: LoadClient, banks: readonly Signer[], random: () => number) {
    this.#client = client;
    this.#banks = banks;
    this.#random = random;
  }

  async perform(operation: Operation): Promise<void> {
    const coin = operation === 'mint' ? null : this.#coins.take(this.#random());
    // Without coins, there is nothing to spend.
    if (coin === null) {
      return this.#mint();
    }
    const others = this.#wallets.filter((wallet) => wallet !== coin.wallet);
    const next = { ...coin, wallet: this.#oneOf(others) };
    if (operation === 'spend') {
      this.#keep(next, await this.#client.transaction(operation, spend(coin, next)));
    } else if (operation === 'conflict') {
      const rival = { ...coin, wallet: this.#oneOf(others.filter((wallet) => wallet !== next.wallet)) };
      const [first = null, second = null] = await this.#client.conflict([spend(coin, next), spend(coin, rival)]);
      this.#keep(next, first);
      this.#keep(rival, second);
    } else {
      const call = operation === 'steal' ? spend(next, next) : spend(coin, { ...next, amount: coin.amount + 1 });
      await this.#client.transaction(operation, call);
      this.#coins.add(coin);
    }
  }

  async #mint(): Promise<void> {
    const amount = 1 + Math.floor(this.#random() * 1000);
    const minted = { amount, label: this.#oneOf(LABELS), wallet: this.#oneOf(this.#wallets) };
    this.#keep(minted, await this.#client.transaction('mint', callOf(mintRequest(this.#banks, [coinOf(minted)]))));
  }

  /** @param txId null if the transaction is not known to be valid. Its input coin is then not reused either */
  #keep(output: Omit<Holding, 'key'>, txId: string | null): void {
    if (txId !== null) {
      this.#client.whenSettled(() => this.#coins.add({ ...output, key: coinKey(txId, 0) }));
    }
  }

  #oneOf<T>(all: readonly T[]): T {
    return all[Math.floor(this.#random() * all.length)] as T;
  }
}

const coinOf = ({ amount, label, wallet }: Omit<Holding, 'key'>): Coin => ({ amount, owner: wallet.owner, label });
const callOf = (request: UnsignedRequest): Call => ({ args: (scope) => signRequest(request, scope) });
const spend = ({ wallet, key }: Holding, output: Holding): Call =>
  callOf(spendRequest(wallet, [key], [coinOf(output)]));
