import { Skeleton } from 'antd';
import { useEffect } from 'react';
import { Link, useLocation, useSearchParams } from 'react-router';
import { useFindingCatalogue } from '../shared/api/findings.ts';
import { useStatus } from '../shared/api/incidents.ts';
import { followUpPath } from '../shared/decisions/subjects.ts';
import { useOpenFindings } from '../shared/decisions/useDecisions.ts';
import { formatMinute, isoOf } from '../shared/model/time.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, NothingYet } from '../shared/parts/states.tsx';
import { useKept } from '../shared/parts/useKept.ts';
import { useNow } from '../shared/parts/useNow.ts';
import { type Against, earlier, rangeOf } from '../shared/range/pageRange.ts';
import { readAgainst, readChoice } from '../shared/range/rangeAddress.ts';
import { AgainstChoice } from '../shared/range/againstChoice.tsx';
import { useRecorded } from '../shared/range/useRecorded.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import './findings.css';
import { type RangeFindings, useRangeFindings } from './findingsQueries.ts';
import { KindPanel } from './kindPanel.tsx';
import { type FindingKind, findingKinds } from './model/findingKinds.ts';
import { NetworkSection } from './networkSection.tsx';
import { RulesSection } from './rulesSection.tsx';
import { SeverityChart } from './severityChart.tsx';
import { findingsTexts } from './texts.ts';

/** `/findings?range=24h`: what went wrong, what is new, and who is concerned. */
export function FindingsPage() {
  const text = findingsTexts.useText();
  const [params] = useSearchParams();
  const now = useNow(5000);
  const recorded = useRecorded();
  const range = recorded.data === undefined ? null : rangeOf(readChoice(params), recorded.data, now);
  const against = range === null ? 'day' : readAgainst(params, range);
  const current = useRangeFindings(range);
  const before = useRangeFindings(range === null || range.kind === 'recording' ? null : earlier(range, against));
  const reviews = useOpenFindings(range);
  const shown = useKept(current.data);
  useEffect(() => {
    document.title = text('pageTitle');
  }, [text]);
  const hasRecords = useStatus().data?.at != null;
  const error = recorded.error ?? current.error;
  if (recorded.data === null) {
    return (
      <div className="findings-page">
        <NothingYet />
        {hasRecords && <NetworkSection />}
      </div>
    );
  }
  if (range === null || shown === undefined) {
    return error === null ? (
      <Skeleton active className="panel pad" paragraph={{ rows: 10 }} />
    ) : (
      <ErrorNotice error={error} onRetry={() => void (recorded.error === null ? current : recorded).refetch()} />
    );
  }
  const kinds = findingKinds({
    figures: shown.findings,
    before: range.kind === 'recording' ? undefined : before.data?.findings,
    reviews: reviews.data?.items,
    range: shown.range,
  });
  return (
    <div className="findings-page">
      <div className="findings-head">
        <h1>{text('title')}</h1>
        {range.kind !== 'recording' && <AgainstChoice against={against} />}
        <Link to={followUpPath()}>{text('followUpList')}</Link>
      </div>
      <PartialNote />
      {range.kind === 'recording' && (
        <p className="range-note">{text('recording', { from: minute(range.from), to: minute(range.to) })}</p>
      )}
      {error !== null && (
        <InlineError error={error} onRetry={() => void current.refetch()} rest={text('mayBeOutdated')} />
      )}
      {reviews.isError && <InlineError error={reviews.error} onRetry={() => void reviews.refetch()} />}
      <Kinds kinds={kinds} shown={shown} against={against} isReviewed={reviews.data !== undefined} />
      <RulesSection />
      <NetworkSection />
    </div>
  );
}

const minute = (millis: number) => formatMinute(isoOf(millis));

interface KindsProps {
  readonly kinds: readonly FindingKind[];
  readonly shown: RangeFindings;
  readonly against: Against;
  readonly isReviewed: boolean;
}

function Kinds({ kinds, shown, against, isReviewed }: KindsProps) {
  const text = findingsTexts.useText();
  const catalogue = useFindingCatalogue().data?.items;
  const { hash } = useLocation();
  // The browser has looked for the element before it was there.
  useEffect(() => {
    document.getElementById(hash.slice(1))?.scrollIntoView();
  }, [hash]);
  if (kinds.length === 0) {
    return <p className="panel pad">{text('none')}</p>;
  }
  const fresh = kinds.filter(({ open }) => open !== 0);
  const rest = kinds.filter(({ open }) => open === 0);
  const panels = (some: readonly FindingKind[]) =>
    some.map((kind) => (
      <KindPanel
        key={kind.code}
        kind={kind}
        catalogue={catalogue?.find(({ code }) => code === kind.code)}
        range={shown.range}
        against={against}
      />
    ));
  return (
    <>
      <SeverityChart {...shown} />
      {/* One list, so that a panel with an open form stays the same when somebody else acknowledges the finding. */}
      <section aria-label={text('ofTransactions')}>
        {[
          <h2 key="h-new">{isReviewed ? text('new') : text('ofTransactions')}</h2>,
          fresh.length === 0 && (
            <p key="none" className="muted">
              {text('noneNew')}
            </p>
          ),
          ...panels(fresh),
          rest.length > 0 && (
            <h2 key="h-acknowledged" id="h-acknowledged">
              {text('acknowledged')}
            </h2>
          ),
          ...panels(rest),
        ]}
      </section>
    </>
  );
}
