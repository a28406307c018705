import { useRef } from 'react';
import { Link } from 'react-router';
import type { CaseStep } from '#ledger/cases/answers.ts';
import { organizationOf } from '#ledger/cases/caseText.ts';
import { tracePath } from '../../shared/api/client.ts';
import { formatDateTime } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { useWidth } from '../../shared/parts/useWidth.ts';
import { callOf, outcomeNote, stepKey } from './stepWords.ts';
import { caseTexts } from './texts.ts';

/** Widths in pixels: of the names of the lanes, and of a step with and without its function. */
const [LANE_NAME, LABELLED, NUMBERED] = [140, 72, 32];
/** A generous width of a letter in a label, and the most letters that must fit in one line. */
const [LETTER, MAX_WORD] = [7.5, 20];
/** A file that needs more bands shows only the numbers of its steps. */
const MAX_LABELLED_BANDS = 4;

/** A lane for each organisation, with its steps from left to right. Steps that do not fit continue in a further band. */
export function CaseLanes({ steps }: { readonly steps: readonly CaseStep[] }) {
  const text = caseTexts.useText();
  const box = useRef<HTMLElement>(null);
  const room = useWidth(box) - LANE_NAME;
  const fitting = (width: number) => Math.max(1, Math.floor(room / width));
  const longest = steps
    .flatMap((step) => labelOf(step).split('\u200B'))
    .reduce((most, word) => Math.max(most, word.length), 0);
  const labelled = Math.max(LABELLED, Math.min(longest, MAX_WORD) * LETTER);
  const hasLabels = steps.length <= MAX_LABELLED_BANDS * fitting(labelled);
  const columns = Math.min(steps.length, fitting(hasLabels ? labelled : NUMBERED));
  const firsts = room > 0 ? Array.from({ length: Math.ceil(steps.length / columns) }, (_, n) => n * columns) : [];
  const organizations = [...new Set(steps.map(organizationOf))];
  return (
    <figure ref={box} className="case-lanes" aria-label={text('lanes')}>
      {firsts.map((first) => {
        const own = steps.slice(first, first + columns);
        const lanes = organizations.filter((msp) => own.some((step) => organizationOf(step) === msp));
        return (
          <div
            key={first}
            className="case-band"
            style={{ gridTemplateColumns: `${LANE_NAME}px repeat(${columns}, minmax(0, 1fr))` }}
          >
            {lanes.map((msp, row) => (
              <div key={msp} className="case-lane" style={{ gridRow: row + 1 }}>
                <bdi>{msp === null ? text('unknownOrganization') : userText(msp)}</bdi>
              </div>
            ))}
            {own.map((step, n) => (
              <Link
                key={stepKey(step)}
                to={tracePath(step.channel, step.txId)}
                className="case-step"
                data-outcome={step.code === 'VALID' ? 'valid' : step.code === null ? 'unknown' : 'invalid'}
                data-unchanged={step.isUnchanged}
                style={{ gridRow: lanes.indexOf(organizationOf(step)) + 1, gridColumn: n + 2 }}
                title={[formatDateTime(step.time), userText(callOf(step)), outcomeNote(step)]
                  .filter(Boolean)
                  .join(' · ')}
              >
                <b>
                  {step.code === 'VALID' ? '' : step.code === null ? '?' : '✘'}
                  {first + n + 1}
                </b>
                {hasLabels && <bdi>{labelOf(step)}</bdi>}
              </Link>
            ))}
          </div>
        );
      })}
    </figure>
  );
}

/** The function without its contract. A line may break between its words. */
const labelOf = (step: CaseStep): string =>
  userText(step.function?.split(':').at(-1) ?? step.chaincode ?? '').replaceAll(
    /(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|(?<=[_.-])/g,
    '\u200B',
  );
