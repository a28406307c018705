import { z } from 'zod';
import { compareText } from '#base/compareText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { Frozen } from '#base/frozen.ts';
import type { Identity, PartialIdentity } from '../record/identity.ts';
import { type StoredRecord, STREAM_FAULTS, type StreamCheck } from '../record/record.ts';

/** A gap or altered records in a node's record stream. */
export const StreamBreak = z.object({
  /** Identity ID of the node. */
  node: z.string(),
  kind: z.enum(['missing', 'altered']),
  stream: z.string(),
  /** Record numbers, inclusive. */
  from: z.int(),
  to: z.int(),
  /** Times of the records before and after, by the node's clock. */
  since: z.string(),
  until: z.string(),
  /** The node itself reported that it dropped the records. */
  told: z.boolean(),
  /** Null for missing records. */
  fault: z.enum(STREAM_FAULTS).nullable(),
  /** ID of the collector's record. */
  record: z.string(),
});
export type StreamBreak = Frozen<z.infer<typeof StreamBreak>>;

interface Check extends StreamCheck {
  readonly record: string;
}

/**
 * Combines the checks of all collectors. Records that one collector did not find are not missing if another one read them, or if they arrived
 * later.
 *
 * @param records in an order that depends on their content alone
 */
export function streamBreaksOf(
  records: readonly StoredRecord[],
  resolve: (partial: PartialIdentity) => Identity,
): StreamBreak[] {
  const streams = new Map<string, { readonly node: string; missing: Check[]; altered: Check[]; read: Check[] }>();
  for (const { id, record } of records) {
    const { point, check, stage } = record.ftl;
    const name = record['service.node.name'];
    if (point !== 'stream.check' || check === undefined || name === undefined) {
      continue;
    }
    const key = `${name}\0${check.stream}`;
    const stream = getOrMake(streams, key, () => {
      const kind = record['service.type'] === 'fabric-orderer' ? 'orderer' : 'peer';
      return { node: resolve({ name, kind }).id, missing: [], altered: [], read: [] };
    });
    const list = stage === 'missing' ? stream.missing : stage === 'altered' ? stream.altered : stream.read;
    list.push({ ...check, record: id });
  }
  const breaks: StreamBreak[] = [];
  for (const { node, missing, altered, read } of streams.values()) {
    for (const check of altered) {
      breaks.push(breakOf(node, 'altered', check, check.from, check.to));
    }
    const covered: Range[] = read.map(({ from, to }) => [from, to]);
    // Gaps that the node reported come first, so that no number is reported twice.
    for (const check of missing.toSorted((a, b) => Number(b.told ?? false) - Number(a.told ?? false))) {
      for (const [from, to] of without([check.from, check.to], covered)) {
        breaks.push(breakOf(node, 'missing', check, from, to));
      }
      covered.push([check.from, check.to]);
    }
  }
  return breaks.toSorted(
    (a, b) =>
      compareText(a.since, b.since) ||
      compareText(a.record, b.record) ||
      a.from - b.from ||
      compareText(a.kind, b.kind),
  );
}

function breakOf(node: string, kind: StreamBreak['kind'], check: Check, from: number, to: number): StreamBreak {
  const { stream, since, until, told, fault, record } = check;
  return { node, kind, stream, from, to, since, until, told: told === true, fault: fault ?? null, record };
}

type Range = readonly [from: number, to: number];

/** The parts of a range that the other ranges do not cover. */
function without(range: Range, others: readonly Range[]): Range[] {
  let left: Range[] = [range];
  for (const [from, to] of others) {
    left = left.flatMap(([first, last]): Range[] => {
      if (to < first || from > last) {
        return [[first, last]];
      }
      const before: Range[] = first < from ? [[first, from - 1]] : [];
      return to < last ? [...before, [to + 1, last]] : before;
    });
  }
  return left;
}
