import { backoffDelay } from '#base/backoff.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { sleep } from '#base/clock.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { Payloads } from '../payloads/payloads.ts';
import { type BlockEntry, isId } from './blockEntry.ts';
import type { ChainContext } from './chainContext.ts';

export interface EntryAssemblerModules {
  readonly payloads: Pick<Payloads, 'resolve'>;
  /** Appends the blocks up to this one from other orderers, and retries until the signal aborts. */
  readonly pull: (last: number, signal: AbortSignal) => Promise<void>;
}

const PULL_TIME = { firstMs: 1000, maxMs: 16_000 };

/** Builds the block of a committed entry of IDs. It waits for as long as a payload is missing, because skipping one would fork the chain. */
export class EntryAssembler {
  readonly #context: ChainContext;
  readonly #modules: EntryAssemblerModules;
  #missing: string | null = null;

  constructor(context: ChainContext, modules: EntryAssemblerModules) {
    this.#context = context;
    this.#modules = modules;
  }

  /** Describes the payloads that the next block lacks, once no consenter has supplied them. */
  get missing(): string | null {
    return this.#missing;
  }

  /**
   * @returns the entry's block on top of the ledger's last one; null if the ledger has a block of this number
   * @throws the reason of the context's signal
   */
  async assemble({ number, parts }: BlockEntry): Promise<BlockView | null> {
    const { support, signal, log, events } = this.#context;
    try {
      for (let retry = 0; number >= support.height; retry++) {
        try {
          const resolved = (await this.#modules.payloads.resolve(parts.filter(isId), signal)).values();
          const envelopes = parts.map((part) =>
            isId(part) ? (resolved.next().value as EnvelopeView) : EnvelopeView.fromBytes(part),
          );
          return BlockView.create({ number, previousHash: support.lastBlock.hash }, envelopes);
        } catch (error) {
          if (!(error instanceof OrdererError)) {
            throw error;
          }
          if (this.#missing === null) {
            this.#missing = `block ${number} waits: ${error.message}`;
            log.warn(this.#missing);
            events.stopped(this.#missing);
          }
        }
        await this.#pullFor(number, backoffDelay(retry, PULL_TIME));
      }
      return null;
    } finally {
      if (this.#missing !== null && !signal.aborted) {
        events.resumed();
      }
      this.#missing = null;
    }
  }

  /** Pulls the block for a limited time. If this orderer was removed, consenters ignore its payload requests but still deliver blocks. */
  async #pullFor(number: number, ms: number): Promise<void> {
    const { clock, signal } = this.#context;
    const done = new AbortController();
    const limit = AbortSignal.any([signal, done.signal]);
    const pulling = this.#modules.pull(number, limit).then(
      () => done.abort(),
      () => {},
    );
    await sleep(ms, limit, clock);
    done.abort();
    await pulling;
    signal.throwIfAborted();
  }
}
