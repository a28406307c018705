import { HealthSigns } from '../shared/graph/healthSigns.tsx';
import { networkTexts } from './texts.ts';

/** The legend of the network graph. */
export function NetworkLegend({ health, isFolded }: { readonly health: boolean; readonly isFolded: boolean }) {
  const text = networkTexts.useText();
  return (
    <span className="legend" aria-hidden="true">
      <Line width={2} /> <Line width={6} words={text('moreTransactions')} />
      <Line width={3} tone="good" words={text('noErrors')} />
      <Line width={3} tone="unknown" words={text('noneKnown')} />
      <Line width={3} tone="warn" words={text('fewErrors')} />
      <Line width={3} tone="bad" words={text('manyErrors')} />
      {isFolded ? <span>{text('pairLegend')}</span> : <Line width={2} dash="8 5" words={text('gossip')} />}
      <Line width={1.5} dash="2 5" words={text('noCallsLegend')} />
      <span>{text('leaderLegend')}</span>
      {health && <HealthSigns />}
    </span>
  );
}

interface LineProps {
  readonly width: number;
  readonly tone?: 'good' | 'unknown' | 'warn' | 'bad';
  readonly dash?: string;
  readonly words?: string;
}

function Line({ width, tone, dash, words }: LineProps) {
  return (
    <span>
      <svg width="26" height="8" className={tone === undefined ? '' : `${tone}-line`}>
        <line x1="0" x2="26" y1="4" y2="4" strokeWidth={width} strokeDasharray={dash} />
      </svg>
      {words}
    </span>
  );
}
