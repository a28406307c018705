import { HOUR_MS } from '#base/timeUnits.ts';
import type { RuleResult } from '../promql/ruleSet.ts';
import { keyOf } from '../promql/seriesStore.ts';
import { type Alert, alertOf } from './alerts.ts';

/** An alert of a rule on metrics. Times are milliseconds since 1970. */
export interface TrackedAlert extends Alert, RuleResult {
  /** Since when its condition has been true. */
  readonly activeAt: number;
  /** Null while it is pending. */
  readonly firedAt: number | null;
  /** Null while its condition is true. */
  readonly endedAt: number | null;
}

/** An ended alert is remembered for this long, because other alerts may still follow from it. */
export const REMEMBERED_MS = HOUR_MS;

export const isFiring = ({ firedAt, endedAt }: TrackedAlert): boolean => firedAt !== null && endedAt === null;

/** Takes alerts from pending to firing to ended. */
export class AlertTracker {
  #alerts = new Map<string, TrackedAlert>();

  get alerts(): TrackedAlert[] {
    return [...this.#alerts.values()];
  }

  /** @param results with `since` if the start of the condition is known */
  update(results: readonly (RuleResult & { readonly since?: number | undefined })[], now: number): void {
    const next = new Map<string, TrackedAlert>();
    for (const { labels, annotations, forMs, since } of results) {
      const key = keyOf(labels);
      const known = this.#alerts.get(key)?.endedAt === null ? this.#alerts.get(key) : undefined;
      const activeAt = since ?? known?.activeAt ?? now;
      const firedAt = now - activeAt >= forMs ? (known?.firedAt ?? now) : null;
      next.set(key, { ...alertOf(labels, annotations, activeAt), forMs, activeAt, firedAt, endedAt: null });
    }
    for (const [key, alert] of this.#alerts) {
      const endedAt = alert.endedAt ?? now;
      if (!next.has(key) && alert.firedAt !== null && now - endedAt < REMEMBERED_MS) {
        next.set(key, { ...alert, endedAt });
      }
    }
    this.#alerts = next;
  }
}
