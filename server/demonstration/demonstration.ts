import type { DemonstrationFault, FaultKind, OfferedFault } from './schemas.ts';

/** The network or recording that `ftl start` runs by itself. */
export interface Demonstration {
  /** While the demonstration network starts or stops, unreachable nodes are not a fault. */
  readonly phase: () => 'starting' | 'running' | 'stopping';
  /** Only the network has faults to try. A recording cannot be changed. */
  readonly faults?: DemonstrationFaults;
}

/** Breaks the demonstration network in one way at a time, and repairs it. */
export interface DemonstrationFaults {
  /** Empty while the network starts or stops. */
  offered(): readonly OfferedFault[];
  current(): Promise<DemonstrationFault | null>;
  /** Returns false if the fault is not offered or cannot be caused now, or if another fault lasts. */
  cause(kind: FaultKind): Promise<boolean>;
  /** Begins the repair of the current fault, if there is one. */
  repair(): void;
}
