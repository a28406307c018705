import { hash } from 'node:crypto';
import { endOf, isWithin, overlaps } from '../../signals/time.ts';
import type { Clue, Incident } from '../../basics/incident.ts';
import { withKeptStart } from './keptStart.ts';
import { likeness, shortIdOf } from './likeness.ts';
import { type BasisChange, MARGIN_MS, type PeriodBasis, SLACK_MS } from './periodBasis.ts';
import { countEffects, endedAtOf, periodOf, type StoredIncident } from './storedIncident.ts';

export interface Reconciliation {
  /** By ID. */
  readonly stored: ReadonlyMap<string, StoredIncident>;
  readonly derived: readonly StoredIncident[];
  /** The ended incidents that no late evidence reopens. */
  readonly settled: ReadonlyMap<StoredIncident, BasisChange>;
  readonly basisOf: (incident: Incident) => PeriodBasis;
  /** Returns the end time for an open incident that is no longer derived. */
  readonly endOfWithdrawn: (incident: Incident) => string;
  /** Whether the evidence of a clue was deleted, so that a new derivation cannot find the clue again. */
  readonly isIrreplaceable?: (clue: Clue) => boolean;
  /** Milliseconds. The derivation lacks earlier records, which an earlier derivation may have had. */
  readonly lostBefore?: number;
}

/** Returns the stored incidents after a new derivation. No ID is removed, and an untouched incident stays the same object. */
export function reconcile(input: Reconciliation): Map<string, StoredIncident> {
  const { stored, derived, settled, basisOf, lostBefore = -Infinity } = input;
  const pairs = pairsOf(input);
  const kept = new Map([...settled.keys()].map((one) => [one, periodOf(one.incident)]));
  const next = new Map(stored);
  const ids = new Map<StoredIncident, string>();
  for (const [one, before] of pairs) {
    const change = settled.get(before);
    if (change !== undefined && (continues(before, one, change) || (change === 'same' && hasGainedName(before, one)))) {
      kept.delete(before);
    }
  }
  for (const one of derived) {
    const before = pairs.get(one);
    if (before !== undefined && kept.has(before)) {
      ids.set(one, before.incident.id);
      continue;
    }
    const { from, to } = periodOf(one.incident);
    const reach = { from: from - MARGIN_MS, to: to && to + MARGIN_MS };
    const near = [...kept].filter(([, period]) => overlaps(period, reach)).map(([other]) => other);
    const isNew = before === undefined || before.retired !== undefined;
    const whole = isNew ? near.find((other) => isPartOf(one, other)) : undefined;
    const id = (whole ?? before)?.incident.id ?? freeId(one.derivedId, next);
    ids.set(one, id);
    if (whole === undefined) {
      const own = near.length === 0 ? one : withoutTransactionsOf(near, one);
      const clues = before?.incident.clues ?? [];
      const incident = isNew ? own.incident : withKeptStart(before.incident, own.incident, lostBefore);
      next.set(id, {
        ...own,
        incident: { ...incident, id, ...(clues.some((clue) => input.isIrreplaceable?.(clue)) && { clues }) },
        createdAt: (before ?? one).createdAt,
        ...(to !== null && { basis: basisOf(incident) }),
      });
    }
  }

  const current = new Set(ids.values());
  const byDerivedId = new Map(derived.map((one) => [one.derivedId, one]));
  for (const [id, one] of stored) {
    // Two processes may have stored one incident under two IDs.
    const twin = byDerivedId.get(one.derivedId);
    if (one.retired === undefined && !current.has(id) && (twin !== undefined || !kept.has(one))) {
      const heir = twin ?? ranked([one], derived)[0]?.derived;
      const endedAt = one.incident.to ?? input.endOfWithdrawn(one.incident);
      next.set(id, { ...one, retired: { successor: heir === undefined ? null : ids.get(heir)!, endedAt } });
    }
  }
  return withLastSuccessors(next);
}

