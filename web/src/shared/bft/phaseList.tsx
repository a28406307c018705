import type { BlockDetails } from '../api/types.ts';
import { formatDuration } from '../model/time.ts';
import { bftTexts } from './texts.ts';
import './phaseList.css';

interface Props {
  readonly agreement: NonNullable<BlockDetails['bft']>;
  readonly nameOf: (id: string) => string;
}

/** The phases of BFT ordering, each with a bar on a common time axis. */
export function PhaseList({ agreement: { phases, timedBy }, nameOf }: Props) {
  const text = bftTexts.useText();
  const sumOf = (some: typeof phases) => some.reduce((sum, { durationUs }) => sum + durationUs, 0);
  const percentOf = (micros: number) => `${(100 * micros) / sumOf(phases)}%`;
  if (phases.length === 0) {
    return null;
  }
  return (
    <>
      <ol className="bft-phases" aria-label={text('phases')}>
        {phases.map(({ phase, startedAt, durationUs }, n) => (
          <li key={startedAt} className={`phase-${phase}`}>
            <span>{text(phase)}</span>
            <span className="phase-duration">{formatDuration(durationUs)}</span>
            <span className="phase-axis" aria-hidden="true">
              <i style={{ left: percentOf(sumOf(phases.slice(0, n))), width: percentOf(durationUs) }} />
            </span>
          </li>
        ))}
      </ol>
      {timedBy !== null && <p className="muted">{text('timedBy', { orderer: nameOf(timedBy) })}</p>}
    </>
  );
}
