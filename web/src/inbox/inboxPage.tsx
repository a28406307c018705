import { Button, Segmented, Select, Skeleton } from 'antd';
import { type ReactNode, useEffect, useState } from 'react';
import { Link, useLocation, useNavigate, useSearchParams } from 'react-router';
import { paths } from '../shared/api/client.ts';
import { useIncidents, useStatus } from '../shared/api/incidents.ts';
import { useRules } from '../shared/api/rules.ts';
import { FOLLOW_UP_STATES } from '../shared/decisions/followUpButton.tsx';
import { decisionTexts } from '../shared/decisions/texts.ts';
import { GROUPS, type InboxItem, inboxItems, isExplained, oneForEachFault } from '../shared/inbox/inboxItems.ts';
import { MAX_INCIDENTS, useInbox } from '../shared/inbox/useInbox.ts';
import { formatSecond, millisOf } from '../shared/incidents/incidentWords.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { incidentsPath } from '../shared/model/paths.ts';
import { formatMinute, isoOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, NothingYet } from '../shared/parts/states.tsx';
import { useAnchor } from '../shared/parts/useAnchor.ts';
import { useNow } from '../shared/parts/useNow.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { chosenWindow } from '../shared/range/pageRange.ts';
import { readChoice } from '../shared/range/rangeAddress.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import './inbox.css';
import { InboxRow } from './inboxRow.tsx';
import { SeverityChart } from './severityChart.tsx';
import { inboxTexts } from './texts.ts';

const PAGE = 50;
/** Each is also an address. */
const FILTERS = ['incidents', 'alerts', 'findings', 'checks', 'follow-up'] as const;
const STATES = ['active', ...FOLLOW_UP_STATES, 'all'] as const;

/** `/incidents?range=24h&node=…&channel=…`: what needs attention, what is being handled, and what is over. The children follow the rows. */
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
  const subject = { node: params.get('node') || undefined, channel: params.get('channel') || undefined };
  const { sources, figures, queries, isPartial } = useInbox(choice, 'page');
  const open = useIncidents({ ...subject, open: true, limit: MAX_INCIDENTS });
  const ended = useIncidents({
    ...subject,
    ...(window !== null && { from: isoOf(window.from) }),
    ...(choice.own !== null && { to: isoOf(choice.own.to) }),
    open: false,
    limit,
  });
  const rules = useRules();
  const status = useStatus();
  useAnchor();
  useEffect(() => {
    document.title = `FTL: ${text('title')}`;
  }, [text]);
  const all = [...queries, open, ended, rules, status];
  const errors = new Map(all.flatMap(({ error }) => (error === null ? [] : [[error.problem.code, error] as const])));
  const retry = () => void Promise.all(all.filter(({ isError }) => isError).map(({ refetch }) => refetch()));
  const isLoading = all.some((query) => query.isLoading && !query.isFetched);
  if (open.isError && open.data === undefined && sources.alerts.length === 0) {
    return <ErrorNotice error={open.error} onRetry={retry} />;
  }
  const filter = FILTERS.find((one) => pathname.startsWith(`/${one}`)) ?? 'incidents';
  const state = STATES.find((one) => one === params.get('state')) ?? 'active';
  const states = FOLLOW_UP_STATES.filter((one) => [one, 'all', one !== 'closed' && 'active'].includes(state));
  const name = subject.node ?? subject.channel;
  const isCheck = ({ id }: InboxItem) => status.data?.checks.some((check) => check.id === id);
  const filters: Record<typeof filter, (item: InboxItem) => unknown> = {
    incidents: (item) => (name === undefined ? !isExplained(item) : item.incident),
    alerts: ({ incident, alert }) => incident ?? alert,
    findings: (item) => !isCheck(item) && (item.kind ?? item.rule ?? item.finding),
    checks: isCheck,
    'follow-up': ({ followUp }) => followUp && states.includes(followUp.state),
  };
  // An incident that has just ended may be in both lists.
  const incidents = new Map([ended, open].flatMap(({ data }) => data?.items ?? []).map((one) => [one.id, one]));
  const items = inboxItems({ ...sources, incidents: [...incidents.values()], rules: rules.data?.items ?? [] });
  const groups = Map.groupBy(oneForEachFault(items.filter(filters[filter])), ({ group }) => group);
  const { at, isLive } = open.data ?? {};
  const range = figures?.range;
  const shown = { range, openAt: millisOf(at), isExpanded: filter !== 'incidents' };
  const isUnsure = isPartial || errors.size > 0 || status.data?.lag !== undefined;
  const isWhole = filter === 'incidents' && name === undefined;
  return (
    <div className="inbox">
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
            <a href={paths.followUpsCsv(states)} download>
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
      {filter === 'checks' && <p className="muted">{text('checksPlain')}</p>}
      {filter === 'findings' && figures && figures.findings.length > 0 && <SeverityChart {...figures} />}
      {at === null && groups.size === 0 ? (
        <NothingYet />
      ) : (
        <section className="panel inbox-rows">
          {!isLoading && (isUnsure || groups.size === 0 || (isWhole && !groups.has('needed'))) && (
            <p className="pad">
              <b>{text(isUnsure ? 'unsure' : isWhole ? 'none' : 'noneHere')}</b>{' '}
              <Link to="/">{text('seeVerdict')}</Link>
            </p>
          )}
          {/* One list, so that a row keeps its open form when somebody else's decision moves it to another group. */}
          {GROUPS.flatMap((group) => {
            const rows = groups.get(group)?.map((item) => <InboxRow key={item.id} item={item} {...shown} />);
            return rows ? [<h2 key={group}>{`${text(group)} · ${rows.length}`}</h2>].concat(rows) : [];
          })}
          {isLoading && <Skeleton active className="pad" />}
        </section>
      )}
      {ended.data?.next != null && (filter === 'incidents' || filter === 'alerts') && (
        <p className="muted">
          {text('latestOf', { shown: ended.data.items.length, count: ended.data.total })}{' '}
          {limit < MAX_INCIDENTS && <Button onClick={() => setLimit(limit + PAGE)}>{text('showMore')}</Button>}
        </p>
      )}
      {children}
    </div>
  );
}
