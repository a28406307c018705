import type { Rollout } from '#trace/settings/transitions.ts';
import type { Relation } from '../basics/relations.ts';
import type { Standstill } from '../basics/standstill.ts';
import { laterEnd } from '../signals/time.ts';
import type { FactType } from './facts.ts';
import { type Fit, FITS, type Observation } from './observation.ts';

/** The observations of one fault. It has the fact of its main observation, and the time, place and transactions of them all. */
export interface Group<Type extends FactType = FactType> extends Observation<Type> {
  readonly main: Observation<Type>;
  readonly members: readonly Member[];
  /** The upgrade or edit for which its nodes were restarted. */
  readonly rollout?: Rollout;
}

export interface Member {
  readonly group: Group;
  readonly relation: Relation;
}

const isGroup = <Type extends FactType>(one: Observation<Type>): one is Group<Type> => 'members' in one;

export const groupOf = <Type extends FactType>(one: Observation<Type>): Group<Type> =>
  isGroup(one) ? one : { ...one, main: one, members: [] };

export const membersBy = ({ members }: Group, ...relations: readonly Relation[]): Group[] =>
  members.filter(({ relation }) => relations.includes(relation)).map(({ group }) => group);

/** The members, each followed by its own members. */
export const allMembers = ({ members }: Group): Member[] =>
  members.flatMap((one) => [one].concat(allMembers(one.group)));

/** The recurrence that describes a fault now. A critical one is not replaced by a milder one. */
export const latestOf = (group: Group): Group =>
  membersBy(group, 'relapse').findLast(({ severity }) => severity === 'critical' || group.severity !== 'critical') ??
  group;

/** Faults that are reported together count as much as the gravest of them. */
export const ifAllHarmless = (all: readonly Observation[]): NonNullable<Observation['ifHarmless']> | null =>
  ([null, 'warn', 'notice', 'drop'] as const).find((level) =>
    all.some(({ ifHarmless = null }) => ifHarmless === level),
  ) ?? null;

export function bestFit(fits: readonly (Fit | null)[]): Fit | null {
  return FITS.findLast((fit) => fits.includes(fit)) ?? null;
}

type Fitting = Observation['fit'];

/** Keeps the joined `fit` functions in a flat list. Nested calls would overflow the stack when a crash loop absorbs many outages. */
const JOINED_FITS = new WeakMap<Fitting, readonly Fitting[]>();

export function eitherFit(first: Fitting, next: Fitting): Fitting {
  const fits = (JOINED_FITS.get(first) ?? [first]).concat(next);
  const fit: Fitting = (transaction) => bestFit(fits.map((one) => one(transaction)));
  JOINED_FITS.set(fit, fits);
  return fit;
}

/** Only records that an observation belongs to a group. */
export function withMember<Type extends FactType>(root: Observation<Type>, member: Observation, relation: Relation) {
  const group = groupOf(root);
  return { ...group, members: group.members.concat({ group: groupOf(member), relation }) };
}

/** Adds an observation with its records and its transactions. The group keeps its time and place. */
export const including = (root: Observation, member: Observation, relation: Relation): Group => ({
  ...(member.harm && { harm: member.harm }),
  ...withMember(root, member, relation),
  evidence: root.evidence.concat(member.evidence),
  affectedNodes: (root.affectedNodes ?? []).concat(member.nodes, member.affectedNodes ?? []),
  fit: eitherFit(root.fit, member.fit),
});

/** As `including`, but the group also covers the time, the channel and the severity of the member. */
export const spanning = (root: Observation, member: Observation, relation: Relation): Group => ({
  ...including(root, member, relation),
  from: Math.min(root.from, member.from),
  to: laterEnd(root.to, member.to),
  channel: (member.channel ?? root.channel) === root.channel ? root.channel : null,
  severity: member.severity === 'critical' || root.severity === 'warning' ? member.severity : root.severity,
  ifHarmless: ifAllHarmless([root, member]),
});

/** Joins observations of the same fault. The first is the main one. */
export const spanningAll = ([first, ...others]: readonly Observation[], relation: Relation): Group =>
  others.reduce<Group>((group, next) => spanning(group, next, relation), groupOf(first!));

/** A channel that stands still is critical. */
export const withStandstill = <One extends Observation>(one: One, standstill: Standstill): One => ({
  ...one,
  severity: 'critical',
  standstills: (one.standstills ?? []).concat(standstill),
});
