import type { Text } from '#trace/texts/text.ts';
import type { Hypothesis, Seen } from './hypothesis.ts';
import type { Timeline } from '../signals/timeline.ts';

type Usual = 'nodes' | 'area' | 'severity' | 'channel' | 'fit';

/** A hypothesis about nodes. By default it is an error in the nodes' area, belongs to no single channel, and affects no transaction. */
export const faultOf = (
  { names }: Timeline,
  nodes: readonly string[],
  fields: Omit<Hypothesis, Usual> & Partial<Hypothesis>,
): Hypothesis => ({
  nodes,
  area: nodes.some((id) => names.kindOf(id) === 'orderer') ? 'ordering' : 'peers',
  severity: 'error',
  channel: null,
  fit: () => null,
  ...fields,
});

export const seenAt = (at: number, node: string | null, text: Text, ...records: string[]): Seen => ({
  at,
  node,
  text,
  records,
});

/** Returns the common value, or null if the values differ. */
export const theOnly = <T>(values: readonly T[]): T | null => (new Set(values).size === 1 ? values[0]! : null);
