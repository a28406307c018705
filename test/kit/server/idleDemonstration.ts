import type { Demonstration } from '#server/demonstration/demonstration.ts';

/** For tests that call every operation. Its routes succeed and change nothing, so their answers do not depend on the order of the calls. */
export const IDLE_DEMONSTRATION: Demonstration = {
  phase: () => 'running',
  faults: {
    offered: () => [{ kind: 'peer_down', target: 'peer1' }],
    current: async () => null,
    cause: async () => true,
    repair() {},
  },
};
