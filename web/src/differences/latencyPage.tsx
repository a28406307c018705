import { useQuery } from '@tanstack/react-query';
import { Button, Input, Skeleton } from 'antd';
import { useMemo } from 'react';
import { useSearchParams } from 'react-router';
import { problemText } from '../../../trace/search/problems.ts';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { LatencyMap } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { apiQuery, parseQuery } from '../shared/model/parseQuery.ts';
import { searchPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, ParameterIssues } from '../shared/parts/states.tsx';
import { useOrganizations } from '../shared/parts/useOrganizations.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { Comparison } from './comparison.tsx';
import { HeatMap } from './heatMap.tsx';
import {
  readSelection,
  searchOfArea,
  type Selection,
  selectionQuery,
  SLOWEST_PERCENT,
  writeSelection,
} from './model/area.ts';
import { differenceTexts } from './texts.ts';
import './differences.css';

/** The heat map and the conditions with which it was loaded, so that a comparison resolves `since:1h` to the same time. */
interface Loaded {
  readonly map: LatencyMap;
  readonly conditions: ReturnType<typeof apiQuery>;
}

/** `/latency?q=…&select=slowest`: the heat map of a search, and how a selected part differs from the rest. */
export function LatencyPage() {
  const text = differenceTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const search = params.get('q') ?? '';
  const selection = readSelection(params.get('select'));
  const organizations = useOrganizations(search);
  const parsed = useMemo(() => parseQuery(search, { organizations: organizations ?? [] }), [search, organizations]);
  const isValid = parsed.problems.length === 0;
  const loaded = useQuery<Loaded, ApiError>({
    queryKey: ['latencyMap', parsed.filter, parsed.since, parsed.until],
    async queryFn({ signal }) {
      const conditions = apiQuery(parsed, Date.now());
      return { conditions, map: await ask('getLatencyMap', { ...conditions, estimate: true }, signal) };
    },
    enabled: isValid && organizations !== null,
  });
  const { map, conditions } = loaded.data ?? {};
  const compared = selection && conditions && { ...conditions, ...selectionQuery(selection), estimate: true };
  const found = useApi(['differences', compared], 'getDifferences', compared ?? {}, { enabled: compared != null });
  const select = (next: Selection | null) => put({ select: next && writeSelection(next) });
  const choice = (own: Selection, label: string) => (
    <Button
      type={selection === own ? 'default' : 'primary'}
      aria-pressed={selection === own}
      onClick={() => select(own)}
    >
      {label}
    </Button>
  );
  const area = found.data?.area ?? (typeof selection === 'string' ? null : selection);
  const hasConditions = Object.keys(parsed.filter).some((name) => name !== 'channel');
  return (
    <div className="latency-page">
      <section className="panel pad">
        <div className="header-line">
          <Input.Search
            key={search}
            className="latency-search"
            defaultValue={search}
            aria-label={text('search')}
            placeholder={text('searchHint')}
            enterButton={<Button>{text('filter')}</Button>}
            onSearch={(typed) => put({ q: typed.trim() || null, select: null })}
          />
          {hasConditions && choice('search', text('compareSearch'))}
          {choice('slowest', text('whySlowest', { percent: SLOWEST_PERCENT }))}
        </div>
        {!isValid && (
          <div role="alert" className="bad-text">
            {parsed.problems.map(({ kind, token }) => (
              <p key={token}>{problemText({ kind, token: userText(token) }, currentLanguage())}</p>
            ))}
          </div>
        )}
        {map?.notices !== undefined && <ParameterIssues issues={map.notices} />}
        {loaded.isPending && isValid && <Skeleton active title={false} paragraph={{ rows: 8, width: '100%' }} />}
        {map?.total === 0 && <p>{text('nothingTimed')}</p>}
        {map !== undefined && map.read > 0 && (
          <>
            <p>
              {text('mapped', { count: map.total, number: formatCount(map.total) })}{' '}
              {map.read < map.total && text('mapSampled', { number: formatCount(map.read) })}
              {map.isEstimated && ` ${text('estimated')}`}
            </p>
            <HeatMap map={map} selected={area} onSelect={select} />
          </>
        )}
      </section>
      {loaded.isError && <ErrorNotice error={loaded.error} onRetry={() => void loaded.refetch()} />}
      {selection !== null && conditions !== undefined && (
        <section className="panel pad" aria-label={text('question')}>
          <div className="header-line">
            <h2>{text('question')}</h2>
            <Button size="small" className="actions" onClick={() => select(null)}>
              {text('clear')}
            </Button>
          </div>
          {found.isPending && <Skeleton active title={false} paragraph={{ rows: 5 }} />}
          <QueryError query={found} />
          {found.data !== undefined && (
            <Comparison
              found={found.data}
              listPath={searchPath(area === null ? search : searchOfArea(search, area, conditions))}
            />
          )}
        </section>
      )}
    </div>
  );
}
