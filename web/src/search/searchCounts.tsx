import { Button, Skeleton } from 'antd';
import { countedText } from '#ledger/tables/sumsText.ts';
import { addressOf } from '../shared/api/client.ts';
import type { TraceConditions } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { Omissions } from '../shared/contents/omissions.tsx';
import { useWording } from '../shared/i18n/i18n.ts';
import { ErrorNotice } from '../shared/parts/states.tsx';
import { CountTable } from './countTable.tsx';
import { sumTexts } from './sumTexts.ts';
import { NameNotices } from './nameNotices.tsx';

interface Props {
  readonly conditions: TraceConditions;
  readonly groupBy: readonly string[];
}

const INDEXING_POLL_MS = 2000;

/** The counts of a search, in place of its list. */
export function SearchCounts({ conditions, groupBy }: Props) {
  const { language } = useWording();
  const text = sumTexts.useText();
  const query = { ...conditions, groupBy };
  const {
    data: sums,
    error,
    refetch,
  } = useApi(['sums', query], 'getSums', query, {
    refetchInterval: ({ state }) =>
      state.data?.omissions.some(({ kind }) => kind === 'indexing') === true && INDEXING_POLL_MS,
  });
  if (sums === undefined) {
    return error ? (
      <ErrorNotice error={error} onRetry={() => void refetch()} />
    ) : (
      <Skeleton active className="panel pad" />
    );
  }
  return (
    <section className="stack" aria-label={text('title')}>
      <NameNotices notices={sums.notices} />
      <div className="sums-head">
        <output>{countedText(sums)[language]}</output>
        <Button href={addressOf('exportSums', query)} download>
          {text('csv')}
        </Button>
      </div>
      <Omissions items={sums.omissions} />
      {sums.tables.map((table) => (
        <CountTable key={`${table.channel} ${table.chaincode}`} table={table} groupBy={sums.groupBy} />
      ))}
    </section>
  );
}
