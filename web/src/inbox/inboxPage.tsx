import { Button, Segmented, Select, Skeleton } from 'antd';
import { type ReactNode, useState } from 'react';
import { Link, useLocation, useNavigate, useSearchParams } from 'react-router';
import { addressOf } from '../shared/api/client.ts';
import { useInbox } from '../shared/api/inbox.ts';
import { FOLLOW_UP_STATES } from '../shared/decisions/followUpButton.tsx';
import { decisionTexts } from '../shared/decisions/texts.ts';
import { formatSecond, millisOf } from '../shared/incidents/incidentWords.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { incidentsPath } from '../shared/model/paths.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatMinute, isoOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { ErrorAlert } from '../shared/parts/errorAlert.tsx';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, NothingYet } from '../shared/parts/states.tsx';
import { useAnchor } from '../shared/parts/useAnchor.ts';
import { useNow } from '../shared/parts/useNow.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { chosenWindow } from '../shared/range/pageRange.ts';
import { readChoice } from '../shared/range/rangeAddress.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import './inbox.css';
import { InboxRow } from './inboxRow.tsx';
import { useRangeFindings } from './rangeFindings.ts';
import { SeverityChart } from './severityChart.tsx';
import { inboxTexts } from './texts.ts';

const PAGE = 50;
/** The largest `limit` that the API accepts. */
const MAX_INCIDENTS = 1000;
/** The polling interval, because an open incident's duration grows without any change that the live stream would report. */
const REFETCH_MS = 15_000;
/** Each filter is also the path of the page. */
const FILTERS = ['incidents', 'alerts', 'findings', 'checks', 'follow-up'] as const;
const STATES = ['active', ...FOLLOW_UP_STATES, 'all'] as const;

/** `/incidents?range=24h&node=…&channel=…`: shows the inbox by group. The children appear below it. */
export function InboxPage({ children }: { readonly children: ReactNode }) {
  const text = inboxTexts.useText();
  const { pathname } = useLocation();
  const [params] = useSearchParams();
  const navigate = useNavigate();
  const put = usePutAddress();
  const now = useNow(60_000);
  const [limit, setLimit] = useState(PAGE);
  const choice = readChoice(params);
  const window = chosenWindow(choice, now);
  const [node, channel] = [params.get('node') || undefined, params.get('channel') || undefined];
  const filter = FILTERS.find((one) => pathname.startsWith(`/${one}`)) ?? 'incidents';
  const state = STATES.find((one) => one === params.get('state')) ?? 'active';
  const states = FOLLOW_UP_STATES.filter((one) => [one, 'all', one !== 'closed' && 'active'].includes(state));
  const query = {
    view: filter === 'incidents' ? ('all' as const) : filter,
    node: node?.split(','),
    channel: channel?.split(','),
    state: states,
    from: window === null ? undefined : isoOf(window.from),
    to: choice.own === null ? undefined : isoOf(choice.own.to),
    limit,
  };
  const { inbox, queries, isIncomplete } = useInbox(choice, query, REFETCH_MS);
  const { at, isLive, range, endedCount = 0 } = inbox ?? {};
  const figures = useRangeFindings((filter === 'findings' && range) || null).data;
  useAnchor();
  usePageTitle(`FTL: ${text('title')}`);
  const errors = new Map(
    queries.flatMap(({ error }) => (error === null ? [] : [[error.problem.code, error] as const])),
  );
  const retry = () => void Promise.all(queries.filter(({ isError }) => isError).map(({ refetch }) => refetch()));
  if (inbox === undefined && queries[0].error !== null) {
    return <ErrorNotice error={queries[0].error} onRetry={retry} />;
  }
  const name = node ?? channel;
  const groups = Map.groupBy(inbox?.items ?? [], ({ group }) => group);
  const shown = { range, openAt: millisOf(at), isExpanded: filter !== 'incidents' };
  const isWhole = filter === 'incidents' && name === undefined;
  return (
    <div className="stack">
      <div className="header-line">
        <h1>{text('title')}</h1>
        <Select
          aria-label={text('show')}
          value={filter}
          options={FILTERS.map((value) => ({ value, label: text(value) }))}
          onChange={(value) => void navigate(`/${value}`)}
          popupMatchSelectWidth={false}
        />
        {filter === 'follow-up' && (
          <>
            <Segmented
              aria-label={decisionTexts.text('state')}
              value={state}
              options={STATES.map((value) => ({ value, label: decisionTexts.text(value) }))}
              onChange={(value) => put({ state: value })}
            />
            <a href={addressOf('exportFollowUps', { state: states })} download>
              {text('export')}
            </a>
          </>
        )}
        <p className="muted">
          {at && !isLive && text('atEnd', { time: formatSecond(at, now) })}{' '}
          {range && text('range', { from: formatMinute(isoOf(range.from)), to: formatMinute(isoOf(range.to)) })}
        </p>
      </div>
      <PartialNote />
      {name !== undefined && (
        <p className="range-note">
          {text('onlyOf', { name: userText(name) })} <Link to={incidentsPath()}>{incidentTexts.text('all')}</Link>
        </p>
      )}
      {Array.from(errors, ([code, error]) => (
        <InlineError key={code} error={error} onRetry={retry} />
      ))}
      {inbox?.problem != null && <ErrorAlert>{serverText(inbox.problem, inbox.problemTranslations).text}</ErrorAlert>}
      {filter === 'checks' && <p className="muted">{text('checksPlain')}</p>}
      {range && filter === 'findings' && figures && figures.findings.length > 0 && <SeverityChart {...figures} />}
      {at === null && groups.size === 0 && !isIncomplete ? (
        <NothingYet />
      ) : (
        <section className="panel inbox-rows">
          {inbox !== undefined && (isIncomplete || groups.size === 0 || (isWhole && !groups.has('needed'))) && (
            <p className="pad">
              <b>{text(isIncomplete ? 'unsure' : isWhole ? 'none' : 'noneHere')}</b>{' '}
              <Link to="/">{text('seeVerdict')}</Link>
            </p>
          )}
          {/* One list, so that a row keeps its open form when somebody else's decision moves it to another group. */}
          {[...groups].flatMap(([group, items]) => {
            const rows = items.map((item) => <InboxRow key={item.id} item={item} {...shown} />);
            return [<h2 key={group}>{`${text(group)} · ${rows.length}`}</h2>].concat(rows);
          })}
          {inbox === undefined && <Skeleton active className="pad" />}
        </section>
      )}
      {endedCount > limit && (filter === 'incidents' || filter === 'alerts') && (
        <p className="muted">
          {text('latestOf', { shown: limit, count: endedCount })}{' '}
          {limit < MAX_INCIDENTS && <Button onClick={() => setLimit(limit + PAGE)}>{text('showMore')}</Button>}
        </p>
      )}
      {children}
    </div>
  );
}
