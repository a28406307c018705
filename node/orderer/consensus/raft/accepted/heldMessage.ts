import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { decodedOrNull } from '#fabric/protos/protoError.ts';
import type { AcceptedMessage, HandedMessage } from './acceptedTypes.ts';
import type { Content } from './contentIndex.ts';
import type { HandOver } from './handOverTracker.ts';

/** An accepted message in memory. A check under a later configuration renews `envelope` and `configSequence`. */
export interface HeldMessage extends AcceptedMessage {
  sequence: number;
  envelope: EnvelopeView;
  configSequence: number;
  readonly content: Content;
  readonly bytes: number;
  /** `performance.now()` at its last late hand-over, or else its acceptance. */
  waitingSince: number;
}

export function handedMessage({ message, attempt, reason }: HandOver<HeldMessage>): HandedMessage {
  const { sequence, envelope, kind, configSequence, acceptedAt } = message;
  let late: HandedMessage['late'] = null;
  if (reason !== null) {
    const now = performance.now();
    late = { reason, waitedUs: Math.round((now - message.waitingSince) * 1000) };
    message.waitingSince = now;
  }
  return { sequence, envelope, kind, configSequence, acceptedAt, attempt, late };
}

/** A leader may recreate and sign a configuration, but the client's update in it stays the same. */
export function contentOf(envelope: EnvelopeView, isConfig: boolean): Content {
  const content = decodedOrNull(() => {
    const { payloadBytes, signature } = (isConfig ? envelope.configUpdate : null) ?? envelope;
    return { payloadBytes, signature };
  });
  return content ?? { payloadBytes: envelope.bytes, signature: new Uint8Array(0) };
}
