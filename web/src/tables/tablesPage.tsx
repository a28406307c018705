import '../shared/model/withoutEval.ts';
import { useRef, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { Question } from '#ledger/questions/question.ts';
import { questionPath } from '#trace/pagePaths.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { NoValues } from '../shared/contents/noValues.tsx';
import { Omissions } from '../shared/contents/omissions.tsx';
import { ErrorAlert } from '../shared/parts/errorAlert.tsx';
import { PendingPart, QueryError } from '../shared/parts/inlineError.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { useSession } from '../shared/session/useSession.ts';
import { AnswerView } from './answerView.tsx';
import { Builder } from './builder.tsx';
import { type Draft, finished, isUnfinished, readQuestion } from './draft.ts';
import { TableEditing } from './editing/tableEditing.tsx';
import { Differences, FormerAddress } from './formerAddresses/formerAddress.tsx';
import type { QuickStep } from './quickSteps.ts';
import { SavedQuestions } from './savedQuestions.tsx';
import { withSelectors } from './tableIdentity.ts';
import { TableList } from './tableList.tsx';
import { useTables } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';
import { useAskedAnswer } from './useAskedAnswer.ts';
import './tables.css';

/** `/tables?question=…`: a question about the tables of chaincodes, or the list of these tables. */
export function TablesPage() {
  usePageTitle(tablesTexts.useText()('title'));
  const session = useSession();
  if (session.data === undefined) {
    return <PendingPart query={session} className="panel pad" />;
  }
  // Nothing is requested without the right, because each refusal would be an entry in the audit trail.
  return session.data.contents ? <EditableTables /> : <NoValues reason="no_right" />;
}

interface ListProps {
  readonly list: ReturnType<typeof useTables>;
}

function EditableTables() {
  const list = useTables();
  return (
    <TableEditing tables={list.data?.items ?? []}>
      <Tables list={list} />
    </TableEditing>
  );
}

function Tables({ list }: ListProps) {
  const text = tablesTexts.useText();
  const [params] = useSearchParams();
  const written = params.get('question');
  const question = written === null ? undefined : readQuestion(written);
  const former = params.get('former');
  if (question !== undefined) {
    return (
      <div className="stack">
        {former !== null && <Differences address={former} />}
        <QuestionView question={question} list={list} />
      </div>
    );
  }
  if (former !== null) {
    return (
      <section className="panel pad stack">
        <div className="header-line">
          <h1>{text('tables')}</h1>
          <Link to={questionPath()}>{text('allTables')}</Link>
        </div>
        <FormerAddress address={former} />
      </section>
    );
  }
  return (
    <div className="stack">
      <section className="panel pad stack">
        <h1>{text('tables')}</h1>
        {written === null ? <p className="muted">{text('intro')}</p> : <ErrorAlert>{text('badAddress')}</ErrorAlert>}
      </section>
      <SavedQuestions />
      {list.data === undefined ? (
        <PendingPart query={list} className="panel pad" />
      ) : (
        <TableList tables={list.data.items} />
      )}
      {list.data?.items.length === 0 && <NoTables reasons={list.data.whyEmpty ?? []} />}
    </div>
  );
}

function NoTables({ reasons }: { readonly reasons: readonly Omission[] }) {
  const text = tablesTexts.useText();
  const others = reasons.filter(({ kind }) => kind !== 'contents');
  const lacksContents = others.length < reasons.length;
  return (
    <>
      {lacksContents && <NoValues reason="not_stored" />}
      {(!lacksContents || others.length > 0) && (
        <section className="panel pad stack">
          <p>{text(reasons.length === 0 ? 'noTables' : 'noKnownTables')}</p>
          <Omissions items={others} />
        </section>
      )}
    </>
  );
}

/** The address has the finished steps. The unfinished ones stay here, until the address changes to another question. */
function QuestionView({ question, list }: ListProps & { readonly question: Question }) {
  const text = tablesTexts.useText();
  const put = usePutAddress('push');
  const tables = list.data?.items ?? [];
  const asked = useAskedAnswer(question);
  const address = JSON.stringify(question);
  // `seen` lags behind `written` until the router has followed a change.
  const fresh = { draft: question, written: address, seen: address, isRefused: false };
  const [state, setState] = useState(fresh);
  if (state.seen !== address) {
    setState(state.written === address ? { ...state, seen: address } : fresh);
  }
  // The schema also puts the fields into one order.
  const addressOf = (one: Question) =>
    JSON.stringify(Question.safeParse(withSelectors(one, question, asked.settled)).data) as string | undefined;
  const change = (draft: Draft) => {
    const next = addressOf(finished({ ...draft, undecided: undefined }));
    // Gaining a selector adds no entry to the browser's history.
    const written = next === undefined || next === addressOf(readQuestion(state.written)!) ? state.written : next;
    setState({ ...state, draft, written, isRefused: next === undefined });
    if (written !== state.written) {
      put({ question: written, offset: null, former: null });
    }
  };
  const builder = useRef<HTMLElement>(null);
  const takeStep = (step: QuickStep) => {
    const draft = step(state.draft);
    change(draft);
    // A condition that still needs its value would otherwise go unnoticed above a long table.
    if (isUnfinished(draft)) {
      builder.current?.scrollIntoView();
    }
  };
  return (
    <div className="stack">
      <section ref={builder} className="panel pad stack" aria-label={text('question')}>
        <div className="header-line">
          <h1>{text('question')}</h1>
          <Link to={questionPath()}>{text('allTables')}</Link>
        </div>
        <QueryError query={list} />
        <Builder draft={state.draft} tables={tables} settledFrom={asked.settled.from} onChange={change} />
        {state.isRefused && <ErrorAlert>{text('tooLarge')}</ErrorAlert>}
      </section>
      <AnswerView question={question} asked={asked} tables={tables} onStep={takeStep} />
    </div>
  );
}
