import type { Writable } from 'node:stream';
import type { PlanOptions } from '#evidence/export/exportPlan.ts';
import type { Missing } from '#evidence/format.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { Visibility } from '#trace/visibility.ts';

export type EvidenceTopic = Pick<PlanOptions, 'subject' | 'statement' | 'steps'>;

export interface EvidenceRequest extends EvidenceTopic {
  /** The store as the user may see it. */
  readonly store: UserStore;
  /** The user's limits, which `store` already applies; null for the whole network. */
  readonly visibility: Visibility | null;
  /** Leaves out the values in which endorsements differ. */
  readonly withoutEndorsedValues: boolean;
  readonly mostTransactions: number;
}

/** Both functions throw EvidenceError. */
export interface EvidenceExport {
  /** Writes an evidence file. `output` is called once it is clear that there is something to export. */
  write(request: EvidenceRequest, output: () => Writable): Promise<void>;
  /** Returns the blocks, configurations and headers that the evidence file would lack. */
  missingBlocks(request: EvidenceRequest): Promise<readonly Missing[]>;
}
