/* oxlint-disable jsx-a11y/prefer-tag-over-role -- SVG and canvas have no such tags. */
import { Button, Slider } from 'antd';
import type { TimeWindow } from '../shared/model/range.ts';
import { formatWhen, isoOf } from '../shared/model/time.ts';
import { ALL_STEPS, STEPS, type StepCount, type StepRange, windowOfSteps } from './model/networkRange.ts';
import { networkTexts } from '../shared/map/texts.ts';
import { useMoved } from './useMoved.ts';

interface Props {
  readonly reach: TimeWindow;
  readonly steps: StepRange;
  readonly onSteps: (steps: StepRange) => void;
  /** Counts of each step. */
  readonly counts: readonly StepCount[];
  readonly playing: boolean;
  readonly onPlay: (playing: boolean) => void;
  /** Milliseconds since 1970. */
  readonly now: number;
}

const HEIGHT = 40;

/** Selects a part of the slider's time range. The ends resize it, its middle moves it, and the play button advances it. */
export function TimeSlider({ reach, steps, onSteps, counts, playing, onPlay, now }: Props) {
  const text = networkTexts.useText();
  const most = Math.max(1, ...counts.map(({ all }) => all));
  const [[first, end], move] = useMoved(steps, onSteps);
  const timeOf = (step: number) => formatWhen(isoOf(windowOfSteps(reach, [0, step]).to), now).replace(/\.\d+$/, '');
  const shown = windowOfSteps(reach, [first, end]);
  const whole = first === ALL_STEPS[0] && end === ALL_STEPS[1];
  const barOf = (step: number, count: number) => {
    const height = count === 0 ? 0 : Math.max(1.5, (count / most) * HEIGHT);
    return { x: step + 0.1, y: HEIGHT - height, width: 0.8, height };
  };
  return (
    <div className="time-slider">
      <Button
        onClick={() => onPlay(!playing)}
        aria-label={text(playing ? 'pause' : 'playTimeRange')}
        aria-pressed={playing}
      >
        <span aria-hidden="true">{playing ? '❚❚' : '▶'}</span> {text(playing ? 'pause' : 'play')}
      </Button>
      <div className="time-track">
        <svg
          viewBox={`0 0 ${STEPS} ${HEIGHT}`}
          preserveAspectRatio="none"
          height={HEIGHT}
          role="img"
          aria-label={text('overTime', { number: counts.reduce((sum, { all }) => sum + all, 0) })}
        >
          {counts.map(({ all, invalid }, step) => (
            // oxlint-disable-next-line react/no-array-index-key -- The index is the step, which identifies the bar.
            <g key={step} className={step >= first && step < end ? 'chosen' : ''}>
              <rect {...barOf(step, all)} className="bar" />
              <rect {...barOf(step, invalid)} className="invalid" />
            </g>
          ))}
        </svg>
        <Slider
          range={{ draggableTrack: true }}
          min={0}
          max={STEPS}
          value={[first, end]}
          onChange={(ends: number[]) => {
            const [from = 0, to = STEPS] = ends;
            if (from < to) {
              move([from, to]);
            }
          }}
          // No tooltip is shown. The times appear below the slider, where they cover nothing.
          tooltip={{ formatter: null }}
          ariaLabelForHandle={[text('shownFrom'), text('shownUntil')]}
          ariaValueTextFormatterForHandle={[timeOf, timeOf]}
        />
        <p className="time-words">
          <span>{timeOf(0)}</span>
          <output className="shown-time" data-from={shown.from} data-to={shown.to}>
            {whole ? text('shownWhole') : text('shownPart', { from: timeOf(first), to: timeOf(end) })}
          </output>
          <span>{timeOf(STEPS)}</span>
        </p>
      </div>
    </div>
  );
}
