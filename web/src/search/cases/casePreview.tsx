import { Link } from 'react-router';
import type { CaseFile } from '#ledger/cases/answers.ts';
import { casePath } from '#trace/pagePaths.ts';
import type { TraceConditions } from '../../shared/api/types.ts';
import { useSession } from '../../shared/session/useSession.ts';
import { CaseHead } from './caseHead.tsx';
import { CaseLanes } from './caseLanes.tsx';
import { caseTexts } from './texts.ts';
import { useCaseFile } from './useCaseFile.ts';

/** More steps would push the matches off the screen. */
const PREVIEWED = 30;

/**
 * The file of a search that is only a text, if it has steps. A file covers all times, so a time range does not matter. Nothing is requested
 * without the right, because each refusal would be an entry in the audit trail.
 */
export function useSearchedCase({ text, from: _from, to: _to, ...others }: TraceConditions): CaseFile | null {
  const isAllowed = useSession().data?.contents === true;
  const isAsked = isAllowed && Object.values(others).every((one) => one === undefined);
  const { data } = useCaseFile((isAsked && text) || null, PREVIEWED);
  return data === undefined || data.items.length === 0 ? null : data;
}

/** The beginning of a file, above the matches of a search. */
export function CasePreview({ file }: { readonly file: CaseFile }) {
  const text = caseTexts.useText();
  return (
    <section className="panel pad case-preview" aria-label={text('title')}>
      <CaseHead file={file} heading="h2">
        <Link to={casePath(file.value)}>{text('open')} →</Link>
      </CaseHead>
      <CaseLanes steps={file.items} />
    </section>
  );
}
