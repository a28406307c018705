import { type CallShares, callSharesOf } from './callShares.ts';
import type { Hour } from './hours.ts';

/** The activity of the whole network. It never makes behaviour unusual, but can explain why behaviour is normal. */
export interface Surroundings {
  /** The hours since 1970 in which most identities failed. That indicates an incident, not one identity's behaviour. */
  readonly outages: ReadonlySet<number>;
  /** Days since 1970 with a transaction whose creator FTL knows. */
  readonly observedDays: ReadonlySet<number>;
  readonly callShares: CallShares;
}

const OUTAGE = { identities: 3, failedShare: 0.2 };

/** @param histories the hours of each identity, in the order of time */
export function surroundingsOf(
  histories: readonly (readonly Hour[])[],
  furtherDays: Iterable<number> = [],
): Surroundings {
  const identities = new Map<number, { active: number; failing: number }>();
  const observedDays = new Set(furtherDays);
  for (const hours of histories) {
    hours.forEach(({ hour, decided, failed }) => {
      observedDays.add(Math.floor(hour / 24));
      if (decided > 0) {
        const counts = identities.get(hour) ?? { active: 0, failing: 0 };
        identities.set(hour, counts);
        counts.active++;
        counts.failing += failed / decided >= OUTAGE.failedShare ? 1 : 0;
      }
    });
  }
  const outages = new Set<number>();
  identities.forEach(({ active, failing }, hour) => {
    if (failing >= Math.max(OUTAGE.identities, active / 2)) {
      outages.add(hour);
    }
  });
  // Computed lazily, because only the rule for first calls needs the shares.
  let shares: CallShares | undefined;
  const callShares: CallShares = (call, day) => (shares ??= callSharesOf(histories))(call, day);
  return { outages, observedDays, callShares };
}
