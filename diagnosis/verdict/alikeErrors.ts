import type { UnrecognizedError } from './verdict.ts';

type Listed = Pick<UnrecognizedError, 'node' | 'to' | 'message' | 'count' | 'isLast'>;

export interface AlikeErrors extends Omit<Listed, 'node'> {
  /** The node of `message` comes first. */
  readonly nodes: readonly string[];
}

/**
 * Joins the errors that differ only in their numbers, because all nodes log the same message when a network has one fault. The order of the
 * errors is kept.
 */
export function alikeErrors(errors: readonly Listed[]): AlikeErrors[] {
  const groups = Map.groupBy(errors, ({ message }) => message.replaceAll(/[\da-f]*\d[\da-f]*/g, '0'));
  return Array.from(groups.values(), (alike) => ({
    nodes: [...new Set(alike.map(({ node }) => node))],
    message: alike[0]!.message,
    to: alike
      .map(({ to }) => to)
      .toSorted()
      .at(-1)!,
    count: alike.reduce((sum, { count }) => sum + count, 0),
    isLast: alike.every(({ isLast }) => isLast),
  }));
}
