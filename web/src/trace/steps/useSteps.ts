import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { useSearchParams } from 'react-router';
import type { Edge, Trace } from '../../shared/api/types.ts';
import { usePutAddress } from '../../shared/parts/usePutAddress.ts';
import { selectedEdge } from '../model/selection.ts';
import { type Pace, paceOf, stepBeside, stepsOf } from '../model/steps.ts';

export interface Steps {
  readonly steps: readonly Edge[];
  /** The last step that has happened; null if the whole trace is shown. */
  readonly until: number | null;
  readonly playing: boolean;
  readonly pace: Pace;
  readonly go: (seq: number | null) => void;
  readonly play: (on: boolean) => void;
}

/** Goes through the steps of a trace, by buttons, keys and time. The page's URL contains the step: `?edge=4&steps=1`. */
export function useSteps(trace: Pick<Trace, 'edges'>, selected: number | null): Steps {
  const [params] = useSearchParams();
  const put = usePutAddress();
  const steps = useMemo(() => stepsOf(trace), [trace]);
  const pace = useMemo(() => paceOf(steps), [steps]);
  const until = params.get('steps') === '1' ? selected : null;
  const [wanted, setPlaying] = useState(false);
  const playing = wanted && until !== null;
  const last = steps.at(-1)?.seq ?? null;

  const go = (seq: number | null) => {
    setPlaying(false);
    put({ edge: seq === null ? null : String(seq), steps: seq === null ? null : '1' });
  };
  const play = (on: boolean) => {
    if (on && (until === null || until === last)) {
      go(steps[0]?.seq ?? null);
    }
    setPlaying(on);
  };

  const advance = useEffectEvent(() => {
    const next = stepBeside(steps, until, 1);
    if (next !== null) {
      put({ edge: String(next) });
    }
    if (next === null || next === last) {
      setPlaying(false);
    }
  });
  const shown = playing ? until : null;
  useEffect(() => {
    if (shown === null) {
      return undefined;
    }
    const timer = setTimeout(() => advance(), pace.delays.get(shown));
    return () => clearTimeout(timer);
  }, [shown, pace]);

  const press = useEffectEvent((event: KeyboardEvent) => {
    if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) {
      return;
    }
    const target = event.target instanceof Element ? event.target : null;
    if (event.key === 'ArrowRight' || event.key === 'ArrowLeft') {
      // Read the step from the URL, because while a key is held down the last step may not be rendered yet.
      const current = selectedEdge(trace, new URLSearchParams(window.location.search).get('edge'));
      const next = stepBeside(steps, current, event.key === 'ArrowRight' ? 1 : -1);
      if (next !== null && target?.closest(USES_ARROWS) === null) {
        event.preventDefault();
        go(next);
      }
    } else if (event.key === ' ' && until !== null && target?.closest(USES_SPACE) === null) {
      event.preventDefault();
      play(!playing);
    }
  });
  useEffect(() => {
    const listen = (event: KeyboardEvent) => press(event);
    window.addEventListener('keydown', listen);
    return () => window.removeEventListener('keydown', listen);
  }, []);

  return { steps, until, playing, pace, go, play };
}

/** Elements in which these keys have another meaning. */
const USES_ARROWS = 'input, textarea, select, [role="tab"], [role="radio"], [role="slider"], [role="combobox"], pre';
const USES_SPACE = `${USES_ARROWS}, button, a, [role="button"], summary`;
