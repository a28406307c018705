import { memoised } from '#base/memoised.ts';
import { nodeStatesOf } from '#trace/settings/nodeStates.ts';
import { rolloutsOf, transitionsOf } from '#trace/settings/transitions.ts';
import type { Timeline } from './timeline.ts';

/** What each node ran, oldest first. */
export const nodeStatesIn = memoised(({ evidence, names }: Timeline) =>
  nodeStatesOf(evidence.network, (node) => names.of(node)),
);

/** The upgrades and the edits of settings, oldest first. */
export const rolloutsIn = memoised((timeline: Timeline) =>
  rolloutsOf([...nodeStatesIn(timeline).values()].flatMap(transitionsOf)),
);
