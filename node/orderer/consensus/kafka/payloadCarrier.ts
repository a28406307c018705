import type { BlockView } from '#node/protos/blockView.ts';
import type { EnvelopeView } from '#node/protos/envelopeView.ts';
import type { ConsenterSupport } from '../consenter.ts';

/** Carries the envelopes of normal messages between a channel's orderers, so that only references to them go through Kafka. */
export interface PayloadCarrier {
  /**
   * Takes every message that the consenter accepts, and calls `produce` in the order of its calls: with a reference, or with null for the
   * whole envelope. If the reference turns out void, it calls `produce` again with null.
   * @throws OrdererError
   */
  post(
    envelope: EnvelopeView,
    kind: 'normal' | 'config',
    produce: (reference: Uint8Array | null) => Promise<void>,
  ): Promise<void>;
  /**
   * Called for each reference that is read, also when it is read again, after all blocks before it are written.
   * @returns an envelope that is valid under the configuration in force; null for a void reference. Equal on every orderer
   * @throws OrdererError `unavailable` if no consenter gave the payload. The consenter then pulls blocks, and tries again
   */
  resolve(reference: Uint8Array, offset: number, signal: AbortSignal): Promise<EnvelopeView | null>;
  /**
   * Called with the last block whenever the consenter starts to read, and after each block that it cuts or pulls.
   * @param nextOffset where a restart would resume. It starts at 0 again on an adopted topic
   */
  appended(block: BlockView, nextOffset: number, isDurable: boolean): void;
  /** Rejects the posts that wait. */
  close(): Promise<void>;
}

/** Called each time that a channel's consenter opens. */
export type OpenCarrier = (support: ConsenterSupport) => Promise<PayloadCarrier>;
