import type { StoredRecord } from '#trace/record/record.ts';
import { clientCallRecord } from './clientCallRecord.ts';

/** A reported call adds its channel to the store, and the verdict and reports examine each channel. So a sender must not invent any number. */
export const MAX_CALLED_CHANNELS = 1000;

/** The channels that reported calls have named since the receiver started. */
export class CalledChannels {
  readonly #channels = new Set<string>();

  /** Returns false if the span reports a call on one channel too many. */
  admit(span: StoredRecord): boolean {
    const { channel } = span.record.ftl;
    if (channel === undefined || this.#channels.has(channel) || clientCallRecord(span) === null) {
      return true;
    }
    if (this.#channels.size >= MAX_CALLED_CHANNELS) {
      return false;
    }
    this.#channels.add(channel);
    return true;
  }
}
