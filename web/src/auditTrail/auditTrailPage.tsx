import '../shared/model/withoutEval.ts';
import { Link, useLocation, useSearchParams } from 'react-router';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { PendingPage } from '../shared/parts/states.tsx';
import { AccountPage } from '../shared/session/accountPage.tsx';
import './auditTrail.css';
import { ChainStatus } from './chainStatus.tsx';
import { trailFilter } from './model/trailFilter.ts';
import { auditTrailTexts } from './texts.ts';
import { TrailFilters } from './trailFilters.tsx';
import { useTrail } from './trailQueries.ts';
import { TrailTable } from './trailTable.tsx';

/** `/audit-trail?action=refused&by=ann`: who did what, when and from where, for administrators. */
export function AuditTrailPage() {
  const text = auditTrailTexts.useText();
  return (
    <AccountPage title={text('title')} isForAdministrators>
      {() => (
        <>
          <header>
            <h1>{text('title')}</h1>
          </header>
          <ChainStatus />
          <Entries />
        </>
      )}
    </AccountPage>
  );
}

function Entries() {
  const text = auditTrailTexts.useText();
  const [params] = useSearchParams();
  const filter = trailFilter(params);
  const before = /^\d{1,15}$/.exec(params.get('before') ?? '')?.[0];
  const trail = useTrail({ ...filter, ...(before !== undefined && { cursor: before }) });
  if (trail.data === undefined) {
    return <PendingPage query={trail} paragraph={{ rows: 8 }} />;
  }
  const { items, next } = trail.data;
  return (
    <section className="panel">
      <TrailFilters filter={filter} />
      <QueryError query={trail} />
      {items.length === 0 ? <p className="pad">{text('nothing')}</p> : <TrailTable entries={items} />}
      {(before !== undefined || next !== null) && (
        <nav className="pages" aria-label={text('title')}>
          {before !== undefined && <PageLink before={null}>{text('latest')}</PageLink>}
          {next !== null && <PageLink before={next}>{text('older')}</PageLink>}
        </nav>
      )}
    </section>
  );
}

function PageLink({ before, children }: { readonly before: string | null; readonly children: string }) {
  const { pathname, search } = useLocation();
  const params = new URLSearchParams(search);
  params.delete('before');
  if (before !== null) {
    params.set('before', before);
  }
  return <Link to={`${pathname}?${params}`}>{children}</Link>;
}
