import type { ConsensusFields } from '#node/tracing/tracer.ts';
import type { BftEvent } from '../core/nodeTypes.ts';

export type EventOf<Type extends BftEvent['type']> = Extract<BftEvent, { readonly type: Type }>;

/** What the parts of `BftRecords` share. */
export interface RecordContext {
  readonly channelId: string;
  /** This orderer's consenter ID. */
  readonly node: number;
  readonly write: (fields: ConsensusFields) => void;
  /** Converts a sequence to its block number. The two differ in a channel that was migrated to BFT. */
  readonly numberOf: (seq: number) => number;
}

export const toMicros = (milliseconds: number): number => Math.max(0, Math.round(milliseconds * 1000));

export const ascending = (ids: readonly number[]): number[] => ids.toSorted((a, b) => a - b);
