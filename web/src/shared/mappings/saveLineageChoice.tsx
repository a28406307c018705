import { Button, Form, Space } from 'antd';
import type { LineageFields } from '#ledger/lineage/lineageFields.ts';
import { useSeen } from '../api/useSeen.ts';
import { useNameField } from '../decisions/useNameField.tsx';
import { formatMinute } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import { InlineError, QueryError } from '../parts/inlineError.tsx';
import './mappings.css';
import { type LineageChoice, useSavedLineageFields, useMappingChange } from './queries.ts';
import { mappingTexts } from './texts.ts';

interface Props {
  readonly channel: string;
  readonly chaincode: string;
  /** The whole choice that the page shows. Null if it shows the saved choice, or FTL's own judgement. */
  readonly fields: LineageFields | null;
  /** Is called after a choice was saved or removed. */
  readonly onSaved?: () => void;
}

const textOf = (fields: LineageFields): string =>
  JSON.stringify(
    Object.entries(fields)
      .filter(([, names]) => names?.length)
      .toSorted(([a], [b]) => a.localeCompare(b)),
  );

/** Saves the fields of lineage for all records of a chaincode, and says who saved the present ones. */
export function SaveLineageChoice(props: Props) {
  const query = useSavedLineageFields(props);
  return query.data === undefined ? <QueryError query={query} /> : <ChoiceForm {...props} stored={query.data} />;
}

function ChoiceForm({ channel, chaincode, fields, onSaved, stored }: Props & { readonly stored: LineageChoice }) {
  const text = mappingTexts.useText();
  const { decider, choice, isLimited } = stored;
  const { field, by } = useNameField(decider);
  const change = useMappingChange('saveLineageChoice', () => onSaved?.());
  const isNew = fields !== null && textOf(fields) !== textOf(choice?.fields ?? {});
  const version = choice?.saved.at ?? null;
  const seen = useSeen(isNew ? version : undefined, change.error);
  if (!isNew && choice === null && !change.isError) {
    return null;
  }
  const button = (label: 'saveChoice' | 'removeChoice', next: LineageFields | null) => (
    <Button
      type={next === null ? 'default' : 'primary'}
      disabled={by === null || change.isPending}
      onClick={() => change.mutate({ body: { channel, chaincode, fields: next, seen: isNew ? seen : version, ...by } })}
    >
      {text(label)}
    </Button>
  );
  return (
    <Form layout="vertical" className="stack screen-only">
      {choice !== null && (
        <p className="muted">
          {userText(text('choiceSaved', { by: choice.saved.by, at: formatMinute(choice.saved.at) }))}
        </p>
      )}
      {isNew && !decider.mayDecide && <p className="muted">{text('onlyOperators')}</p>}
      {decider.mayDecide && field !== null && <div className="mapping-fields">{field}</div>}
      {change.isError && <InlineError error={change.error} />}
      {decider.mayDecide && (
        <Space wrap>
          {isNew && button('saveChoice', fields)}
          {choice !== null && button('removeChoice', null)}
          {isNew && <span className="muted">{text(isLimited ? 'forLimited' : 'forAll')}</span>}
        </Space>
      )}
    </Form>
  );
}
