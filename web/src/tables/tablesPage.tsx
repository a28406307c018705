import '../shared/model/withoutEval.ts';
import { useRef, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { Question } from '#ledger/questions/question.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { NoValues } from '../shared/contents/noValues.tsx';
import { ErrorAlert } from '../shared/parts/errorAlert.tsx';
import { PendingPart, QueryError } from '../shared/parts/inlineError.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { useSession } from '../shared/session/useSession.ts';
import { AnswerView } from './answerView.tsx';
import { Builder } from './builder.tsx';
import { type Draft, finished, isUnfinished, readQuestion } from './draft.ts';
import { Differences, FormerAddress } from './formerAddresses/formerAddress.tsx';
import type { QuickStep } from './quickSteps.ts';
import { SavedQuestions } from './savedQuestions.tsx';
import { TableList } from './tableList.tsx';
import { useTables } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';
import './tables.css';

/** `/tables?question=…`: a question about the tables of chaincodes, or the list of these tables. */
export function TablesPage() {
  usePageTitle(tablesTexts.useText()('title'));
  const session = useSession();
  if (session.data === undefined) {
    return <PendingPart query={session} className="panel pad" />;
  }
  // Nothing is requested without the right, because each refusal would be an entry in the audit trail.
  return session.data.contents ? <Tables /> : <NoValues reason="no_right" />;
}

function Tables() {
  const text = tablesTexts.useText();
  const [params] = useSearchParams();
  const list = useTables();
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
      {list.data?.items.length === 0 && <NoValues reason="not_stored" />}
    </div>
  );
}

/** The address has the finished steps. The unfinished ones stay here, until the address changes to another question. */
function QuestionView({
  question,
  list,
}: {
  readonly question: Question;
  readonly list: ReturnType<typeof useTables>;
}) {
  const text = tablesTexts.useText();
  const put = usePutAddress('push');
  const address = JSON.stringify(question);
  // `seen` lags behind `written` until the router has followed a change.
  const fresh = { draft: question, written: address, seen: address, isRefused: false };
  const [state, setState] = useState(fresh);
  if (state.seen !== address) {
    setState(state.written === address ? { ...state, seen: address } : fresh);
  }
  const change = (draft: Draft) => {
    // The schema also puts the fields into one order.
    const { data: next } = Question.safeParse(finished({ ...draft, undecided: undefined }));
    const written = next === undefined ? state.written : JSON.stringify(next);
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
        <Builder draft={state.draft} tables={list.data?.items ?? []} onChange={change} />
        {state.isRefused && <ErrorAlert>{text('tooLarge')}</ErrorAlert>}
      </section>
      <AnswerView question={question} onStep={takeStep} />
    </div>
  );
}
