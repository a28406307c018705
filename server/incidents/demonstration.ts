/** The network or recording that `ftl start` runs by itself. */
export interface Demonstration {
  /** While the demonstration network starts or stops, unreachable nodes are not a fault. */
  readonly phase: () => 'starting' | 'running' | 'stopping';
}
