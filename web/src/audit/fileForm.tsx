import { useId, useState } from 'react';
import { Input } from 'antd';
import { useNodes } from '../shared/api/monitoring.ts';
import { busyUntil } from '../shared/busy/pendingWork.ts';
import { userText } from '../shared/model/userText.ts';
import type { FormProps } from './addForm.tsx';
import { DecisionForm } from './decisionFields.tsx';
import type { FileProblem, RegisterFile } from './model/readRegisterFile.ts';
import { auditTexts } from './texts.ts';
import { mspIdsOf } from '../shared/model/mspIds.ts';

const MAX_BYTES = 4 * 1024 * 1024;
const MAX_SHOWN = 50;
/** The maximum length of a quotation from an invalid line. */
const MAX_CHARACTERS = 60;
const COLUMNS = 'kind, name, note';

/** Reads the same file again, with the given MSP ID for names that have none. */
type Reader = (msp: string) => RegisterFile;

/** Reads a file in the browser, and shows what it contains before anything is registered. */
export function FileForm({ register, onClose }: FormProps) {
  const text = auditTexts.useText();
  const [reader, setReader] = useState<{ readonly read: Reader } | 'tooLarge' | 'unreadable' | null>(null);
  const [msp, setMsp] = useState('');
  const mspId = useId();
  const read = reader === null || typeof reader === 'string' ? null : reader.read;
  const file = read?.(msp.trim()) ?? null;
  const lacksMsp = read?.('').problems.some(({ kind }) => kind === 'identityWithoutMsp') === true;
  const known = new Set(register.items.map(({ kind, name }) => `${kind} ${name}`));
  const already = file?.items.filter(({ kind, name }) => known.has(`${kind} ${name}`)).length ?? 0;
  return (
    <DecisionForm
      needsName={register.needsName}
      action={text('preview', { count: file?.items.length ?? 0 })}
      isDisabled={(file?.items.length ?? 0) === 0}
      onClose={onClose}
      updateOf={(decision) => (file === null ? null : { what: 'add', items: file.items, ...decision })}
    >
      <div className="audit-fields">
        <label>
          {text('file')}
          <input
            type="file"
            accept=".csv,.tsv,.txt,.json,.yaml,.yml,.pem,.crt,.cer,.id,text/csv"
            onChange={({ target }) => void busyUntil(readFile(target.files?.[0]).then(setReader))}
          />
        </label>
        {lacksMsp && (
          <label htmlFor={mspId}>
            {text('mspOfNames')}
            <Input id={mspId} value={msp} maxLength={200} onChange={({ target }) => setMsp(target.value)} />
          </label>
        )}
      </div>
      <p className="muted">{text('filePlain', { columns: COLUMNS })}</p>
      {typeof reader === 'string' && (
        <p role="alert" className="bad-text">
          {text(reader)}
        </p>
      )}
      {file !== null && <Problems problems={file.problems} />}
      {file !== null && file.items.length > 0 && (
        <ul className="audit-preview" aria-label={text('preview', { count: file.items.length })}>
          {file.items.slice(0, MAX_SHOWN).map(({ kind, name, note }) => (
            <li key={`${kind} ${name}`}>
              <span className="muted">{text(kind)}</span> {userText(name)}{' '}
              {note !== undefined && <span className="muted">{userText(note)}</span>}
            </li>
          ))}
          {file.items.length > MAX_SHOWN && <li>…</li>}
        </ul>
      )}
      {file !== null && <Unseen items={file.items} />}
      {already > 0 && <p>{text('already', { count: already })}</p>}
    </DecisionForm>
  );
}

/** Lists items that were never seen. They may join later, but a misspelt name or a table's footer is more likely. */
function Unseen({ items }: Pick<RegisterFile, 'items'>) {
  const text = auditTexts.useText();
  const known = new Set(mspIdsOf(useNodes().data?.items));
  const named = items.flatMap(({ kind, name }) =>
    kind === 'organization' || kind === 'identity' ? name.split('/', 1) : [],
  );
  const unseen = known.size === 0 ? [] : [...new Set(named)].filter((msp) => !known.has(msp));
  const names = unseen.slice(0, MAX_SHOWN).map((msp) => userText(msp));
  return names.length > 0 && <p>{text('unseen', { names: names.join(', ') })}</p>;
}

function Problems({ problems }: { readonly problems: readonly FileProblem[] }) {
  const text = auditTexts.useText();
  const lines = problems.filter(({ line }) => line !== null).length;
  return (
    <div role="alert">
      {lines > 0 && <p className="bad-text">{text('problems', { count: lines })}</p>}
      <ul className="audit-preview">
        {problems.slice(0, MAX_SHOWN).map(({ line, kind, found }) => (
          <li key={`${line} ${kind} ${found}`}>
            {line !== null && <b>{text('line', { line })}</b>}
            {text(kind, { found: userText(found.slice(0, MAX_CHARACTERS)) })}
          </li>
        ))}
        {problems.length > MAX_SHOWN && <li>…</li>}
      </ul>
    </div>
  );
}

async function readFile(file: File | undefined): Promise<{ readonly read: Reader } | 'tooLarge' | 'unreadable' | null> {
  if (file === undefined) {
    return null;
  }
  if (file.size > MAX_BYTES) {
    return 'tooLarge';
  }
  try {
    // Import the reader lazily, because no other page needs its YAML parser.
    const { readRegisterFile } = await import('./model/readRegisterFile.ts');
    const bytes = new Uint8Array(await file.arrayBuffer());
    return { read: (msp) => readRegisterFile(bytes, msp) };
  } catch {
    return 'unreadable';
  }
}
