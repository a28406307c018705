import { SimulationError } from './simulationError.ts';

/** What Fabric adds to the bytes of each entry, for its cost in memory. Endorsers must count alike to refuse the same transactions. */
export const OVERHEAD = { write: 512, read: 384, rangeQuery: 512, metadataEntry: 128 } as const;

export function metadataBytes(entries: Iterable<readonly [string, Uint8Array]>): number {
  let bytes = 0;
  for (const [name, value] of entries) {
    bytes += OVERHEAD.metadataEntry + Buffer.byteLength(name) + value.length;
  }
  return bytes;
}

/** Limits what one simulation holds in memory: `ledger.state.maxRWSetSize` (core/ledger/kvledger/txmgmt/rwsetutil/rwset_builder.go). */
export class SizeMeter {
  readonly #maxBytes: number;
  #bytes = 0;
  #exceeded: SimulationError | null = null;

  constructor(maxBytes = Infinity) {
    this.#maxBytes = maxBytes;
  }

  /**
   * Call it before an entry is kept.
   * @param bytes negative if the set shrinks
   * @throws SimulationError `too_large`, from then on at every call, so that a chaincode that ignores the error gets no partial result
   */
  add(bytes: number): void {
    this.#bytes += bytes;
    if (this.#exceeded === null && this.#bytes > this.#maxBytes) {
      const message = `transaction read-write set size ${this.#bytes} exceeds the maximum allowed size ${this.#maxBytes}`;
      this.#exceeded = new SimulationError('too_large', message);
    }
    this.check();
  }

  /** @throws SimulationError `too_large` */
  check(): void {
    if (this.#exceeded !== null) {
      throw this.#exceeded;
    }
  }
}
