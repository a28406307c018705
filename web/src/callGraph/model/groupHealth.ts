import type { HealthNow } from '../../shared/api/monitoring.ts';
import { worstHealth } from '../../shared/model/health.ts';
import type { Participant } from './calls.ts';

/** Returns the health of the nodes, and for each folded organisation the health of its worst node. */
export function withOrganizations(
  health: ReadonlyMap<string, HealthNow>,
  participants: readonly Participant[],
): ReadonlyMap<string, HealthNow> {
  const folded = participants.flatMap(({ id, kind, together }): [string, HealthNow][] => {
    const own = kind === 'organization' ? together.flatMap((one) => health.get(one) ?? []) : [];
    const worst = worstHealth(own.map((one) => one.health));
    const found = own.find((one) => one.health === worst);
    return found === undefined ? [] : [[id, found]];
  });
  return folded.length === 0 ? health : new Map([...health, ...folded]);
}
