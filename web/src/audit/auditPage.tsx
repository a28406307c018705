import { Button, Input, Segmented, Select } from 'antd';
import { useState } from 'react';
import { useSearchParams } from 'react-router';
import { addressOf } from '../shared/api/client.ts';
import type { RegisterKind, RegisterState } from '../shared/api/types.ts';
import { withKind } from '../shared/model/kindParameter.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { PendingPage } from '../shared/parts/states.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import './audit.css';
import { AddForm } from './addForm.tsx';
import { ChangeList } from './changeList.tsx';
import { FileForm } from './fileForm.tsx';
import { REGISTER_KINDS } from './model/registerItem.ts';
import {
  isUnseen,
  type List,
  LISTS,
  readFilter,
  registeredRows,
  type RegisterFilter,
  uncompared,
  unregisteredRows,
} from './model/registerRows.ts';
import { RegisteredTable } from './registeredTable.tsx';
import { useRegister } from './registerQueries.ts';
import { SeenForm } from './seenForm.tsx';
import { auditTexts } from './texts.ts';
import { UnregisteredTable } from './unregisteredTable.tsx';

const LIST_TEXTS = {
  unregistered: 'showUnregistered',
  registered: 'showRegistered',
  unseen: 'showUnseen',
  changes: 'showChanges',
} as const;
const KINDS_TEXTS = {
  organization: 'organizations',
  identity: 'identities',
  chaincode: 'chaincodes',
  function: 'functions',
} as const;

/** `/audit?show=registered&kind=identity&q=ann`: the expected participants of the network, and the unregistered ones. */
export function AuditPage() {
  const register = useRegister();
  if (register.data === undefined) {
    return <PendingPage query={register} paragraph={{ rows: 8 }} />;
  }
  return (
    <>
      <QueryError query={register} />
      <Head register={register.data} />
      <Lists register={register.data} />
    </>
  );
}

type Open = 'add' | 'addFile' | 'addSeen' | null;

function Head({ register }: { readonly register: RegisterState }) {
  const text = auditTexts.useText();
  const [open, setOpen] = useState<Open>(null);
  const close = () => setOpen(null);
  const form = { register, onClose: close };
  return (
    <section className="panel pad page-head">
      <RegisterSummary register={register} />
      <div className="audit-actions">
        {register.mayChange &&
          (['addSeen', 'addFile', 'add'] as const).map((action) => (
            <Button
              key={action}
              type={register.items.length === 0 && action === 'addSeen' ? 'primary' : 'default'}
              aria-expanded={open === action}
              onClick={() => setOpen(open === action ? null : action)}
            >
              {text(action)}
            </Button>
          ))}
        {register.items.length > 0 && (
          <Button href={addressOf('exportRegister', {})} download>
            {text('download')}
          </Button>
        )}
      </div>
      {!register.mayChange && <p className="muted">{text('onlyOperators')}</p>}
      {open === 'add' && <AddForm {...form} />}
      {open === 'addFile' && <FileForm {...form} />}
      {open === 'addSeen' && <SeenForm {...form} />}
    </section>
  );
}

function RegisterSummary({ register }: { readonly register: RegisterState }) {
  const text = auditTexts.useText();
  const unexpected = register.unregistered.filter(({ isUnexpected }) => isUnexpected).length;
  const missing = uncompared(register);
  if (register.items.length === 0) {
    return (
      <p className="audit-summary">
        <b>{text('empty')}</b> {text('plain')}
      </p>
    );
  }
  return (
    <div className="audit-summary">
      <p>
        {unexpected > 0 ? (
          <b className="warn-text">
            <span aria-hidden="true">⚠</span> {text('unexpected', { count: unexpected })}
          </b>
        ) : (
          <b className="good-text">
            <span aria-hidden="true">✔</span> {text('allExpected')}
          </b>
        )}
      </p>
      {missing.length > 0 && (
        <p className="muted">
          {text('notCompared', { kinds: missing.map((kind) => text(KINDS_TEXTS[kind])).join(', ') })}
        </p>
      )}
      {register.unidentified > 0 && <p className="muted">{text('unidentified', { count: register.unidentified })}</p>}
    </div>
  );
}

function Lists({ register }: { readonly register: RegisterState }) {
  const text = auditTexts.useText();
  const [params] = useSearchParams();
  const filter = readFilter(params);
  const counts: Readonly<Record<List, number | null>> = {
    unregistered: register.unregistered.length,
    registered: register.items.length,
    unseen: register.items.filter(isUnseen).length,
    changes: null,
  };
  return (
    <section className="panel" aria-label={text(LIST_TEXTS[filter.list])}>
      <Choices filter={filter} counts={counts} />
      {filter.list === 'changes' && <ChangeList />}
      {filter.list === 'unregistered' && (
        <UnregisteredTable
          key={`${filter.kind} ${filter.text}`}
          rows={unregisteredRows(register.unregistered, filter)}
          register={register}
        />
      )}
      {(filter.list === 'registered' || filter.list === 'unseen') && (
        <RegisteredTable
          key={`${filter.list} ${filter.kind} ${filter.text}`}
          rows={registeredRows(register.items, filter)}
          register={register}
          nothing={
            counts[filter.list] === 0
              ? filter.list === 'unseen' && register.items.length > 0
                ? 'noneUnseen'
                : 'noneRegistered'
              : 'noMatch'
          }
        />
      )}
    </section>
  );
}

interface ChoicesProps {
  readonly filter: RegisterFilter;
  readonly counts: Readonly<Record<List, number | null>>;
}

function Choices({ filter: { list, kind, text: words }, counts }: ChoicesProps) {
  const text = auditTexts.useText();
  const put = usePutAddress();
  return (
    <div className="audit-choices">
      <Segmented<List>
        aria-label={text('show')}
        value={list}
        onChange={(value) => put({ show: value === 'unregistered' ? null : value })}
        options={LISTS.map((value) => ({
          value,
          label: (
            <>
              {text(LIST_TEXTS[value])} {counts[value] !== null && <span className="count">{counts[value]}</span>}
            </>
          ),
        }))}
      />
      {list !== 'changes' && (
        <>
          <Select<RegisterKind | ''>
            aria-label={text('kind')}
            value={kind ?? ''}
            onChange={(value) => put({ kind: withKind(window.location.search, REGISTER_KINDS, value) })}
            options={[
              { value: '', label: text('anyKind') },
              ...REGISTER_KINDS.map((value) => ({ value, label: text(value) })),
            ]}
            popupMatchSelectWidth={false}
          />
          <Input
            type="search"
            aria-label={text('filter')}
            placeholder={text('filter')}
            defaultValue={words}
            allowClear
            onChange={({ target }) => put({ q: target.value === '' ? null : target.value })}
          />
        </>
      )}
    </div>
  );
}
