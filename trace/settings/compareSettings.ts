import { REMOVED } from '#base/redaction.ts';
import { isKeptByFirstRules } from '../record/recordedSettings.ts';
import type { NodeState, Setting } from './nodeStates.ts';

/** Names, addresses and files, in which even twins differ. */
const OF_ONE_NODE =
  /(?:address|addresses|endpoint|bootstrap|port|\.id|mspid|prefix|path|dir|location|file|files|certificate|cert|cas|keystore)$/i;

export const isOfOneNode = (name: string): boolean => OF_ONE_NODE.test(name);

/**
 * A node's setting, if it can be compared with another node's or an earlier one. Null if it is not set, and undefined if that is unknown.
 * @param other the value on the other side
 */
export function comparable(state: NodeState, key: string, other: Setting): Setting | null | undefined {
  const own = state.settings?.get(key);
  if (state.settings === null || own?.value === REMOVED || other.value === REMOVED) {
    return undefined;
  }
  if (own !== undefined && own.origin !== 'default') {
    return own;
  }
  const isLeftOut = state.isPartial && !isKeptByFirstRules(other.name, other.value);
  // Without its variables, a Go peer may have the same value and not log it.
  const isUnseen =
    other.origin === 'environment' && state.program === 'go' && state.role === 'peer' && !state.hasEnvironment;
  return isLeftOut || isUnseen ? undefined : (own ?? null);
}

/** One setting on several nodes. */
export interface SettingRow {
  readonly key: string;
  readonly name: string;
  /** In the order of the nodes. Null if the node has no such setting, and undefined if its value is unknown. */
  readonly cells: readonly (Setting | null | undefined)[];
  /** Two nodes are known to have different values, and the setting is not one in which twins always differ. */
  readonly differs: boolean;
}

/** Puts the settings of twins, which are nodes of one role, beside each other. The rows are sorted by name. */
export function settingRows(twins: readonly NodeState[]): SettingRow[] {
  const keys = new Set(twins.flatMap(({ settings }) => [...(settings?.keys() ?? [])]));
  return [...keys].toSorted().map((key) => {
    const all = twins.flatMap(({ settings }) => settings?.get(key) ?? []).filter(({ value }) => value !== REMOVED);
    const example = all.find(({ origin }) => origin !== 'default') ?? all[0];
    const cells = twins.map((state) => (example ? comparable(state, key, example) : undefined));
    const values = new Set(cells.flatMap((cell) => (cell ? cell.value : [])));
    const name = example?.name ?? twins.flatMap(({ settings }) => settings?.get(key) ?? [])[0]!.name;
    return { key, name, cells, differs: values.size > 1 && !isOfOneNode(key) };
  });
}
