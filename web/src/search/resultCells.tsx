import type { TraceSummary } from '../shared/api/types.ts';
import { completenessOfRow } from '../shared/model/completeness.ts';
import { findingTitle } from '../shared/model/findingTitles.ts';
import { SEVERITY_SYMBOLS } from '../shared/model/outcome.ts';
import { searchTexts } from './texts.ts';

const { text } = searchTexts;

/** How many peers have committed the block. */
export function Peers({ row }: { readonly row: TraceSummary }) {
  const { known, committed, complete, lacking, plain } = completenessOfRow(row);
  if (known === 0 || (committed === 0 && !lacking)) {
    return (
      <span className="muted" title={plain} aria-label={plain}>
        –
      </span>
    );
  }
  const soFar = row.settlesAt !== null && !complete;
  return (
    <span className={lacking ? 'bad-text' : soFar ? 'muted' : ''} title={plain} aria-label={plain}>
      {lacking && '⚠ '}
      {soFar ? text('soFar', { count: committed }) : `${committed}/${known}`}
    </span>
  );
}

/** Rewords `not_committed_by`, because next to a valid transaction that code would be mistaken for the transaction's outcome. */
const shortTitle = (code: string) => (code === 'not_committed_by' ? 'missing on a peer' : code.replaceAll('_', ' '));

const RANK = { critical: 0, error: 1, warning: 2, info: 3 };

/** The gravest finding, and the number of others. */
export function Findings({ row }: { readonly row: TraceSummary }) {
  const sorted = row.findings.toSorted((a, b) => RANK[a.severity] - RANK[b.severity]);
  const [first] = sorted;
  if (first === undefined) {
    return <span className="muted">{text('noneShort')}</span>;
  }
  return (
    <span
      className={`finding-short ${first.severity}`}
      title={sorted.map((one) => `${one.severity}: ${findingTitle(one.code, one.code)}`).join('\n')}
    >
      <span aria-hidden="true">{SEVERITY_SYMBOLS[first.severity]}</span>{' '}
      {findingTitle(first.code, shortTitle(first.code))}
      {sorted.length > 1 && ` +${sorted.length - 1}`}
    </span>
  );
}
