import { Select } from 'antd';
import { useState } from 'react';
import { SUMMARY_FIELDS } from '#ledger/tables/transactionFields.ts';
import type { FieldList } from '../../../server/sums/schemas.ts';
import { paths } from '../shared/api/client.ts';
import type { TraceListQuery } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { userText } from '../shared/model/userText.ts';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { useSession } from '../shared/session/useSession.ts';
import { sumTexts } from '../shared/sums/texts.ts';
import { type FieldChoice, isGrouped } from './useFieldChoice.ts';

interface Props {
  readonly choice: FieldChoice;
  /** Null while the search is loading or has failed. */
  readonly conditions: TraceListQuery | null;
}

/** Chooses columns, groups and a sum. It offers the fields of the newest matches, and accepts any other name. */
export function FieldChoices({ choice, conditions }: Props) {
  const text = sumTexts.useText();
  const put = usePutAddress('push');
  const mayRead = useSession().data?.contents === true;
  const [opened, setOpened] = useState<keyof FieldChoice | null>(null);
  const path = paths.ofSearch('fields', conditions ?? {});
  // The fields are loaded only on demand, because reading contents enters the audit trail.
  const fields = useApi<FieldList>(['fields', path], () => path, { enabled: mayRead && opened !== null });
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
      {select('groupBy', all)}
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
