import { Alert, Button, Checkbox, Form, Input, InputNumber, Segmented, Select, Space } from 'antd';
import { useId, useState } from 'react';
import {
  type ListedRule,
  type NewRule,
  type RuleList,
  type RulePreviewQuery,
  useRuleChange,
  useRulePreview,
} from '../shared/api/rules.ts';
import { useSeen } from '../shared/api/useSeen.ts';
import { severityWord } from '../shared/model/outcome.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { useEdits } from '../shared/parts/useEdits.ts';
import { useNameField } from '../shared/decisions/useNameField.tsx';
import { questionRuleTexts } from './questionTexts.ts';
import { RuleOutcomeView } from './ruleOutcome.tsx';
import { RuleQuestion } from './ruleQuestion.tsx';
import { ruleTexts } from '../shared/rules/texts.ts';

export type Draft = Partial<NewRule> & { readonly search: string };
type Threshold = NonNullable<NewRule['threshold']>;

const USUAL = {
  each: undefined,
  many: { moreThan: 10, within: '1h', per: 'client' },
  large: { moreThan: '10000', sum: 'event.value', within: '1d', per: 'client' },
} as const satisfies Record<string, Threshold | undefined>;
const GROUPS = ['client', 'organization', 'all'] as const;
const SEVERITIES = ['info', 'warning', 'error', 'critical'] as const;

export const placeWords = ({ channel, chaincode }: NonNullable<NewRule['changes']>) => ({
  channel: userText(channel),
  chaincode: userText(chaincode),
});

export function editingOf({
  id,
  name,
  search,
  changes,
  question,
  severity,
  threshold,
  from,
  saved,
}: ListedRule): Draft {
  return {
    name,
    search,
    changes,
    question,
    severity,
    threshold,
    includesPast: from === null,
    replaces: id,
    seen: saved?.at,
  };
}

interface Props {
  readonly draft: Draft;
  readonly decider: RuleList['decider'];
  readonly onClose: () => void;
}

/** The form for a new or edited rule. The rule can be saved once the preview of its past matches is shown. */
export function RuleForm({ draft, decider, onClose }: Props) {
  const text = ruleTexts.useText();
  const id = useId();
  const [search, setSearch] = useState(draft.search);
  const [threshold, setThreshold] = useState(draft.threshold);
  const { changes } = draft;
  const add = useRuleChange('addRule');
  const seen = useSeen(draft.seen, add.error);
  // After the person was told that the rule is gone, the form saves a new one.
  const replaces = seen === null ? undefined : draft.replaces;
  const query: RulePreviewQuery = {
    ...(search.trim() !== '' && { search: search.trim() }),
    ...(changes && { changes: changes.chaincode, channel: changes.channel }),
    ...threshold,
  };
  const kinds = changes ? (['each', 'many'] as const) : (['each', 'many', 'large'] as const);
  const [asked, setAsked] = useState(draft.search === '' && draft.threshold === undefined ? null : query);
  const preview = useRulePreview(asked);
  const isCurrent = JSON.stringify(asked) === JSON.stringify(query);
  const outcome = isCurrent ? preview.data : undefined;
  return (
    <section className="panel pad rule-form" aria-labelledby={`${id}title`}>
      <h2 id={`${id}title`}>{text(replaces === undefined ? 'newRule' : 'editRule')}</h2>
      <Form layout="vertical" onFinish={() => (isCurrent ? void preview.refetch() : setAsked(query))}>
        <Form.Item
          label={changes ? text('changesOf', placeWords(changes)) : text('search')}
          htmlFor={`${id}search`}
          extra={text(changes ? 'changesHint' : 'searchHint')}
        >
          <Input
            id={`${id}search`}
            value={search}
            maxLength={1000}
            onChange={({ target }) => setSearch(target.value)}
          />
        </Form.Item>
        <div className="rule-fields">
          <Form.Item label={text('raise')}>
            <Segmented<keyof typeof USUAL>
              aria-label={text('raise')}
              value={threshold === undefined ? 'each' : threshold.sum === undefined ? 'many' : 'large'}
              options={kinds.map((value) => ({ value, label: text(value) }))}
              onChange={(value) => setThreshold(USUAL[value])}
            />
          </Form.Item>
          {threshold !== undefined && <ThresholdFields value={threshold} onChange={setThreshold} />}
        </div>
        {threshold?.sum !== undefined && (
          <Form.Item extra={text('sumRules')}>
            <Checkbox
              checked={threshold.everyWrite === true}
              onChange={({ target }) => setThreshold({ ...threshold, everyWrite: target.checked || undefined })}
            >
              {text('everyWrite')}
            </Checkbox>
          </Form.Item>
        )}
        <Space wrap>
          <Button type={outcome === undefined ? 'primary' : 'default'} htmlType="submit" loading={preview.isFetching}>
            {text('preview')}
          </Button>
          <Button onClick={onClose}>{text('cancel')}</Button>
          {outcome === undefined && <span className="muted">{text('previewFirst')}</span>}
        </Space>
      </Form>
      {isCurrent && preview.isError && <InlineError error={preview.error} />}
      {outcome !== undefined && (
        <>
          <h3>{text('past')}</h3>
          <output>{text('pastOutcome', { matches: outcome.matches, total: outcome.total })}</output>
          <RuleOutcomeView outcome={outcome} isSaved={false} />
        </>
      )}
      {/* The form stays mounted while it is hidden, so that the typed name survives a change of the search. */}
      <div hidden={outcome === undefined}>
        {decider.mayDecide ? (
          <SaveForm
            draft={{ ...draft, search, threshold, replaces, seen }}
            add={add}
            decider={decider}
            onClose={onClose}
          />
        ) : (
          <p className="muted">{text('onlyOperators')}</p>
        )}
      </div>
    </section>
  );
}

