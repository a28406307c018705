import { z } from 'zod';
import type { TraceRecord } from '#trace/record/record.ts';

/**
 * Nodes sign their stream every 1,000 records. More records can be written before the seal, so the exporter searches this many records
 * after a needed record for a seal.
 */
export const MAX_SEAL_DISTANCE = 4000;

/** The signature of a node over its stream (docs/reference/record-chain.md). */
const Seal = z.object({
  seq: z.int().min(0),
  chain: z.string(),
  signature: z.string(),
  certificate: z.string().optional(),
});
export type Seal = z.infer<typeof Seal>;

const Chained = z.object({
  stream: z.string(),
  seq: z.int().min(0),
  chain: z.string().regex(/^[0-9a-f]{64}$/),
  seal: Seal.optional(),
});

/** The place of a record in its node's stream. */
export interface ChainedRecord {
  readonly node: string;
  readonly stream: string;
  readonly seq: number;
  readonly chain: string;
  readonly seal: Seal | null;
}

/** Null if the record's node does not number and hash its records. */
export function chainedFields(record: TraceRecord): ChainedRecord | null {
  const node = record['service.node.name'];
  if (node === undefined || record.ftl['stream'] === undefined) {
    return null;
  }
  const parsed = Chained.safeParse(record.ftl);
  // No signature covers the seal's own line, so a record counts as a seal only if it says nothing else.
  const seal = record.ftl.point === 'seal' ? (parsed.data?.seal ?? null) : null;
  return parsed.success ? { node, ...parsed.data, seal } : null;
}

/** The hashed part of a line: all except `chain`. Null if the line does not end as a node writes it. */
export function contentOf(line: string, chain: string): string | null {
  const ending = `,"chain":"${chain}"}}`;
  return line.endsWith(ending) ? `${line.slice(0, -ending.length)}}}` : null;
}
