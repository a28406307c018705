import { useId } from 'react';
import { Link, useNavigate } from 'react-router';
import type { LifeCyclePage } from '../../../server/recordChanges/schemas.ts';
import { useWording } from '../shared/i18n/i18n.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { formatDuration } from '../shared/model/time.ts';
import { changesPath } from './changePaths.ts';
import { BOX, LABEL, layOut } from './lifeCycleLayout.ts';
import { StageName, stageLabel } from './stageName.tsx';
import { lifeCycleTexts } from './texts.ts';

const MAX_STROKE = 5;

/** The lines are a picture. Stages and labels are text above it, so that they can be read aloud, focused and translated. */
export function LifeCycleDrawing({ cycle }: { readonly cycle: LifeCyclePage }) {
  const text = lifeCycleTexts.useText();
  const { language } = useWording();
  const navigate = useNavigate();
  const id = useId();
  const { field, stages, transitions } = cycle;
  const { width, height, tops, arrows } = layOut(stages.length, transitions);
  const most = Math.max(...transitions.map(({ count }) => count));
  const labels = stages.map((stage) => stageLabel(stage, field, language));
  return (
    <div className="table-scroll">
      <div className="life-cycle" style={{ width, height }}>
        <svg width={width} height={height} aria-hidden="true">
          {['usual', 'rare'].map((kind) => (
            <marker
              key={kind}
              id={id + kind}
              className={kind}
              markerUnits="userSpaceOnUse"
              markerWidth="12"
              markerHeight="12"
              refX="3"
              refY="6"
              orient="auto"
            >
              <path d="M0 0L11 6L0 12Z" />
            </marker>
          ))}
          {arrows
            .toSorted((a, b) => Number(a.transition.isRare) - Number(b.transition.isRare))
            .map(({ transition: { q, from, to, count, isRare }, points }) => (
              <polyline
                key={`${from} ${to}`}
                className={isRare ? 'rare' : 'usual'}
                points={points.join(' ')}
                strokeWidth={isRare ? 2 : 1.5 + (MAX_STROKE - 1.5) * (count / most)}
                markerEnd={`url(#${id}${isRare ? 'rare' : 'usual'})`}
                onClick={() => void navigate(changesPath(cycle, q))}
              />
            ))}
        </svg>
        {stages.map((stage, n) => (
          <div
            key={tops[n]}
            className="life-stage"
            data-type={stage.type}
            title={labels[n]}
            style={{ ...BOX, top: tops[n] }}
          >
            <StageName stage={stage} field={field} />
            {stage.records > 0 && <small>{text('now', { number: formatCount(stage.records) })}</small>}
          </div>
        ))}
        {arrows.map(({ transition: { q, from, to, count, medianUs, isRare }, labelTop, isStraight }) => (
          <Link
            key={labelTop}
            to={changesPath(cycle, q)}
            className={`life-label ${isRare ? 'rare' : ''}`}
            title={text('arrow', { from: labels[from]!, to: labels[to]!, count })}
            style={{ top: labelTop, height: LABEL.height, left: isStraight ? LABEL.left / 2 : LABEL.left }}
          >
            <b>{text('times', { number: formatCount(count) })}</b>
            {medianUs !== null && <span>{formatDuration(medianUs)}</span>}
            {isRare && <b>{text('rare')}</b>}
          </Link>
        ))}
      </div>
    </div>
  );
}
