import { Button } from 'antd';
import { useState } from 'react';
import { useSearchParams } from 'react-router';
import { useRules } from '../shared/api/rules.ts';
import { ErrorAlert } from '../shared/parts/errorAlert.tsx';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { PendingPage } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { questionRuleTexts } from './questionTexts.ts';
import { type Draft, editingOf, QuestionRuleForm, RuleForm } from './ruleForm.tsx';
import { RulePanel } from './rulePanel.tsx';
import { ruleQuestionOf } from './ruleQuestion.tsx';
import './rules.css';
import { ruleTexts } from '../shared/rules/texts.ts';

/** `/rules?rule=ID`, or for a new one `/rules?search=…&changes=CHAINCODE&channel=…` or `/rules?question=…`: custom rules with their findings. */
export function RulesPage() {
  const text = ruleTexts.useText();
  const questionText = questionRuleTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const list = useRules();
  const [search, chaincode, channel] = [params.get('search'), params.get('changes'), params.get('channel')];
  const changes = chaincode && channel ? { changes: { channel, chaincode } } : {};
  const written = params.get('question');
  const asked = written === null ? null : ruleQuestionOf(written);
  const [draft, setDraft] = useState<Draft | null>(
    asked ? { search: '', question: asked.question } : search === null ? null : { search, ...changes },
  );
  usePageTitle(text('pageTitle'));
  if (list.data === undefined) {
    return <PendingPage query={list} paragraph={{ rows: 6 }} />;
  }
  const { items, decider } = list.data;
  const edited = items.find(({ id }) => id === draft?.replaces);
  const form = draft && { draft: edited === undefined ? draft : editingOf(edited), decider };
  const close = () => {
    setDraft(null);
    put({ search: null, changes: null, channel: null, question: null });
  };
  const open = (rule: Draft) => {
    setDraft(rule);
    window.scrollTo(0, 0);
  };
  return (
    <div className="rules-page">
      <div className="rule-head">
        <h1>{text('title')}</h1>
        <p className="muted rule-state">{text('intro')}</p>
        {draft === null && (
          <Button type="primary" onClick={() => setDraft({ search: '' })}>
            {text('newRule')}
          </Button>
        )}
      </div>
      <QueryError query={list} />
      {written !== null && asked === null && <ErrorAlert>{questionText('unreadable')}</ErrorAlert>}
      {form !== null &&
        (form.draft.question === undefined ? (
          <RuleForm key={JSON.stringify(draft)} {...form} onClose={close} />
        ) : (
          <QuestionRuleForm
            key={JSON.stringify(draft)}
            {...form}
            wasPinned={asked?.wasPinned === true && edited === undefined}
            onClose={close}
          />
        ))}
      {items.length === 0 && draft === null && <p className="panel pad">{text('none')}</p>}
      {items.map((rule) => (
        <RulePanel
          key={rule.id}
          rule={rule}
          decider={decider}
          isWanted={rule.id === params.get('rule')}
          onDraft={open}
        />
      ))}
    </div>
  );
}