/** The form for a rule on a question. It needs no preview, because the page Tables shows the answer. */
export function QuestionRuleForm({ draft, decider, onClose, wasPinned }: Props & { readonly wasPinned: boolean }) {
  const text = ruleTexts.useText();
  const questionText = questionRuleTexts.useText();
  const id = useId();
  const add = useRuleChange('addRule');
  const seen = useSeen(draft.seen, add.error);
  const replaces = seen === null ? undefined : draft.replaces;
  return (
    <section className="panel pad rule-form" aria-labelledby={id}>
      <div className="rule-head">
        <h2 id={id} className="rule-state">
          {text(replaces === undefined ? 'newRule' : 'editRule')}
        </h2>
        <Button onClick={onClose}>{text('cancel')}</Button>
      </div>
      <RuleQuestion question={draft.question!} />
      {wasPinned && <Alert type="info" title={questionText('unpinned')} />}
      <p className="muted">{questionText('explained')}</p>
      {decider.mayDecide ? (
        <SaveForm draft={{ ...draft, replaces, seen }} add={add} decider={decider} onClose={onClose} />
      ) : (
        <p className="muted">{text('onlyOperators')}</p>
      )}
    </section>
  );
}

function ThresholdFields({
  value,
  onChange,
}: {
  readonly value: Threshold;
  readonly onChange: (next: Threshold) => void;
}) {
  const text = ruleTexts.useText();
  const id = useId();
  return (
    <>
      {value.sum !== undefined && (
        <Form.Item label={text('sum')} htmlFor={`${id}sum`} extra={text('sumHint')}>
          <Input
            id={`${id}sum`}
            value={value.sum}
            maxLength={200}
            onChange={({ target }) => onChange({ ...value, sum: target.value })}
          />
        </Form.Item>
      )}
      <Form.Item label={text('moreThan')} htmlFor={`${id}count`}>
        <InputNumber
          id={`${id}count`}
          {...(value.sum === undefined
            ? { min: 1, max: 10_000, precision: 0 }
            : { min: 0, stringMode: true, style: { width: 180 } })}
          value={value.moreThan}
          onChange={(moreThan) => moreThan !== null && onChange({ ...value, moreThan })}
        />
      </Form.Item>
      <Form.Item label={text('per')} htmlFor={`${id}per`}>
        <Select
          id={`${id}per`}
          className="rule-select"
          value={value.per}
          options={GROUPS.map((per) => ({ value: per, label: text(per) }))}
          onChange={(per) => onChange({ ...value, per })}
        />
      </Form.Item>
      <Form.Item label={text('within')} htmlFor={`${id}within`} extra="15min, 1h, 7d">
        <Input
          id={`${id}within`}
          value={value.within}
          maxLength={20}
          onChange={({ target }) => onChange({ ...value, within: target.value })}
        />
      </Form.Item>
    </>
  );
}

function SaveForm({
  draft,
  add,
  decider,
  onClose,
}: Props & { readonly add: ReturnType<typeof useRuleChange<'addRule'>> }) {
  const text = ruleTexts.useText();
  const id = useId();
  const questionText = questionRuleTexts.useText();
  const [{ name, severity, includesPast }, edit] = useEdits({
    name: draft.name ?? '',
    severity: draft.severity ?? 'warning',
    includesPast: draft.includesPast ?? false,
  });
  const { field, by } = useNameField(decider);
  // The API refuses an empty text, and a rule with a threshold or a question needs no search.
  const search = draft.search || undefined;
  const save = () =>
    add.mutate({ body: { ...draft, search, name, severity, includesPast, ...by } }, { onSuccess: onClose });
  return (
    <Form layout="vertical" onFinish={save}>
      <div className="rule-fields">
        <Form.Item label={text('name')} htmlFor={`${id}name`} extra={text('nameHint')}>
          <Input
            id={`${id}name`}
            value={name}
            maxLength={100}
            onChange={({ target }) => edit({ name: target.value })}
          />
        </Form.Item>
        <Form.Item label={text('severity')} htmlFor={`${id}severity`}>
          <Select
            id={`${id}severity`}
            className="rule-select"
            value={severity}
            options={SEVERITIES.map((value) => ({ value, label: severityWord(value) }))}
            onChange={(value) => edit({ severity: value })}
          />
        </Form.Item>
        {field}
      </div>
      {add.isError && <InlineError error={add.error} />}
      <Space wrap size="middle">
        <Button type="primary" htmlType="submit" loading={add.isPending} disabled={by === null || name.trim() === ''}>
          {text('save')}
        </Button>
        <Checkbox checked={includesPast} onChange={({ target }) => edit({ includesPast: target.checked })}>
          {draft.question ? questionText('includesPast') : text('includesPast')}
        </Checkbox>
      </Space>
    </Form>
  );
}
