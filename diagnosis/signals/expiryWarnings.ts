import { DAY_MS, HOUR_MS } from '#base/timeUnits.ts';
import { useOfRole } from '#trace/topology/loadedCertificates.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';

/** A Go node warns of its own certificates this long before they expire, and at each later start. */
export const WARNED_MS = 7 * DAY_MS;
/** A node checks its certificates within this time of the line that FTL takes for its start, before or after it. */
export const START_MS = 10_000;
const OWN_WARNING =
  /^The (.+) certificate (?:expires within (\d+) days and (\d+) hours|(will expire within one week)|has expired)/;

/** A node's warnings about its own certificates. `at` is the latest time of the expiry, or null if it had passed. */
export const ownWarningsOf = ({ events }: NodeSummary) =>
  events.flatMap(({ message, to }) => {
    const [, role, days, hours, week] = OWN_WARNING.exec(message) ?? [];
    const loggedAt = Date.parse(to);
    // The node rounds the remaining time down to whole hours.
    const left = week === undefined ? Number(days) * DAY_MS + (Number(hours) + 1) * HOUR_MS : WARNED_MS;
    return role === undefined
      ? []
      : { use: useOfRole(role), loggedAt, at: Number.isNaN(left) ? null : loggedAt + left };
  });
