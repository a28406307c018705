import { MINUTE_MS } from '#base/timeUnits.ts';
import { goSettingsOf } from '../releases/goSettings.ts';
import { NEWEST_RELEASE } from '../releases/release.ts';
import { comparable } from './compareSettings.ts';
import type { NodeState } from './nodeStates.ts';

/** A value is undefined if the setting was not set. */
export interface SettingChange {
  readonly key: string;
  readonly name: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** What one start of a node changed. */
export interface Transition {
  readonly node: string;
  readonly at: number;
  readonly before: NodeState;
  readonly after: NodeState;
  readonly isOfRelease: boolean;
  /** What somebody changed. */
  readonly edits: readonly SettingChange[];
  /** The settings that a release added, or whose default it changed. */
  readonly newDefaults: readonly SettingChange[];
}

/** The same change on several nodes, one after the other. */
export interface Rollout {
  readonly from: number;
  readonly to: number;
  readonly isOfRelease: boolean;
  /** Sorted by time, and one for each node. */
  readonly transitions: readonly Transition[];
}

/** An operator or a controller waits at most this long before it turns to the next node. */
export const ROLLOUT_PAUSE_MS = 15 * MINUTE_MS;

/** @param states of one node, oldest first */
export const transitionsOf = (states: readonly NodeState[]): Transition[] =>
  states
    .slice(1)
    .map((after, index) => transition(states[index]!, after))
    .filter(({ isOfRelease, edits }) => isOfRelease || edits.length > 0);

function transition(before: NodeState, after: NodeState): Transition {
  const isOfRelease = before.release !== undefined && before.release !== after.release;
  const kindOf = (change: SettingChange) => (isOfDefaults(change, before, after) ? 'defaults' : 'edits');
  const { edits = [], defaults = [] } = Object.groupBy(changedSettings(before, after), kindOf);
  const newDefaults = isOfRelease ? defaults.filter((one) => one.after !== undefined) : [];
  return { node: after.node, at: after.from, before, after, isOfRelease, edits, newDefaults };
}

const isSame = (a = '', b = ''): boolean => a.replace('[]', '') === b.replace('[]', '');

function changedSettings(before: NodeState, after: NodeState): SettingChange[] {
  const either = new Map([...(before.settings ?? []), ...(after.settings ?? [])]);
  return [...either].flatMap(([key, example]): SettingChange | [] => {
    const stated = [before, after].flatMap(({ settings }) => settings?.get(key) ?? []);
    const other = stated.find(({ origin }) => origin !== 'default') ?? example;
    const [old, now] = [comparable(before, key, other), comparable(after, key, other)];
    return old === undefined || now === undefined || isSame(old?.value, now?.value)
      ? []
      : { key, name: example.name, before: old?.value, after: now?.value };
  });
}

/** Whether the release alone explains a change. The official images carry the sample file, so its values are defaults too. */
function isOfDefaults({ key, before: old, after: now }: SettingChange, before: NodeState, after: NodeState): boolean {
  const { role } = after;
  const [was, is] = [before, after].map(({ release }) => goSettingsOf(role, release).get(key));
  const isDefault = (value: string | undefined, known: typeof was) =>
    value === undefined || value === known?.fallback || value === known?.sample;
  if (before.release === after.release) {
    // An orderer that fails to start after an upgrade has logged the new settings, but not the new release.
    return (
      was === undefined &&
      old === undefined &&
      now !== undefined &&
      isDefault(now, goSettingsOf(role, NEWEST_RELEASE).get(key))
    );
  }
  // The two programs state different settings, and nothing is known of a setting of a later release.
  const isUncharted = before.program !== after.program || (was === undefined && is === undefined);
  const hasOtherDefault = was?.fallback !== is?.fallback || was?.sample !== is?.sample;
  return isUncharted
    ? old === undefined || now === undefined
    : is === undefined || (hasOtherDefault && (was === undefined || isDefault(old, was)) && isDefault(now, is));
}

/** An upgrade is known by its release, and an edit by its names, because each node may get an address of its own. */
const subjectOf = ({ isOfRelease, after, edits }: Transition): string =>
  isOfRelease ? `release ${after.release}` : edits.map(({ key }) => key).join();

/** Groups the transitions of all nodes, oldest first. A node's second change begins a new rollout. */
export function rolloutsOf(transitions: readonly Transition[]): Rollout[] {
  const runs: Transition[][] = [];
  const current = new Map<string, Transition[]>();
  for (const next of transitions.toSorted((a, b) => a.at - b.at)) {
    const run = current.get(subjectOf(next));
    if (run && next.at - run.at(-1)!.at <= ROLLOUT_PAUSE_MS && run.every(({ node }) => node !== next.node)) {
      run.push(next);
    } else {
      runs.push([next]);
      current.set(subjectOf(next), runs.at(-1)!);
    }
  }
  return runs.map((run) => ({
    from: run[0]!.at,
    to: run.at(-1)!.at,
    isOfRelease: run[0]!.isOfRelease,
    transitions: run,
  }));
}
