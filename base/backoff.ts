export interface Backoff {
  readonly firstMs: number;
  readonly maxMs: number;
  /** Growth with each retry. The default is 2. */
  readonly factor?: number;
  /** Shortens each delay at random by up to this share, so that clients do not retry together. */
  readonly jitter?: number;
}

/** Exponential backoff in milliseconds. Retry 0 waits `firstMs`. */
export function backoffDelay(retry: number, backoff: Backoff, random = Math.random): number {
  const { firstMs, maxMs, factor = 2, jitter = 0 } = backoff;
  // Cap the power, because it overflows to Infinity in a long outage, and 0 * Infinity is NaN.
  const delay = Math.min(maxMs, firstMs * Math.min(factor ** retry, Number.MAX_VALUE));
  return jitter === 0 ? delay : delay * (1 - jitter * random());
}
