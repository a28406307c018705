import { DAY_MS } from '../../../../base/timeUnits.ts';
import type { Certificate } from '../api/types.ts';

/** Days before the expiry at which the page starts to warn, and at which the warning becomes urgent. */
export const WARNED_DAYS = 90;
export const URGENT_DAYS = 30;

/**
 * `renewed`: a newer certificate for the same subject is known, so the expiry of this one does not matter. The same applies to `revoked`.
 */
export type ExpiryState = 'expired' | 'urgent' | 'soon' | 'later' | 'renewed' | 'revoked';

export interface Expiry {
  readonly state: ExpiryState;
  /** Whole days until the expiry, or since it for an expired certificate. */
  readonly days: number;
}

export function expiryOf(
  { notAfter, newer, revoked }: Pick<Certificate, 'notAfter' | 'newer' | 'revoked'>,
  now: number,
): Expiry {
  const left = Date.parse(notAfter) - now;
  const days = Math.floor(Math.abs(left) / DAY_MS);
  if (revoked !== undefined) {
    return { state: 'revoked', days };
  }
  if (newer !== null) {
    return { state: 'renewed', days };
  }
  if (left <= 0) {
    return { state: 'expired', days };
  }
  return { state: left <= URGENT_DAYS * DAY_MS ? 'urgent' : left <= WARNED_DAYS * DAY_MS ? 'soon' : 'later', days };
}
