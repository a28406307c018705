import { useEffect, useEffectEvent, useReducer } from 'react';
import { useBusyWhile } from '../shared/busy/pendingWork.ts';
import type { StepRange } from './model/networkRange.ts';

/** Milliseconds without a move after which the range is reported. */
const REST_MS = 200;

interface Moved {
  readonly to: StepRange;
  /** The current prop, followed by the values that were reported to the parent but have not come back yet. */
  readonly expected: readonly string[];
}

type Change = { readonly what: 'moved' | 'told'; readonly to: StepRange } | { readonly what: 'given' };

const textOf = (steps: StepRange) => steps.join('-');

/**
 * A range that follows the pointer at once, and is reported to the parent when the pointer rests. When the parent passes the reported value
 * back, perhaps later, it does not undo moves since then. Any other value from the parent replaces the range.
 */
export function useMoved(
  steps: StepRange,
  onRest: (steps: StepRange) => void,
): [shown: StepRange, move: (to: StepRange) => void] {
  const given = textOf(steps);
  // `given` comes from the render that processes the change, because the handler may belong to a render that is not committed yet.
  const [moved, change] = useReducer((now: Moved | null, made: Change): Moved | null => {
    const at = now?.expected.indexOf(given) ?? -1;
    const own = now === null || at < 0 ? null : { ...now, expected: now.expected.slice(at) };
    if (made.what === 'given') {
      return own;
    }
    if (made.what === 'moved') {
      return { to: made.to, expected: own?.expected ?? [given] };
    }
    return own && { ...own, expected: [...own.expected, textOf(made.to)] };
  }, null);
  if (moved !== null && moved.expected[0] !== given) {
    change({ what: 'given' });
  }
  const rested = useEffectEvent((to: StepRange) => {
    change({ what: 'told', to });
    onRest(to);
  });
  const isUntold = moved !== null && moved.expected.at(-1) !== textOf(moved.to);
  useBusyWhile(isUntold);
  useEffect(() => {
    if (!isUntold) {
      return undefined;
    }
    const timer = setTimeout(() => rested(moved.to), REST_MS);
    return () => clearTimeout(timer);
  }, [moved, isUntold]);
  return [moved?.expected[0] === given ? moved.to : steps, (to) => change({ what: 'moved', to })];
}
