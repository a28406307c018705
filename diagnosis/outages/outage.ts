import type { Period } from '../signals/time.ts';
import type { OutageSignal, splitByType } from './outageSignal.ts';
import type { Recovery } from './recovery.ts';

/** A period in which one node did not work, from the first signal until the proof that it works again. */
export interface Outage extends Period, Readonly<ReturnType<typeof splitByType>> {
  readonly node: string;
  /** Sorted by time, and never empty. */
  readonly signals: readonly OutageSignal[];
  readonly recovery: Recovery | null;
  /** The times at which the node's process started during the outage. */
  readonly starts: readonly number[];
  /** The node only restarted, and so quickly that the outage matters only if it affected a transaction. */
  readonly isBrief: boolean;
  /** The node only lacked blocks, because its connections were cut. */
  readonly isIsolated?: true;
}

/** Whether the node itself logged the start of the outage. Other outages are noticed a few seconds late. */
export const beganWithStop = ({ signals: [first] }: Outage): boolean =>
  first?.type === 'own' && first.report.kind === 'stopped';
