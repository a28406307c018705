/* oxlint-disable jsx-a11y/prefer-tag-over-role -- SVG and canvas have no such tags. */

import { partName, PARTS, type StageBar } from './model/stageBar.ts';
import { searchTexts } from './texts.ts';

/** The four stages end to end, on the scale that all rows share. */
export function StageBarView({ bar }: { readonly bar: StageBar }) {
  return (
    <svg className="duration-bar" viewBox="0 0 100 10" preserveAspectRatio="none" role="img" aria-label={bar.label}>
      <title>{bar.label}</title>
      <rect className="stage-track" width="100" height="10" />
      {bar.parts.map((part) => (
        <rect
          key={part.stage}
          className={`stage-${part.stage}`}
          x={part.start * 100}
          width={Math.max(0.6, part.width * 100)}
          height="10"
        />
      ))}
      {bar.cut && <path className="stage-cut" d="M97 0 L100 5 L97 10" />}
    </svg>
  );
}

/** The colours of the stages. */
export function StageLegend() {
  searchTexts.useText();
  return (
    <span className="stage-legend">
      {PARTS.map((stage) => (
        <span key={stage}>
          <i className={`swatch stage-${stage}`} aria-hidden="true" />
          {partName(stage)}
        </span>
      ))}
    </span>
  );
}
