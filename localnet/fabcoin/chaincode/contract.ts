import { type Context, Contract } from 'fabric-contract-api';
import {
  type Coin,
  coinKey,
  type CoinPage,
  decodeCoin,
  decodeRequest,
  encodeCoin,
  Refusal,
  requireBalanced,
  type UnspentCoin,
} from './rules.ts';

/** Keys that one call of `coins` reads. */
const PAGE = 1000;

/**
 * Turns a request into reads and writes. It rejects requests early that the validation plugin would refuse, but leaves the signatures to
 * the plugin, which trusts no endorser.
 */
export class Fabcoin extends Contract {
  constructor() {
    super('Fabcoin');
  }

  async mint({ stub }: Context, request: string): Promise<void> {
    await create(stub, decodeRequest('mint', request).outputs);
  }

  async spend({ stub }: Context, request: string): Promise<void> {
    const { inputs, outputs } = decodeRequest('spend', request);
    const coins: Coin[] = [];
    for (const key of inputs) {
      const value = await stub.getState(key);
      if (value.length === 0) {
        throw new Refusal(`coin ${key} does not exist or is already spent`);
      }
      coins.push(decodeCoin(value));
    }
    requireBalanced(coins, outputs);
    for (const key of inputs) {
      await stub.deleteState(key);
    }
    await create(stub, outputs);
  }

  /**
   * A query for a `CoinPage`. A page may be empty although more follow.
   * @param owner empty for the coins of all owners
   */
  async coins({ stub }: Context, owner: string, bookmark: string): Promise<string> {
    const { iterator, metadata } = await stub.getStateByRangeWithPagination('', '', PAGE, bookmark);
    const coins: UnspentCoin[] = [];
    for (let step = await iterator.next(); !step.done; step = await iterator.next()) {
      const coin = decodeCoin(step.value.value);
      if (owner === '' || coin.owner === owner) {
        coins.push({ key: step.value.key, ...coin });
      }
    }
    await iterator.close();
    // The shim returns no metadata for an empty range, because that metadata is encoded as zero bytes.
    return JSON.stringify({ coins, bookmark: metadata?.bookmark ?? '' } satisfies CoinPage);
  }
}

async function create(stub: Context['stub'], outputs: readonly Coin[]): Promise<void> {
  for (const [index, coin] of outputs.entries()) {
    await stub.putState(coinKey(stub.getTxID(), index), encodeCoin(coin));
  }
}

export const contracts = [Fabcoin];
