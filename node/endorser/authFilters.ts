import { catching } from '#base/tryOr.ts';
import { printGoDuration } from '#base/goDuration.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { Timestamp } from '#fabric/protos/timestamp.ts';
import { EndorserError } from './endorserError.ts';
import type { ReceivedProposal } from './unpackProposal.ts';

/** Which of Fabric's `peer.handlers.authFilters` are enabled. */
export interface AuthFilterOptions {
  /** ExpirationCheck; enabled by default. */
  readonly expirationCheck?: boolean;
  /**
   * TimeWindowCheck: maximum difference between the client's clock and this one, `peer.authentication.timewindow`; null disables it.
   * Default 15 minutes.
   */
  readonly timeWindowMs?: number | null;
}

export const DEFAULT_TIME_WINDOW_MS = 15 * 60_000;

/** Runs Fabric's auth filters, the first checks of a proposal (Fabric, core/handlers/auth/filter). @throws EndorserError */
export function checkAuthFilters(proposal: ReceivedProposal, options: AuthFilterOptions, now: Date): void {
  if (options.expirationCheck ?? true) {
    checkExpiration(proposal.creator, now);
  }
  const window = options.timeWindowMs === undefined ? DEFAULT_TIME_WINDOW_MS : options.timeWindowMs;
  if (window !== null) {
    checkTimeWindow(proposal.timestamp, window, now);
  }
}

/** An identity without a readable certificate does not expire here; the MSP will reject it. @throws EndorserError `expired` */
function checkExpiration(creator: Uint8Array, now: Date): void {
  const expiresAt = catching(ProtoError, () => IdentityView.fromBytes(creator), null)?.certificate?.x509.validToDate;
  if (expiresAt !== undefined && now > expiresAt) {
    throw new EndorserError('expired', 'proposal client identity expired');
  }
}

/** @throws EndorserError `wrong_time` */
function checkTimeWindow(timestamp: Timestamp | null, windowMs: number, now: Date): void {
  const { seconds, nanos } = timestamp ?? { seconds: 0, nanos: 0 };
  const proposed = seconds * 1000 + nanos / 1e6;
  if (!(Math.abs(proposed - now.getTime()) <= windowMs)) {
    throw new EndorserError(
      'wrong_time',
      `request unauthorized due to incorrect timestamp ${rfc3339(proposed)}, peer time ${rfc3339(now.getTime())}, peer.authentication.timewindow ${printGoDuration(BigInt(Math.round(windowMs * 1e6)))}`,
    );
  }
}

/** With a precision of seconds, as Go's `time.RFC3339`. */
function rfc3339(ms: number): string {
  const date = new Date(ms);
  return Number.isNaN(date.getTime()) ? 'out of range' : `${date.toISOString().slice(0, 19)}Z`;
}
