import { useInfiniteQuery } from '@tanstack/react-query';
import { Alert, Button, Input, Skeleton } from 'antd';
import { useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import type { SumTable } from '#ledger/tables/sumAnswers.ts';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { problemText } from '#trace/search/problems.ts';
import type { EventList } from '../../../server/sums/schemas.ts';
import { type ApiError, getJson, paths } from '../shared/api/client.ts';
import { ContentsHint } from '../shared/contents/contentsHint.tsx';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { apiQuery, parseQuery } from '../shared/model/parseQuery.ts';
import { withToken } from '../shared/model/query.ts';
import { userText } from '../shared/model/userText.ts';
import { Panel } from '../shared/parts/panel.tsx';
import { ErrorNotice, ParameterIssues, PendingPage } from '../shared/parts/states.tsx';
import { useOrganizations } from '../shared/parts/useOrganizations.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { useSession } from '../shared/session/useSession.ts';
import { pollInterval, SumsBasis } from '../shared/sums/sumsBasis.tsx';
import { SumTableView, tableKey } from '../shared/sums/sumTableView.tsx';
import { EventTable } from './eventTable.tsx';
import { eventTexts } from './texts.ts';

/** `/events?q=…`: the events that valid transactions emitted, counted by chaincode and name. */
export function EventsPage() {
  const text = eventTexts.useText();
  const search = useSearchParams()[0].get('q') ?? '';
  const put = usePutAddress('push');
  const session = useSession();
  usePageTitle(text('pageTitle'));
  return (
    <div className="stack">
      <h1 className="visually-hidden">{text('title')}</h1>
      <search className="panel pad">
        <Input.Search
          key={search}
          defaultValue={search}
          allowClear
          spellCheck={false}
          aria-label={text('box')}
          placeholder={text('boxHint')}
          enterButton={text('search')}
          onSearch={(typed) => put({ q: typed.trim() || null })}
        />
      </search>
      {session.data === undefined ? (
        <PendingPage query={session} />
      ) : session.data.contents ? (
        <Events key={search} search={search} />
      ) : (
        <ContentsHint reason="no_right" />
      )}
    </div>
  );
}

function Events({ search }: { readonly search: string }) {
  const text = eventTexts.useText();
  // Relative times count back from one moment, so that all pages belong to the same search.
  const [now] = useState(Date.now);
  const organizations = useOrganizations(search);
  const parsed = parseQuery(search, { findings: FINDING_CODES, organizations: organizations ?? [] });
  const [problem] = parsed.problems;
  const query = apiQuery(parsed, now);
  const list = useInfiniteQuery<EventList, ApiError, EventList[], readonly unknown[], string | null>({
    queryKey: ['chaincodeEvents', query],
    enabled: organizations !== null && problem === undefined,
    initialPageParam: null,
    queryFn: ({ pageParam: cursor, signal }) => getJson(paths.ofSearch('events', { ...query, cursor }), signal),
    getNextPageParam: ({ next }) => next,
    select: ({ pages }) => pages,
    refetchInterval: ({ state }) => pollInterval(state.data?.pages[0]?.counts),
  });
  if (problem !== undefined) {
    return <Alert type="warning" title={userText(problemText(problem, currentLanguage()))} />;
  }
  const { counts, notices } = list.data?.[0] ?? {};
  const failure = list.isError && <ErrorNotice error={list.error} onRetry={() => void list.refetch()} />;
  if (counts === undefined) {
    return failure || <Skeleton active className="panel pad" />;
  }
  const events = list.data?.flatMap(({ items }) => items) ?? [];
  return (
    <>
      {notices !== undefined && <Alert type="warning" title={<ParameterIssues issues={notices} />} />}
      <SumsBasis
        sums={counts}
        isOfEvents
        download={
          <Button href={paths.ofSearch('events.csv', query)} download>
            {text('csv')}
          </Button>
        }
      />
      {counts.counted === 0 && counts.omissions.some(({ kind }) => kind === 'contents') && (
        <ContentsHint reason="not_stored" />
      )}
      <div className="sum-tables">
        {counts.tables.map((table) => (
          <SumTableView
            key={tableKey(table)}
            table={table}
            groupBy={[text('name')]}
            renderValue={({ text: name }) => <Link to={narrowed(search, table, name)}>{userText(name)}</Link>}
          />
        ))}
      </div>
      {(events.length > 0 || list.hasNextPage) && (
        <Panel title={text('list')}>
          <EventTable events={events} />
          {list.hasNextPage && (
            <div className="pages">
              <Button loading={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
                {text('older')}
              </Button>
            </div>
          )}
        </Panel>
      )}
      {failure}
    </>
  );
}

/** The address of the same search, for the events with one name. */
function narrowed(search: string, { channel, chaincode }: SumTable, name: string): string {
  // The name is not quoted without need, because a quoted value is also searched for as plain text.
  const named = `event:${/^[\w-]+$/.test(name) ? name : `"${name.replaceAll('"', '""')}"`}`;
  const scoped = withToken(withToken(search, 'channel', channel), 'chaincode', chaincode);
  return `?${new URLSearchParams({ q: `${scoped} `.includes(`${named} `) ? scoped : `${scoped} ${named}` }).toString()}`;
}
