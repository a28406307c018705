import type { UnrecognizedError } from './verdict.ts';

type Listed = Pick<UnrecognizedError, 'node' | 'to' | 'message' | 'count' | 'isLast'>;

export interface AlikeErrors extends Omit<Listed, 'node'> {
  /** The node of `message` comes first. */
  readonly nodes: readonly string[];
  /** Some of the errors have other numbers than `message`. */
  readonly differs: boolean;
}

/** A number or a hash. Digits in a name, a status and a code belong to the message. */
const VARIABLE = /(?<!(?:status|code|error)\W{1,3})\b(?:\d+|[\da-f]{8,})\b/gi;

/**
 * Joins the errors that differ only in their numbers, because all nodes log the same message when a network has one fault. The order of the
 * errors is kept.
 */
export function alikeErrors(errors: readonly Listed[]): AlikeErrors[] {
  const groups = Map.groupBy(errors, ({ message }) => message.replaceAll(VARIABLE, '0'));
  return Array.from(groups.values(), (alike) => ({
    nodes: [...new Set(alike.map(({ node }) => node))],
    message: alike[0]!.message,
    differs: alike.some(({ message }) => message !== alike[0]!.message),
    to: alike
      .map(({ to }) => to)
      .toSorted()
      .at(-1)!,
    count: alike.reduce((sum, { count }) => sum + count, 0),
    isLast: alike.every(({ isLast }) => isLast),
  }));
}
