import { goDurationMs } from '#base/goDuration.ts';
import { memoised } from '#base/memoised.ts';
import { goSettingsOf } from '#trace/releases/goSettings.ts';
import { comparable, isOfOneNode } from '#trace/settings/compareSettings.ts';
import { type NodeState, type Setting, stateAt } from '#trace/settings/nodeStates.ts';
import { nodeStatesIn } from '../../signals/nodeSettings.ts';
import type { Timeline } from '../../signals/timeline.ts';

/** A number that is this many times larger or smaller than another one is not fine-tuning. */
const FAR = 10;

export interface OtherValue {
  readonly node: string;
  /** Null if the node does not set it. */
  readonly value: string | null;
  readonly isAssumed?: boolean;
}

/** How one setting of a node compares with its default and with the node's twins. */
export interface Standing {
  readonly state: NodeState;
  readonly key: string;
  readonly setting: Setting;
  /** Undefined if FTL does not know it. */
  readonly usual: string | undefined;
  readonly isDefault: boolean;
  readonly isAssumed: boolean;
  /** The twins and their values, if none of them has the node's value. */
  readonly others: readonly OtherValue[];
}

/** Without its variables, FTL only assumes that a Go peer has the default. */
const hasUnseenVariables = ({ role, hasEnvironment }: NodeState): boolean => role === 'peer' && !hasEnvironment;
const isAssumedOn = (state: NodeState, setting: Setting | null): boolean =>
  setting?.origin === 'default' && hasUnseenVariables(state);

/** The other nodes of the same role and program whose settings are known. */
export const twinsOf = (timeline: Timeline, own: NodeState, at: number): NodeState[] =>
  [...nodeStatesIn(timeline).values()]
    .flatMap((states) => stateAt(states, at) ?? [])
    .filter(
      ({ node, role, program, settings }) =>
        node !== own.node && role === own.role && program === own.program && settings !== null,
    );

/** A node's settings, and with an empty value those that a variable may have set although FTL knows no default for them. */
export const possibleSettings = memoised((state: NodeState): ReadonlyMap<string, Setting> => {
  const { settings, role, release, program } = state;
  const unstated = Array.from(
    settings !== null && program === 'go' && hasUnseenVariables(state) ? goSettingsOf(role, release) : [],
    ([key, { name }]) => [key, { name, value: '', origin: 'default' }] as const,
  );
  return new Map([...unstated, ...(settings ?? [])]);
});

export function standingOf(state: NodeState, key: string, twins: readonly NodeState[]): Standing {
  const setting = possibleSettings(state).get(key)!;
  const { sample, fallback } = goSettingsOf(state.role, state.release).get(key) ?? {};
  const known = twins.flatMap((twin) => {
    const own = comparable(twin, key, setting);
    // A release that lacks the setting has no other value of it.
    const exists = goSettingsOf(twin.role, twin.release).has(key);
    return own === undefined || (own === null && !exists)
      ? []
      : { node: twin.node, value: own?.value ?? null, isAssumed: isAssumedOn(twin, own) };
  });
  const isUsual = (value: string | null) => value === null || value === sample || value === fallback;
  const isDefault = setting.origin === 'default' || isUsual(setting.value);
  // One node may have the sample file, and its twin a short file that leaves the setting to the code.
  const isShared = known.some(({ value }) => value === setting.value || (isDefault && isUsual(value)));
  return {
    state,
    key,
    setting,
    usual: sample ?? fallback,
    isDefault,
    isAssumed: isAssumedOn(state, setting),
    others: isShared || isOfOneNode(key) ? [] : known,
  };
}

const numberIn = (value: string | null | undefined): number | null =>
  value == null ? null : /^-?\d+(?:\.\d+)?$/.test(value) ? Number(value) : goDurationMs(value);

/** The node's number divided by each of the twins' numbers, or else by the default. Empty if the setting is not a number. */
function ratiosOf({ setting, others, usual }: Standing): number[] {
  // Zero and negative numbers often mean "no limit" or "not set".
  const positive = (value: string | null | undefined) => [numberIn(value) ?? 0].filter((one) => one > 0);
  const ofTwins = others.flatMap(({ value }) => positive(value));
  const references = ofTwins.length > 0 ? ofTwins : positive(usual);
  const [own] = positive(setting.value);
  if (own === undefined) {
    return [];
  }
  // A limit where the twins and the default have none is as far from them as can be.
  return references.length === 0 && numberIn(usual) !== null ? [0] : references.map((one) => own / one);
}

/** Whether the number is far from that of the twins, or from the default if there are none to compare. */
export function isFar(standing: Standing): boolean {
  const ratios = ratiosOf(standing);
  return ratios.length > 0 && ratios.every((ratio) => ratio >= FAR || ratio <= 1 / FAR);
}

/** Whether somebody chose a value that could refuse what works elsewhere: a flipped switch, or a number below the twins' or far below the default. */
export function isRestrictive(standing: Standing): boolean {
  const { setting, others, isDefault, usual } = standing;
  if (isDefault || /^(?:true|false)$/.test(setting.value)) {
    return !isDefault && (others.length > 0 || usual !== undefined);
  }
  const ratios = ratiosOf(standing);
  return ratios.length > 0 && ratios.every((ratio) => (others.length > 0 ? ratio < 1 : ratio <= 1 / FAR));
}
