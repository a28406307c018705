import { useQuery } from '@tanstack/react-query';
import { type Scope, searchOf } from '#trace/figures.ts';
import { mspIdOf, unnamedClient } from '#trace/organizationOf.ts';
import { Figure } from '../parts/figure.tsx';
import { formatCount } from '../model/countWords.ts';
import { useOrganizations } from '../parts/useOrganizations.ts';
import { searchWith } from '../range/rangeAddress.ts';
import type { RangeChoice } from '../range/pageRange.ts';
import type { Actor } from './queries.ts';
import { type ApiError, ask } from '../api/client.ts';
import type { TraceList } from '../api/types.ts';
import { apiQuery, parseQuery } from '../model/parseQuery.ts';
import { activityTexts } from './texts.ts';

interface Props {
  /** As in the search box. */
  readonly search: string;
  /** What the number counts. */
  readonly label: string;
  /** Shows the label too, and nothing for 0. */
  readonly isNote?: boolean;
}

/** The number of transactions that a search finds, as a link to it. */
export function SearchCount({ search, label, isNote = false }: Props) {
  const text = activityTexts.useText();
  const { data, isError } = useQuery<TraceList['total'], ApiError>({
    queryKey: ['statistics', 'count', search],
    queryFn: async ({ signal }) => {
      const query = { ...apiQuery(parseQuery(search), Date.now()), limit: 1, count: true };
      return (await ask('searchTraces', query, signal)).total;
    },
  });
  if (data === undefined || (isNote && data.count === 0)) {
    return !isNote && <span className="muted">{isError ? text('failedToCount') : '…'}</span>;
  }
  const figure = (
    <Figure count={data.count} search={search} title={label} aria-label={`${data.count} ${label}`}>
      {formatCount(data.count) + (data.isExact ? '' : '+')}
    </Figure>
  );
  return isNote ? (
    <p className="hint">
      {label} {figure}
    </p>
  ) : (
    figure
  );
}

/** Logs rarely name the creator of a transaction that is in no block, so the failures of a client or organisation are a lower bound. */
export function UnattributedFailures({ actor, period }: { readonly actor: Actor; readonly period: RangeChoice }) {
  const text = activityTexts.useText();
  const known = useOrganizations('');
  const msp = mspIdOf(actor.identity ?? '');
  const note = (key: 'ofUnknown' | 'ofUnnamed', scope: Scope) => (
    <SearchCount isNote key={key} label={text(key)} search={searchWith(searchOf('failed', scope), period)} />
  );
  return [
    note('ofUnknown', { client: 'client', '-org': known }),
    msp && note('ofUnnamed', { client: unnamedClient(msp) }),
  ];
}
