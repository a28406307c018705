import type { TraceKey } from './traceQuery.ts';

/** Identifies a transaction in a map or a set. */
export const nameOfTrace = ({ channel, txId }: TraceKey): string => `${channel}\0${txId}`;
