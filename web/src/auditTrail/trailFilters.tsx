import { Button, Input, Select } from 'antd';
import { useSearchParams } from 'react-router';
import { AUDIT_ACTIONS } from '#base/auditActions.ts';
import { addressOf } from '../shared/api/client.ts';
import type { AuditAction, AuditTrailQuery } from '../shared/api/types.ts';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { auditTrailTexts } from './texts.ts';

/** The filters, and a button that downloads all matching entries. */
export function TrailFilters({ filter }: { readonly filter: AuditTrailQuery }) {
  const text = auditTrailTexts.useText();
  const put = usePutAddress();
  const [params] = useSearchParams();
  return (
    <PlainForm
      // The form is reset if the address changes in another way, for example by Back.
      key={params.toString()}
      className="trail-filters"
      onSubmit={(field) => put({ by: field('by') || null, before: null })}
    >
      <Select<AuditAction | ''>
        aria-label={text('action')}
        value={filter.action?.[0] ?? ''}
        popupMatchSelectWidth={false}
        onChange={(value) => put({ action: value === '' ? null : value, before: null })}
        options={[
          { value: '', label: text('anyAction') },
          ...AUDIT_ACTIONS.map((value) => ({ value, label: text(value) })),
        ]}
      />
      <Input name="by" aria-label={text('by')} placeholder={text('by')} defaultValue={filter.by} maxLength={200} />
      <Button htmlType="submit">{text('show')}</Button>
      <span className="trail-exports">
        <a href={addressOf('exportAuditTrailAsCsv', filter)} download>
          {text('csv')}
        </a>
        <a href={addressOf('exportAuditTrailAsNdjson', filter)} download>
          {text('ndjson')}
        </a>
      </span>
    </PlainForm>
  );
}
