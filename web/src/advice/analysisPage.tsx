import type { UseQueryResult } from '@tanstack/react-query';
import { Button, Select, Skeleton } from 'antd';
import { type ReactNode } from 'react';
import { useSearchParams } from 'react-router';
import { useChannels } from '../shared/api/channels.ts';
import type { ApiError } from '../shared/api/client.ts';
import { formatMinute, isoOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { ErrorNotice } from '../shared/parts/states.tsx';
import { useLimits } from '../shared/session/useSession.ts';
import './advice.css';
import { conflictTexts } from './conflictTexts.ts';
import type { Analysis } from './useAnalysis.ts';
import { tokenValue, withToken } from '../shared/model/query.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';

interface Props<Result> {
  readonly query: UseQueryResult<Analysis<Result>, ApiError>;
  readonly children: (analysis: Analysis<Result>) => ReactNode;
}

/** The frame of the Conflicts and Advice pages. It says which data the figures cover. */
export function AnalysisPage<Result>({ query, children }: Props<Result>) {
  const text = conflictTexts.useText();
  const limits = useLimits();
  const { data, error, isFetching, refetch } = query;
  const range = data?.range ?? null;
  return (
    <div className="stack analysis-page">
      <div className="header-line">
        {range !== null && (
          <span className="muted">
            {text('range', { from: formatMinute(isoOf(range.from)), to: formatMinute(isoOf(range.to)) })}
          </span>
        )}
        <Button size="small" disabled={isFetching} onClick={() => void refetch()}>
          {text('again')}
        </Button>
        {data?.isWider === true && <b>{text('wider')}</b>}
      </div>
      {limits !== null && <p className="muted">{text('limited', { limits })}</p>}
      {error === null ? (
        data === undefined ? (
          <Skeleton active className="panel pad" paragraph={{ rows: 8 }} />
        ) : (
          children(data)
        )
      ) : (
        <ErrorNotice error={error} onRetry={() => void refetch()} />
      )}
    </div>
  );
}

/** No channel has this name. */
const ALL = '*';

export function ChannelChoice() {
  const text = conflictTexts.useText();
  const search = useSearchParams()[0].get('q') ?? '';
  const put = usePutAddress();
  const chosen = tokenValue(search, 'channel') ?? null;
  const channels = (useChannels().data?.items ?? []).map(({ channel }) => channel).filter((name) => name !== '');
  if (channels.length < 2 && chosen === null) {
    return null;
  }
  const choose = (channel: string) =>
    put({ q: withToken(search, 'channel', channel === ALL ? null : channel) || null, select: null });
  return (
    <Select
      aria-label={text('channel')}
      value={chosen ?? ALL}
      onChange={choose}
      popupMatchSelectWidth={false}
      options={[
        { value: ALL, label: text('allChannels') },
        ...channels.map((value) => ({ value, label: userText(value) })),
      ]}
    />
  );
}
