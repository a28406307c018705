import { effectiveSettings, type NodeState } from '#trace/settings/nodeStates.ts';

type Given = Partial<Omit<NodeState, 'settings'>> & { readonly stated: string; readonly variables?: string };

/** The state of a Go peer of release 3.1.6. `stated` and `variables` list `name=value` with spaces. */
export function nodeState({ stated, variables, ...given }: Given): NodeState {
  const state = { node: 'A/p0', role: 'peer', from: 0, program: 'go', release: '3.1.6', ...given } as const;
  const [own, environment] = [stated, variables ?? ''].map((all) => all.split(' ').filter((one) => one !== ''));
  const settings = effectiveSettings(state.role, state.release, own!, environment!);
  return { isPartial: false, hasEnvironment: variables !== undefined, record: 'record', ...state, settings };
}
