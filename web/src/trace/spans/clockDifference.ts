import type { SpanNode } from '../../../../trace/spans/spanTree.ts';
import { periodOf } from './periodOf.ts';

/** Applications round times to milliseconds. */
const ROUNDED_US = 1000;

/** How far a span begins outside its parent span. */
export interface ClockDifference {
  readonly side: 'before' | 'after';
  readonly us: number;
}

/** Null if the times agree. A consumer's span, and a span that a service starts by itself, may begin later. */
export function clockDifference({ span, parent }: SpanNode): ClockDifference | null {
  if (parent === null) {
    return null;
  }
  const { start } = periodOf(span);
  const caller = periodOf(parent.span);
  if (caller.start - start > ROUNDED_US) {
    return { side: 'before', us: caller.start - start };
  }
  const isAnswered = span.kind !== 'consumer' && span.service !== parent.span.service;
  return isAnswered && start - caller.end > ROUNDED_US ? { side: 'after', us: start - caller.end } : null;
}
