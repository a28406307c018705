import type { Options } from '#app/config/options.ts';
import { ledgerOptions } from '#app/store/ledgerOptions.ts';
import type { Ledgers } from '#server/contents/contentsAccess.ts';
import { LedgerIndexes, type OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { AnyReader } from '#trace/reader.ts';
import { progressBar } from '../terminal/progressBar.ts';

/** The ledger indexes of a command. A progress bar shows while a ledger is read. */
export class CommandLedgers implements Ledgers, AsyncDisposable {
  readonly #indexes: LedgerIndexes;
  /** The readers of the opened channels. */
  readonly #opened = new Map<string, AnyReader>();

  /** @throws ConfigError for a wrong mapping */
  constructor(options: Options) {
    this.#indexes = new LedgerIndexes(ledgerOptions(options));
  }

  async open(reader: AnyReader, channel: string): Promise<OpenLedger> {
    const bar = await progressBar(false, 'reading block {value} of {total}');
    const stop = () => bar.stop();
    let phase = '';
    const onProgress = (block: number, last: number) => bar.update(block, last, { phase });
    const ledger = await this.#indexes.open(reader, channel, { onProgress }).finally(stop);
    this.#opened.set(channel, reader);
    const assetsOf = ledger.assets.bind(ledger);
    // The first question about a chaincode's assets goes through the blocks again.
    return Object.assign(ledger, {
      assets(chaincode: string, ending?: DisposableStack, name?: string) {
        phase = chaincode;
        return assetsOf(chaincode, ending, name).finally(stop);
      },
    });
  }

  readonly transfersOf: Ledgers['transfersOf'] = (...given) => this.#indexes.transfersOf(...given);

  async [Symbol.asyncDispose](): Promise<void> {
    for (const [channel, reader] of this.#opened) {
      // A snapshot may have kept expired values on disk. A failure here does not spoil the answer, and the next process tries again.
      await this.#indexes.clean(reader, channel).catch(() => {});
    }
    this.#indexes.close();
  }
}
