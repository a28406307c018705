import { Alert, Button, Form, Modal, Tag } from 'antd';
import { useEffect, useRef, useState } from 'react';
import { Link } from 'react-router';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { statePath } from '#trace/pagePaths.ts';
import { type ListedRule, type RuleList, useRuleChange } from '../shared/api/rules.ts';
import { useSeen } from '../shared/api/useSeen.ts';
import { DecidedBy } from '../shared/decisions/decisionHistory.tsx';
import { SEVERITY_SYMBOLS, severityWord } from '../shared/model/outcome.ts';
import { parseDuration } from '../shared/model/parseQuery.ts';
import { searchPath } from '../shared/model/paths.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatDuration, formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { useNameField } from '../shared/decisions/useNameField.tsx';
import { questionRuleTexts } from './questionTexts.ts';
import { type Draft, editingOf, placeWords } from './ruleForm.tsx';
import { RuleOutcomeView } from './ruleOutcome.tsx';
import { RuleQuestion } from './ruleQuestion.tsx';
import { ruleTexts } from '../shared/rules/texts.ts';

interface Props {
  readonly rule: ListedRule;
  readonly decider: RuleList['decider'];
  /** Whether the URL names this rule, as an alert's link does. */
  readonly isWanted: boolean;
  readonly onDraft: (draft: Draft) => void;
}

/** A rule that has failed, or that could not judge everything, must not read as one without matches. */
function stateOf({ outcome, hasFailed }: ListedRule) {
  if (outcome !== null && outcome.open > 0) {
    return 'open';
  }
  if (outcome === null || hasFailed) {
    return 'unknown';
  }
  const { total, omissions = [], answer: { cannotTell = 0, undecidedGroups = 0 } = {} } = outcome;
  return omissions.length + cannotTell + undecidedGroups > 0
    ? 'inconclusive'
    : total > 0
      ? 'allAcknowledged'
      : 'noFindings';
}

/** A rule in words, with its findings. */
export function RulePanel({ rule, decider, isWanted, onDraft }: Props) {
  const text = ruleTexts.useText();
  const questionText = questionRuleTexts.useText();
  const [isRemoving, setRemoving] = useState(false);
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    if (isWanted) {
      panel.current?.scrollIntoView({ block: 'nearest' });
    }
  }, [isWanted]);
  const { id, name, search, changes, question, severity, threshold, from, scope, saved, author, outcome, refusal } =
    rule;
  const copy = { search, changes, question, severity, threshold };
  const matchesPath = changes ? statePath(changes, { view: 'changes', q: search }) : searchPath(search);
  const mayChange = decider.mayDecide && saved !== null;
  const limits = [...(scope.organizations ?? []), ...(scope.channels ?? [])].join(', ');
  return (
    <article ref={panel} className={`panel pad own-rule${isWanted ? ' wanted' : ''}`} aria-labelledby={`rule-${id}`}>
      <div className="rule-head">
        <h2 id={`rule-${id}`}>{userText(name)}</h2>
        <Tag>
          <span aria-hidden="true">{SEVERITY_SYMBOLS[severity]}</span> {severityWord(severity)}
        </Tag>
        <b className="rule-state">{text(stateOf(rule), { count: outcome?.open ?? 0 })}</b>
        {mayChange && (
          <Button size="small" onClick={() => onDraft(editingOf(rule))}>
            {text('edit')}
          </Button>
        )}
        <Button size="small" onClick={() => onDraft(copy)}>
          {text('copy')}
        </Button>
        {mayChange && (
          <Button size="small" onClick={() => setRemoving(true)}>
            {text('remove')}
          </Button>
        )}
      </div>
      {question !== undefined ? (
        <RuleQuestion question={question} />
      ) : (
        <p>
          {threshold === undefined
            ? text('eachMatch')
            : text(threshold.sum === undefined ? 'threshold' : 'sumThreshold', {
                field: userText(threshold.sum ?? ''),
                amount: formatDecimal(String(threshold.moreThan)),
                count: threshold.moreThan,
                per: text(threshold.per),
                within: formatDuration(parseDuration(threshold.within)),
              })}{' '}
          <Link to={matchesPath}>{search === '' ? text('anyTransaction') : <code>{userText(search)}</code>}</Link>
        </p>
      )}
      <p className="muted rule-facts">
        {author === null ? (
          <span>{text('ofFile')}</span>
        ) : (
          <span>
            {text('savedBy')} <DecidedBy entry={author} />
          </span>
        )}
        {saved !== null && saved.at !== author?.at && (
          <span>
            {text('editedBy')} <DecidedBy entry={saved} />
          </span>
        )}
        {from !== null && <span>{text('since', { time: formatMinute(from) })}</span>}
        {rule.usesContents && <span>{changes ? text('changesOf', placeWords(changes)) : text('usesContents')}</span>}
        {threshold?.everyWrite === true && <span>{text('countsEveryWrite')}</span>}
        {limits !== '' && <span>{text('limited', { limits: userText(limits) })}</span>}
        {!rule.isNameSent && limits === '' && <span>{text(saved === null ? 'unnamedInFile' : 'unnamed')}</span>}
        <span className="mono">{id}</span>
      </p>
      {rule.hasFailed && (
        <Alert
          type="error"
          title={question ? questionText('refused') : text('failed')}
          description={refusal && serverText(refusal.message, refusal.translations).text}
        />
      )}
      {outcome !== null && <RuleOutcomeView outcome={outcome} question={question} isSaved />}
      {isRemoving && <RemoveDialog rule={rule} decider={decider} onClose={() => setRemoving(false)} />}
    </article>
  );
}

function RemoveDialog({ rule, decider, onClose }: Pick<Props, 'rule' | 'decider'> & { readonly onClose: () => void }) {
  const text = ruleTexts.useText();
  const { field, by } = useNameField(decider);
  const remove = useRuleChange('removeRule');
  const seen = useSeen(rule.saved?.at, remove.error);
  return (
    <Modal
      open
      title={text('removeQuestion', { name: userText(rule.name) })}
      closable={false}
      okText={text('remove')}
      cancelText={text('cancel')}
      okButtonProps={{ disabled: by === null, loading: remove.isPending }}
      onOk={() => remove.mutate({ body: { id: rule.id, seen, ...by } }, { onSuccess: onClose })}
      onCancel={onClose}
    >
      <Form layout="vertical">{field}</Form>
      {remove.isError && <InlineError error={remove.error} />}
    </Modal>
  );
}
