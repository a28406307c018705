import { sum } from './statistics.ts';

/** A time in which a channel did not work. `never_led`: it has never had a leader. `alone` and `all_away`: no orderer was left. */
export type Standstill<Channel = string> = { readonly channel: Channel } & (
  | { readonly state: 'never_led' | 'leaderless' | 'alone' | 'all_away' }
  | { readonly state: 'was_leaderless' | 'ordered_nothing' | 'saw_no_block'; readonly ms: number }
);

/** An incident, or a group of observations. */
interface Halted {
  readonly standstills?: readonly Standstill<unknown>[];
}

/** How long channels did not work, in whole milliseconds. Null if no standstill was measured. */
export function standstillMs({ standstills = [] }: Halted): number | null {
  const measured = standstills.flatMap((one) => ('ms' in one ? one.ms : []));
  return measured.length === 0 ? null : Math.ceil(sum(measured));
}

/** Whether a channel does not work while the incident is open. Its severity cannot tell, because it stays critical after the recovery. */
export const standsStill = ({ standstills = [] }: Halted): boolean =>
  standstills.some(({ state }) => state === 'leaderless' || state === 'never_led' || state === 'alone');
