import { Button } from 'antd';
import { Link } from 'react-router';
import type { Question } from '#ledger/questions/question.ts';
import { questionText } from '#ledger/questions/questionText.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { useSavedQuestionChange, useSavedQuestions } from '../shared/api/savedQuestions.ts';
import { useGivenNames } from '../shared/contents/useGivenNames.ts';
import { InlineError, QueryError } from '../shared/parts/inlineError.tsx';
import { keepingTexts } from './keepingTexts.ts';
import { worded } from './labels.ts';
import { questionId } from './tableIdentity.ts';
import './savedQuestions.css';

interface SaveProps {
  /** As the address has it. */
  readonly question: Question;
  /** With the selectors of its tables, which is the form that the server keeps. */
  readonly settled: Question;
}

export function SaveButton(props: SaveProps) {
  // The key keeps the refusal of one question from staying under the next.
  return <SaveButtonOf key={JSON.stringify(props.question)} {...props} />;
}

function SaveButtonOf({ question, settled }: SaveProps) {
  const text = keepingTexts.useText();
  const { data: list } = useSavedQuestions();
  const save = useSavedQuestionChange('saveQuestion');
  const forms = new Set([question, settled].map(questionId));
  const isSaved = list?.items.some((one) => forms.has(questionId(one.question))) === true;
  return (
    <>
      <Button disabled={isSaved} loading={save.isPending} onClick={() => save.mutate({ body: { question: settled } })}>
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

const Sentence = ({ question }: { readonly question: Question }) => worded(questionText(useGivenNames(question).shown));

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
              <Sentence question={question} />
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
