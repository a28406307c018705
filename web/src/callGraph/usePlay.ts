import { useEffect, useEffectEvent, useState } from 'react';
import { nextSteps, type StepRange } from './model/networkRange.ts';

/** The minimum time between two steps in milliseconds. A step takes longer if its response is slow. */
const PLAY_MS = 900;

/**
 * Advances the range step by step until the end.
 * @param shown the steps whose data is displayed; null while loading
 */
export function usePlay(
  shown: StepRange | null,
  onSteps: (steps: StepRange) => void,
): [playing: boolean, setPlaying: (playing: boolean) => void] {
  const [playing, setPlaying] = useState(false);
  const place = shown?.join('-');
  const move = useEffectEvent(() => {
    const next = shown === null ? null : nextSteps(shown);
    if (next === null) {
      setPlaying(false);
    } else {
      onSteps(next);
    }
  });
  useEffect(() => {
    if (!playing || place === undefined) {
      return undefined;
    }
    const timer = setTimeout(() => move(), PLAY_MS);
    return () => clearTimeout(timer);
  }, [playing, place]);
  return [playing, setPlaying];
}
