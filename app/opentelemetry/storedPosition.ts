import type { ReadPosition } from './pendingTraces.ts';

/** Prefix of the checkpoints that contain the positions, one per destination. */
export const CHECKPOINT_PREFIX = 'otlp-export:';

/** A saved export position. Its revision is valid only in the store that contains it. */
export interface StoredPosition extends ReadPosition {
  /** The serialised `SentSpans`. */
  readonly sent: string;
}

/** Returns null if the checkpoint does not contain a valid position. */
export function parsePosition(text: string): StoredPosition | null {
  try {
    const position = JSON.parse(text) as Partial<StoredPosition> | null;
    const isWhole =
      Number.isSafeInteger(position?.revision) && Array.isArray(position?.pending) && typeof position.sent === 'string';
    return isWhole ? (position as StoredPosition) : null;
  } catch {
    return null;
  }
}
