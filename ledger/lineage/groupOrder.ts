import { type Group, rankOf } from './connections.ts';
import type { KnownRecord } from './linkStore.ts';

/** If the recalled record is itself shared, as a project is, the records that name it are what the reader asks for, and are not shown as hubs. */
export function inShownOrder(groups: readonly Group[], start: KnownRecord): Group[] {
  const namesStart = ({ relation, members }: Group) =>
    relation === 'naming' && members.every(({ via }) => via.id === start.id);
  return groups
    .map((group) => (group.isHub && namesStart(group) ? { ...group, isHub: false } : group))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}
