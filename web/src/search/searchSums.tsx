import { Button, Skeleton } from 'antd';
import { countedText } from '#ledger/tables/sumsText.ts';
import type { SumsAnswer } from '../../../server/sums/schemas.ts';
import { paths } from '../shared/api/client.ts';
import type { TraceListQuery } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { Omissions } from '../shared/contents/omissions.tsx';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { ErrorNotice } from '../shared/parts/states.tsx';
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
  const { data: sums, error, refetch } = useApi<SumsAnswer>(['sums', path], () => path);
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
        <output>{countedText(sums)[currentLanguage()]}</output>
        <Button href={paths.ofSearch('sums.csv', query)} download>
          {text('csv')}
        </Button>
      </div>
      <Omissions items={sums.omissions} />
      {sums.tables.map((table) => (
        <SumTableView key={tableKey(table)} table={table} groupBy={sums.groupBy} />
      ))}
    </section>
  );
}
