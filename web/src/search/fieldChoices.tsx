import { Select } from 'antd';
import { useState } from 'react';
import { SUMMARY_FIELDS } from '#ledger/tables/transactionFields.ts';
import type { TraceConditions } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { userText } from '../shared/model/userText.ts';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { useSession } from '../shared/session/useSession.ts';
import { sumTexts } from './sumTexts.ts';
import { type FieldChoice, isGrouped } from './useFieldChoice.ts';

interface Props {
  readonly choice: FieldChoice;
  /** Null while the search is loading or has failed. */
  readonly conditions: TraceConditions | null;
}

/** Chooses columns, groups, and a sum, which leads to the page Tables. It offers the fields of the newest matches, and accepts any other name. */
export function FieldChoices({ choice, conditions }: Props) {
  const text = sumTexts.useText();
  const put = usePutAddress('push');
  const mayRead = useSession().data?.contents === true;
  const [opened, setOpened] = useState<keyof FieldChoice | null>(null);
  // The fields are loaded only on demand, because reading contents enters the audit trail.
  const fields = useApi(['fields', conditions], 'listFields', conditions ?? {}, {
    enabled: mayRead && opened !== null,
  });
  const items = fields.data?.items ?? [];
  const all = [...items.map(({ name }) => name), ...SUMMARY_FIELDS.keys()];
  const select = (name: keyof FieldChoice, offered: readonly string[]) => (
    <Select
      mode="tags"
      size="small"
      aria-label={text(name)}
      prefix={<span className="muted">{text(name)}</span>}
      popupMatchSelectWidth={false}
      loading={opened === name && fields.isLoading}
      open={opened === name}
      onOpenChange={(isOpen) => setOpened((before) => (isOpen ? name : before === name ? null : before))}
      value={[...choice[name]]}
      options={offered.map((value) => ({ value, label: userText(value) }))}
      onChange={(values) => {
        setOpened(null);
        put({ [name]: (name === 'sum' ? values.slice(-1) : values).join(',') || null });
      }}
    />
  );
  return (
    <div className="field-choices">
      {(mayRead || choice.column.length > 0) && !isGrouped(choice) && select('column', all)}
      {select('groupBy', [...SUMMARY_FIELDS.keys()])}
      {mayRead &&
        select(
          'sum',
          items.flatMap(({ name, hasNumbers }) => (hasNumbers ? name : [])),
        )}
      {isGrouped(choice) ? (
        <LinkButton onClick={() => put({ groupBy: null, sum: null })}>{text('showList')}</LinkButton>
      ) : (
        <LinkButton onClick={() => put({ groupBy: 'function,code' })}>{text('byFunction')}</LinkButton>
      )}
    </div>
  );
}
