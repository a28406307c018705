import { uniqueIds } from '../basics/distinct.ts';
import { type Group, groupOf, including, spanning } from '../observations/group.ts';
import { factOf, type Observation } from '../observations/observation.ts';
import { QUIET_MS } from '../observations/ofErrors/novelty.ts';
import { APART_MS, NOTICE_MS, RECREATION_MS, REPORT_HOLDS_MS, STARTUP_MS } from '../signals/durations.ts';
import { endOf, isWithin, overlaps } from '../signals/time.ts';

/** New warnings and rising counters show that something has changed, but no fault. So they explain no other observation. */
export const isNovelty = ({ type }: Observation): boolean => type === 'warnings' || type === 'counter';

const concerns = (group: Observation, { nodes }: Observation): boolean =>
  [group.nodes, group.affectedNodes ?? [], group.harm?.place.nodes ?? [], group.element?.nodes ?? []].some((ids) =>
    ids.some((id) => nodes.includes(id)),
  );

/** A node's repeated line may have gone on for a minute after its last record. */
const possibleEndOf = (one: Observation): number =>
  endOf(one) + (factOf(one, 'warnings')?.lines.at(-1)!.report.count === undefined ? APART_MS : REPORT_HOLDS_MS);

/** Whether calls began to fail at the novelty's node while it lasted. A restart may only be the attempt to end it. */
const isHarmAt = (fault: Group, one: Observation): boolean =>
  (fault.harm !== undefined || fault.type === 'errors' || fault.type === 'untraced') &&
  fault.type !== 'outage' &&
  isWithin(fault.from, { from: one.from, to: possibleEndOf(one) }) &&
  // A gateway that only reports the fault of other nodes is not its place.
  (fault.nodes.length === 0 ? concerns(fault, one) : fault.nodes.some((id) => one.nodes.includes(id)));

/** Nodes log all sorts of things while a fault lasts and while they recover. Its clues show these lines. A lasting fault must not hide all that begins later. */
const isEffectOf = (fault: Group, one: Observation): boolean =>
  isWithin(one.from, fault, APART_MS, NOTICE_MS) &&
  (one.from - fault.from <= (concerns(fault, one) ? RECREATION_MS : STARTUP_MS) || one.from >= endOf(fault));

/** A warning says more than a counter, so it leads. */
const rankOf = ({ type }: Observation) => Number(type === 'counter');

/**
 * Adds the novelties to the groups. One that ends with a fault is left out if it began with it, and joins it if it came first. The others
 * are notices, one for all that are at the same node or have the same words.
 */
export function withNovelties(faults: readonly Group[], novelties: readonly Observation[]): Group[] {
  const groups = [...faults];
  const notices: Group[] = [];
  for (const one of novelties.toSorted((a, b) => rankOf(a) - rankOf(b) || a.from - b.from)) {
    const lastAt = lastOccurrenceOf(one);
    // A restart may bring the setting that a node then warns about, so a brief fault accounts only for a brief aftermath.
    const lasting = groups.filter((fault) => lastAt <= endOf(fault) + (fault.ifHarmless ? NOTICE_MS : QUIET_MS));
    if (lasting.some((fault) => isEffectOf(fault, one))) {
      continue;
    }
    const harmful = lasting.find((fault) => isHarmAt(fault, one));
    const alike = notices.findIndex(
      (other) => overlaps(other, one) && (concerns(other, one) || other.error?.key === one.error?.key),
    );
    if (harmful !== undefined) {
      groups[groups.indexOf(harmful)] = including(harmful, one, 'preceded');
    } else if (alike === -1) {
      notices.push(groupOf(one));
    } else {
      const nodes = uniqueIds([...notices[alike]!.nodes, ...one.nodes]);
      notices[alike] = { ...spanning(notices[alike]!, one, 'same'), nodes };
    }
  }
  return [...groups, ...notices];
}

const lastOccurrenceOf = (one: Observation): number =>
  (factOf(one, 'warnings')?.lines ?? factOf(one, 'counter')!.increases).at(-1)!.at;
