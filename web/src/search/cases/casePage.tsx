import { Button, Skeleton } from 'antd';
import { Link, useSearchParams } from 'react-router';
import { EvidenceButton } from '../../shared/evidence/evidenceButton.tsx';
import { searchPath } from '../../shared/model/paths.ts';
import { withToken } from '../../shared/model/query.ts';
import { userText } from '../../shared/model/userText.ts';
import { Panel } from '../../shared/parts/panel.tsx';
import { ErrorNotice } from '../../shared/parts/states.tsx';
import { usePageTitle } from '../../shared/parts/usePageTitle.ts';
import { CaseHead } from './caseHead.tsx';
import { CaseLanes } from './caseLanes.tsx';
import { CaseSteps } from './caseSteps.tsx';
import { caseTexts } from './texts.ts';
import { useCaseFile } from './useCaseFile.ts';

const PAGE = 200;

/** `/case?value=…`: every step that contains exactly this value. */
export function CasePage() {
  const text = caseTexts.useText();
  const [params] = useSearchParams();
  const value = params.get('value') || null;
  const query = useCaseFile(value, PAGE);
  const { data: file, error } = query;
  usePageTitle(value === null ? text('title') : text('pageTitle', { value: userText(value) }));
  if (file === undefined) {
    return (
      <div className="stack">
        <h1 className="visually-hidden">{text('title')}</h1>
        {value === null && <p className="panel pad">{text('noValue')}</p>}
        {query.isLoading && <Skeleton active className="panel pad" />}
        {error !== null && <ErrorNotice error={error} onRetry={() => void query.refetch()} />}
      </div>
    );
  }
  const hasSteps = file.items.length > 0;
  return (
    <div className="stack case-page">
      <section className="panel pad">
        <CaseHead file={file} heading="h1">
          <Link to={searchPath(withToken('', 'content', file.value))}>{text('partial')}</Link>
          {hasSteps && <Button onClick={() => window.print()}>{text('print')}</Button>}
          {hasSteps && <EvidenceButton about={{ case: file.value }} />}
        </CaseHead>
        {hasSteps && <CaseLanes steps={file.items} />}
      </section>
      {hasSteps && (
        <Panel title={text('steps')}>
          <CaseSteps steps={file.items} />
        </Panel>
      )}
      {error !== null && <ErrorNotice error={error} onRetry={() => void query.refetch()} />}
      {query.hasNextPage && (
        <p className="case-tools">
          <Button loading={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
            {text('more')}
          </Button>
        </p>
      )}
    </div>
  );
}
