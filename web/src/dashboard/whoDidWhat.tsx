import { Link } from 'react-router';
import type { WhoDidWhat as Answer } from '../../../server/dashboard/schemas.ts';
import { organizationPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { Doubts } from '../shared/parts/doubts.tsx';
import { Figure } from '../shared/parts/figure.tsx';
import { PendingPart, QueryError } from '../shared/parts/inlineError.tsx';
import { loadedLater } from '../shared/parts/loadedLater.tsx';
import { type Period, useWhoDidWhat } from './dashboardQueries.ts';
import { MAX_ARROWS } from './model/flowLayout.ts';
import { worded } from './model/worded.ts';
import { dashboardTexts } from './texts.ts';

const ApprovalGraph = loadedLater(async () => (await import('./approvalGraph.tsx')).ApprovalGraph);

export function WhoDidWhat({ period }: { readonly period: Period }) {
  const text = dashboardTexts.useText();
  const query = useWhoDidWhat(period);
  const { data } = query;
  return (
    <section className="panel dashboard-part" aria-label={text('whoDidWhat')}>
      <h2>{text('whoDidWhat')}</h2>
      {data === undefined ? (
        <PendingPart query={query} paragraph={{ rows: 5 }} />
      ) : (
        <>
          <QueryError query={query} />
          <Doubts items={data.notes.map(worded)} />
          {data.organizations.some(({ signed }) => signed.count > 0) ? (
            <div className="who-did-what">
              <Organizations rows={data.organizations} />
              <Flows {...data} />
            </div>
          ) : (
            <p className="muted">{text('nobody')}</p>
          )}
          {data.organizations.some(({ signed }) => signed.isMinimum) && <p className="muted">{text('minimums')}</p>}
        </>
      )}
    </section>
  );
}

/** A client may write the name of a contract before that of its function. */
const withoutContract = (name: string): string => name.replace(/^.*:(?=.)/s, '');

/** A zero has no transactions to open. */
function Count({ count, search, isMinimum }: Answer['organizations'][number]['signed']) {
  const text = dashboardTexts.useText();
  return count === 0 ? (
    <span className="muted">{isMinimum ? text('noneKnown') : count}</span>
  ) : (
    <span>
      {isMinimum && '≥\u00a0'}
      <Figure count={count} search={search} />
    </span>
  );
}

function Organizations({ rows }: { readonly rows: Answer['organizations'] }) {
  const text = dashboardTexts.useText();
  const most = Math.max(...rows.map(({ signed }) => signed.count));
  return (
    <table className="stacking-table organization-rows">
      <thead>
        <tr>
          {(['organization', 'signed', 'failed', 'approved', 'functions'] as const).map((name) => (
            <th key={name} scope="col">
              {text(name)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ msp, signed, failed, functions, approved, isPartial }) => (
          <tr key={msp}>
            <td>
              <b>{msp === null ? text('unknownCreator') : <Link to={organizationPath(msp)}>{userText(msp)}</Link>}</b>
              {isPartial && <small className="muted">{text('partial')}</small>}
            </td>
            <td data-label={text('signed')}>
              <Count {...signed} />
              <span className="signed-bar" aria-hidden style={{ width: `${(100 * signed.count) / most}%` }}>
                {failed.count > 0 && <span style={{ width: `${(100 * failed.count) / signed.count}%` }} />}
              </span>
            </td>
            <td data-label={text('failed')} className="failed-count">
              <Count {...failed} />
            </td>
            <td data-label={text('approved')}>{approved === null ? '–' : <Count {...approved} />}</td>
            <td>
              {functions.length > 0 && (
                <ul className="used-functions">
                  {functions.map(({ chaincode, function: name, count, search }) => (
                    <li key={search}>
                      <Figure count={count} search={search} title={userText(`${chaincode}.${name}`)}>
                        <b>{formatCount(count)}</b> {userText(withoutContract(name))}
                      </Figure>
                    </li>
                  ))}
                </ul>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Flows({ flows, flowMeaning }: Pick<Answer, 'flows' | 'flowMeaning'>) {
  const text = dashboardTexts.useText();
  return (
    <div className="approval-flows">
      <h3>{text('flows')}</h3>
      {flows.length === 0 ? (
        <p className="muted">{text('noFlows')}</p>
      ) : (
        <>
          <p className="muted">
            {worded(flowMeaning)} {flows.length > MAX_ARROWS && text('largestFlows', { count: MAX_ARROWS })}
          </p>
          <ApprovalGraph flows={flows} />
          <details>
            <summary>{text('flowList', { count: flows.length })}</summary>
            <ul>
              {flows.map(({ from, to, count, search }) => (
                <li key={search}>
                  {text('flow', { from: userText(from), to: userText(to) })} <Figure count={count} search={search} />
                </li>
              ))}
            </ul>
          </details>
        </>
      )}
    </div>
  );
}
