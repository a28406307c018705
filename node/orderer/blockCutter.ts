import type { BatchSize } from '#fabric/channel/ordererSection.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';

/** Result of adding a message: the batches that are now complete (none to two), and whether messages are still pending. */
export interface Cut<T> {
  readonly batches: readonly (readonly T[])[];
  readonly pending: boolean;
}

export interface BlockCutterOptions<T> {
  /** Batch size of the configuration in force. */
  readonly batchSize: () => BatchSize;
  /** Bytes of payload and signature. */
  readonly sizeOf: (message: T) => number;
  /** Called with the time that a batch took to fill, in seconds. */
  readonly onCut?: (seconds: number) => void;
}

/** The number of bytes that an envelope adds to the size of a batch. */
export function batchBytesOf({ payloadBytes, signature }: EnvelopeView): number {
  return payloadBytes.length + signature.length;
}

/**
 * Groups messages into batches, one for each block (Fabric, `orderer/common/blockcutter`). A message larger than the preferred size gets
 * its own batch. A message that would make the batch exceed that size starts the next one. A batch with the maximum message count is
 * complete. The caller handles the batch timeout.
 */
export class BlockCutter<T> {
  readonly #options: BlockCutterOptions<T>;
  #batch: T[] = [];
  #bytes = 0;
  #startedAt = 0;

  constructor(options: BlockCutterOptions<T>) {
    this.#options = options;
  }

  get pending(): number {
    return this.#batch.length;
  }

  /** Whether a message of this size would start a new batch instead of joining the pending messages. */
  overflows(size: number): boolean {
    return this.#batch.length > 0 && this.#bytes + size > this.#options.batchSize().preferredMaxBytes;
  }

  ordered(message: T): Cut<T> {
    const { preferredMaxBytes, maxMessageCount } = this.#options.batchSize();
    const batches: (readonly T[])[] = [];
    const size = this.#options.sizeOf(message);
    if (this.overflows(size)) {
      batches.push(this.cut());
    }
    if (size > preferredMaxBytes) {
      batches.push([message]);
      this.#options.onCut?.(0);
      return { batches, pending: false };
    }
    if (this.#batch.length === 0) {
      this.#startedAt = performance.now();
    }
    this.#batch.push(message);
    this.#bytes += size;
    if (this.#batch.length >= maxMessageCount) {
      batches.push(this.cut());
      return { batches, pending: false };
    }
    return { batches, pending: true };
  }

  /** Returns the pending batch, which is empty if no message is pending. */
  cut(): readonly T[] {
    const batch = this.#batch;
    if (batch.length > 0) {
      this.#options.onCut?.((performance.now() - this.#startedAt) / 1000);
    }
    this.#batch = [];
    this.#bytes = 0;
    return batch;
  }
}
