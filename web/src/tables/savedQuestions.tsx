import { Button } from 'antd';
import { Link } from 'react-router';
import type { Question } from '#ledger/questions/question.ts';
import { questionText } from '#ledger/questions/questionText.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { useSavedQuestionChange, useSavedQuestions } from '../shared/api/savedQuestions.ts';
import { InlineError, QueryError } from '../shared/parts/inlineError.tsx';
import { keepingTexts } from './keepingTexts.ts';
import { worded } from './labels.ts';
import './savedQuestions.css';

export function SaveButton({ question }: { readonly question: Question }) {
  // The key keeps the refusal of one question from staying under the next.
  return <SaveButtonOf key={JSON.stringify(question)} question={question} />;
}

function SaveButtonOf({ question }: { readonly question: Question }) {
  const text = keepingTexts.useText();
  const { data: list } = useSavedQuestions();
  const save = useSavedQuestionChange('saveQuestion');
  // The page and the server both read questions with the schema, which puts their fields into one order.
  const isSaved = list?.items.some((one) => JSON.stringify(one.question) === JSON.stringify(question)) === true;
  return (
    <>
      <Button disabled={isSaved} loading={save.isPending} onClick={() => save.mutate({ body: { question } })}>
        {text(isSaved ? 'isSaved' : 'save')}
      </Button>
      {save.isError && (
        <div className="save-refusal">
          <InlineError error={save.error} />
        </div>
      )}
    </>
  );
}

/** The account's saved questions. Each is named by its sentence. */
export function SavedQuestions() {
  const text = keepingTexts.useText();
  const query = useSavedQuestions();
  const remove = useSavedQuestionChange('removeSavedQuestion');
  const { data: list } = query;
  if (list === undefined || list.items.length === 0) {
    return <QueryError query={query} />;
  }
  return (
    <section className="panel pad stack saved-questions">
      <h2>{text(list.isShared ? 'shared' : 'saved')}</h2>
      <ul>
        {list.items.map(({ id, question }) => (
          <li key={id}>
            <Link id={`saved-${id}`} to={questionPath(question)}>
              {worded(questionText(question))}
            </Link>
            {list.maySave && (
              <Button size="small" aria-describedby={`saved-${id}`} onClick={() => remove.mutate({ body: { id } })}>
                {text('remove')}
              </Button>
            )}
          </li>
        ))}
      </ul>
      {remove.isError && <InlineError error={remove.error} />}
    </section>
  );
}