/** Pairs each derived incident with at most one stored incident. A retired incident is restored if no current incident matches. */
function pairsOf({ stored, derived, settled }: Reconciliation): Map<StoredIncident, StoredIncident> {
  const pairs = new Map<StoredIncident, StoredIncident>();
  const all = [...stored.values()].toSorted(
    (a, b) => a.createdAt - b.createdAt || (a.incident.id < b.incident.id ? -1 : 1),
  );
  const byDerivedId = new Map(derived.map((one) => [one.derivedId, one]));
  for (const isRetired of [false, true]) {
    const free = new Set(all.filter(({ retired }) => (retired !== undefined) === isRetired));
    const pair = (one: StoredIncident | undefined, before: StoredIncident) => {
      if (one !== undefined && !pairs.has(one) && free.delete(before)) {
        pairs.set(one, before);
      }
    };
    free.forEach((before) => pair(byDerivedId.get(before.derivedId), before));
    const left = derived.filter((one) => !pairs.has(one));
    for (const match of ranked([...free], left)) {
      // A fault that begins after the end is a new one, and must not inherit an acknowledgement.
      const end = isRetired || settled.has(match.stored) ? (match.stored.incident.to ?? endedAtOf(match.stored)) : null;
      if (end === null || match.derived.incident.from <= end) {
        pair(match.derived, match.stored);
      }
    }
  }
  return pairs;
}

/** The pairs that are similar, the most similar first. */
function ranked(all: readonly StoredIncident[], candidates: readonly StoredIncident[]) {
  return candidates
    .flatMap((derived) =>
      all.map((stored) => ({ stored, derived, score: likeness(stored, derived) })).filter(({ score }) => score > 0),
    )
    .toSorted((a, b) => b.score - a.score);
}

/** Whether the fault outlasted its supposed end. Keeping the incident unchanged would then hide current harm. */
function continues(before: StoredIncident, now: StoredIncident, change: BasisChange): boolean {
  const { to, relapses, evidence } = now.incident;
  const end = before.incident.to!;
  const hasGrown = now.affected.length > before.affected.length || relapses > before.incident.relapses;
  return to === null ? change === 'same' || hasGrown || evidence.some(({ at }) => at > end) : to > end && hasGrown;
}

const addressesIn = ({ nodes }: Incident): number => nodes.filter((id) => /:\d+$/.test(id)).length;

/** Whether a new derivation has a name where the stored incident has an address. Gossip may reveal that name much later. */
const hasGainedName = ({ incident: before }: StoredIncident, { incident: now }: StoredIncident): boolean =>
  now.kind === before.kind && now.nodes.length > 0 && addressesIn(now) < addressesIn(before);

/** With a smaller sample of its transactions, a settled incident may be derived as several separate incidents. */
function isPartOf(part: StoredIncident, whole: StoredIncident): boolean {
  const period = periodOf(part.incident);
  const isInside = (at: number) => isWithin(at, periodOf(whole.incident), SLACK_MS, SLACK_MS);
  return isInside(period.from) && isInside(endOf(period)) && likeness(whole, part) > 0;
}

/** A transaction belongs to at most one incident. */
function withoutTransactionsOf(others: readonly StoredIncident[], one: StoredIncident): StoredIncident {
  const taken = new Set(others.flatMap(({ affected }) => affected.map(shortIdOf)));
  const affected = one.affected.filter((tie) => !taken.has(shortIdOf(tie)));
  return { ...one, incident: { ...one.incident, transactions: countEffects(affected) }, affected };
}

/** Returns an unused ID. Every process computes the same one. */
const freeId = (id: string, taken: ReadonlyMap<string, unknown>): string =>
  taken.has(id) ? freeId(hash('sha256', id).slice(0, id.length), taken) : id;

/** A merged incident points to the end of its chain of successors, and is kept as long as that last successor. */
function withLastSuccessors(all: Map<string, StoredIncident>): Map<string, StoredIncident> {
  for (const [id, one] of all) {
    if (one.retired === undefined || one.retired.successor === null) {
      continue;
    }
    const chain = new Set([one]);
    for (const { retired } of chain) {
      chain.add(all.get(retired?.successor ?? id) ?? one);
    }
    const last = [...chain].at(-1)!;
    const retired = { successor: last.incident.id, endedAt: endedAtOf(last) };
    if (last.retired?.successor) {
      // An interrupted write has left no successor, or two writers have created a cycle.
      all.set(id, { ...one, retired: { successor: null, endedAt: one.incident.to ?? one.incident.from } });
    } else if (retired.successor !== one.retired.successor || retired.endedAt !== one.retired.endedAt) {
      all.set(id, { ...one, retired });
    }
  }
  return all;
}
