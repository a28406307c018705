import type { UseQueryResult } from '@tanstack/react-query';
import { Button, Select, Skeleton } from 'antd';
import { type ReactNode, useEffect } from 'react';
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

interface Props<Result> {
  readonly title: string;
  readonly query: UseQueryResult<Analysis<Result>, ApiError>;
  readonly children: (analysis: Analysis<Result>) => ReactNode;
}

/** What the pages of conflicts and advice share: the heading, the choice of a channel, and what the figures cover. */
export function AnalysisPage<Result>({ title, query, children }: Props<Result>) {
  const text = conflictTexts.useText();
  const limits = useLimits();
  useEffect(() => {
    document.title = `FTL: ${title}`;
  }, [title]);
  const { data, error, isFetching, refetch } = query;
  const range = data?.range ?? null;
  return (
    <div className="analysis-page">
      <div className="analysis-head">
        <h1>{title}</h1>
        {range !== null && (
          <span className="muted">
            {text('range', { from: formatMinute(isoOf(range.from)), to: formatMinute(isoOf(range.to)) })}
          </span>
        )}
        <ChannelChoice />
        <Button disabled={isFetching} onClick={() => void refetch()}>
          {text('again')}
        </Button>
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

function ChannelChoice() {
  const text = conflictTexts.useText();
  const [params, setParams] = useSearchParams();
  const chosen = params.get('channel');
  const channels = (useChannels().data?.items ?? []).map(({ channel }) => channel).filter((name) => name !== '');
  if (channels.length < 2 && chosen === null) {
    return null;
  }
  const choose = (channel: string) => {
    const next = new URLSearchParams(params);
    if (channel === ALL) {
      next.delete('channel');
    } else {
      next.set('channel', channel);
    }
    setParams(next, { replace: true });
  };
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
