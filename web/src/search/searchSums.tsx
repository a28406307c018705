import { Button, Skeleton } from 'antd';
import type { SumsAnswer } from '../../../server/sums/schemas.ts';
import { paths } from '../shared/api/client.ts';
import type { TraceListQuery } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { ErrorNotice } from '../shared/parts/states.tsx';
import { pollInterval, SumsBasis } from '../shared/sums/sumsBasis.tsx';
import { SumTableView, tableKey } from '../shared/sums/sumTableView.tsx';
import { sumTexts } from '../shared/sums/texts.ts';
import type { FieldChoice } from './useFieldChoice.ts';
import { NameNotices } from './nameNotices.tsx';

interface Props {
  readonly conditions: TraceListQuery;
  readonly choice: FieldChoice;
}

/** The counts and sums of a search, in place of its list. */
export function SearchSums({ conditions, choice: { groupBy, sum } }: Props) {
  const text = sumTexts.useText();
  const query = { ...conditions, groupBy, sum };
  const path = paths.ofSearch('sums', query);
  const {
    data: sums,
    error,
    refetch,
  } = useApi<SumsAnswer>(['sums', path], () => path, {
    refetchInterval: ({ state }) => pollInterval(state.data),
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
      <SumsBasis
        sums={sums}
        download={
          <Button href={paths.ofSearch('sums.csv', query)} download>
            {text('csv')}
          </Button>
        }
      />
      {sums.tables.map((table) => (
        <SumTableView key={tableKey(table)} table={table} groupBy={sums.groupBy} />
      ))}
    </section>
  );
}
