import { Select } from 'antd';
import { useSearchParams } from 'react-router';
import { noFieldText, noLifeCycleText } from '#ledger/changes/changeText.ts';
import { renderIn } from '#trace/texts/render.ts';
import type { ChangeSummaryPage, LifeCyclePage as LifeCycle } from '../../../server/recordChanges/schemas.ts';
import { Omissions } from '../shared/contents/omissions.tsx';
import { TablesLink } from '../shared/contents/tablesLink.tsx';
import { useWording } from '../shared/i18n/i18n.ts';
import { userText } from '../shared/model/userText.ts';
import { PendingPart, QueryError } from '../shared/parts/inlineError.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { useSession } from '../shared/session/useSession.ts';
import { NoValues } from '../shared/contents/noValues.tsx';
import { isIndexing, useChaincodes, useChangeSummary, useLifeCycle, type ViewProps } from './lifeCycleQueries.ts';
import { LifeCycleDrawing } from './lifeCycleDrawing.tsx';
import { TransitionTable, WaitingRecords } from './lifeCycleTables.tsx';
import { lifeCycleTexts } from './texts.ts';
import '../shared/parts/chips.css';
import './lifeCycle.css';

/** Further fields are in the list beside the buttons. */
const OFFERED = 6;

interface Choice {
  readonly field: string;
  readonly q: string;
}

/** `/state?view=life-cycle&field=…`: the transitions of a field with few values. */
export function LifeCyclePage() {
  usePageTitle(lifeCycleTexts.useText()('title'));
  const session = useSession();
  if (session.data === undefined) {
    return <PendingPart query={session} className="panel pad" />;
  }
  // Nothing is requested without the right, because each refusal would be an entry in the audit trail.
  return session.data.contents ? <OfChaincode /> : <NoValues reason="no_right" />;
}

function OfChaincode() {
  const text = lifeCycleTexts.useText();
  const [params] = useSearchParams();
  const list = useChaincodes(params.get('system') === 'true');
  const chaincode = params.get('chaincode') || null;
  const place = chaincode === null ? list.data?.items[0] : { channel: params.get('channel') || null, chaincode };
  if (place === undefined) {
    return list.data?.isIndexing === false ? (
      <NoValues reason="not_stored" />
    ) : (
      <PendingPart query={list} className="panel pad" />
    );
  }
  return (
    <div className="stack">
      <section className="panel pad header-line">
        <h1>
          {text('lifeCycleIn', { chaincode: userText([place.chaincode, place.channel].filter(Boolean).join(' · ')) })}
        </h1>
        <TablesLink chaincode={place.chaincode} />
      </section>
      <LifeCycleView channel={place.channel} chaincode={place.chaincode} />
    </div>
  );
}

function LifeCycleView(place: ViewProps) {
  const { language } = useWording();
  const [params] = useSearchParams();
  const read = (name: string) => params.get(name) || null;
  const moment = { ...place, block: read('block'), time: read('time') };
  const offers = useChangeSummary(moment);
  const { data: summary } = offers;
  const field = read('field');
  const offered = summary?.lifeCycles.find(({ kind }) => kind === read('kind')) ?? summary?.lifeCycles[0];
  const choice = field === null ? offered : { field, q: read('q') ?? '' };
  const query = useLifeCycle({ ...moment, field: choice?.field ?? null, q: choice?.q || null });
  if (summary === undefined) {
    return <PendingPart query={offers} className="panel pad" paragraph={{ rows: 8, width: '100%' }} />;
  }
  if (!summary.hasContents && !isIndexing(summary)) {
    return <NoValues reason="not_stored" chaincode={place.chaincode} />;
  }
  return (
    <>
      <FieldChoice summary={summary} choice={choice} />
      <Omissions items={(choice === undefined ? summary : query.data)?.omissions ?? []} />
      {choice === undefined ? (
        <p className="panel pad">{renderIn(language, noFieldText())}</p>
      ) : query.data === undefined ? (
        <PendingPart query={query} className="panel pad" paragraph={{ rows: 8, width: '100%' }} />
      ) : (
        <>
          <QueryError query={query} />
          <Result cycle={query.data} />
        </>
      )}
    </>
  );
}

function FieldChoice({
  summary,
  choice,
}: {
  readonly summary: ChangeSummaryPage;
  readonly choice: Choice | undefined;
}) {
  const text = lifeCycleTexts.useText();
  const put = usePutAddress('push');
  const { channel, chaincode, lifeCycles, columns } = summary;
  const all = [...lifeCycles, ...columns.map((field) => ({ kind: null, field, q: '' }))].map(({ kind, field, q }) => ({
    field,
    q,
    label: userText(kind === null ? field : `${kind} · ${field}`),
  }));
  const distinct = [...Map.groupBy(all, ({ label }) => label).values()].map(([first]) => first!);
  const isChosen = ({ field, q }: Choice) => field === choice?.field && q === choice.q;
  const choose = ({ field, q }: Choice) => put({ channel, chaincode, field, q: q || null });
  const offered = distinct.slice(0, Math.min(OFFERED, lifeCycles.length));
  const others = distinct.slice(offered.length);
  return (
    <section className="panel pad chips" aria-label={text('lifeCycleOf')}>
      <span className="muted">{text('lifeCycleOf')}</span>
      {offered.map((one) => (
        <button key={one.label} type="button" className="chip" aria-pressed={isChosen(one)} onClick={() => choose(one)}>
          <bdi>{one.label}</bdi>
        </button>
      ))}
      <Select
        showSearch
        className="life-field"
        aria-label={text('otherField')}
        placeholder={text('otherField')}
        popupMatchSelectWidth={false}
        value={others.find(isChosen)?.label ?? null}
        options={others.map(({ label }) => ({ value: label }))}
        onChange={(label) => choose(others.find((one) => one.label === label)!)}
      />
    </section>
  );
}

function Result({ cycle }: { readonly cycle: LifeCycle }) {
  const text = lifeCycleTexts.useText();
  const { language } = useWording();
  const problem = noLifeCycleText({ ...cycle, field: userText(cycle.field ?? '') });
  if (problem !== null) {
    return <p className="panel pad">{renderIn(language, problem)}</p>;
  }
  return (
    <div className="life-panels">
      <section className="panel pad stack" aria-label={text('lifeCycle')}>
        <h2>
          <bdi>{userText(cycle.field ?? '')}</bdi> <small className="muted mono">{userText(cycle.q)}</small>
        </h2>
        <p className="muted">{text('legend')}</p>
        <LifeCycleDrawing cycle={cycle} />
      </section>
      <div className="stack">
        <TransitionTable cycle={cycle} />
        <WaitingRecords cycle={cycle} />
      </div>
    </div>
  );
}
