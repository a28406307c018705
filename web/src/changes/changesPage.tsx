import { Segmented } from 'antd';
import { useState } from 'react';
import { Link, useLocation } from 'react-router';
import { FormerUnusual } from '../shared/behaviour/formerUnusual.tsx';
import { type RuleUpdate, useRuleChanges } from '../shared/api/ruleChanges.ts';
import { formatDay, isoOf } from '../shared/model/time.ts';
import { PendingPage } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { ChangesSummary, RuleUpdates } from '../shared/changes/ruleUpdates.tsx';
import { changesTexts } from '../shared/changes/texts.ts';
import { PreflightForm } from './preflightForm.tsx';
import { ReleaseForm } from './releaseForm.tsx';
import { useChosenRange } from './useChosenRange.ts';

const FILTERS = [
  'all',
  'weakened',
  'policy',
  'chaincode',
  'member',
  'consenter',
  'revocation',
  'collection',
  'setting',
] as const;
type Filter = (typeof FILTERS)[number];

const matching = (updates: readonly RuleUpdate[], filter: Filter) =>
  updates.filter(
    ({ changes }) => filter === 'all' || changes.some(({ kind, strength }) => filter === kind || filter === strength),
  );

/** The first and the last day of a month in the page's time zone, which the time picker does not offer. */
function monthSearch(now: number, monthsLater: number): string {
  const [year = 0, month = 0] = formatDay(now).split('-').map(Number);
  const day = (later: number, date: number) => isoOf(Date.UTC(year, month - 1 + later, date)).slice(0, 10);
  return `?from=${day(monthsLater, 1)}&to=${day(monthsLater + 1, 0)}`;
}

/** `/changes?range=7d`: the changes to the rules on all channels. */
export function ChangesPage() {
  const text = changesTexts.useText();
  const [chosen, setChosen] = useState<Filter>('all');
  const now = useNow(60_000);
  const range = useChosenRange();
  const changes = useRuleChanges(range);
  if (useLocation().hash === '#unusual') {
    return <FormerUnusual />;
  }
  if (changes.data === undefined) {
    return <PendingPage query={changes} paragraph={{ rows: 6 }} />;
  }
  const { items } = changes.data;
  const offered = FILTERS.filter((one) => matching(items, one).length > 0);
  const filter = offered.includes(chosen) ? chosen : 'all';
  return (
    <section className="panel pad changes-page">
      <div className="header-line">
        <Link to={monthSearch(now, 0)}>{text('thisMonth')}</Link>
        <Link to={monthSearch(now, -1)}>{text('lastMonth')}</Link>
      </div>
      <ChangesSummary list={changes.data} hasRange={range.from !== undefined} />
      <PreflightForm />
      <ReleaseForm />
      {items.length > 1 && (
        <Segmented
          aria-label={text('show')}
          value={filter}
          options={offered.map((value) => ({ value, label: `${text(value)} ${matching(items, value).length}` }))}
          onChange={setChosen}
        />
      )}
      <RuleUpdates updates={matching(items, filter)} />
    </section>
  );
}
