import type { BlockView } from '#node/protos/blockView.ts';
import type { EnvelopeView } from '#node/protos/envelopeView.ts';
import type { ConsenterSupport } from '../consenter.ts';

/** Carries the envelopes of normal messages between a channel's orderers, so that only references to them go through Kafka. */
export interface PayloadCarrier {
  /**
   * Makes an envelope durable. Calls run in parallel, and the consenter restores their order.
   * @returns its reference; null if the whole envelope goes through Kafka, as when the configuration in force does not order by ID
   * @throws OrdererError `unavailable`
   */
  store(envelope: EnvelopeView): Promise<Uint8Array> | null;
  /** Bytes of payload and signature, from the reference alone; null if it is not a reference. Equal on every orderer. */
  sizeOf(reference: Uint8Array): number | null;
  /**
   * The envelopes, in the order of their references.
   * @throws any error if one cannot be found within a bounded time. The consenter then pulls the blocks that others have, and tries again
   */
  resolve(references: readonly Uint8Array[], signal: AbortSignal): Promise<readonly EnvelopeView[]>;
  /** A block is in the ledger, cut here or pulled, and its configuration is in force. */
  appended(block: BlockView): void;
  close(): Promise<void>;
}

/** Called each time that a channel's consenter opens. */
export type OpenCarrier = (support: ConsenterSupport) => Promise<PayloadCarrier>;
