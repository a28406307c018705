import { Button, Input } from 'antd';
import { useState } from 'react';
import type { KeyName } from '../../../trace/keys/keyHistory.ts';
import { useAction } from '../shared/api/useAction.ts';
import { checkValue, type ValueCheck } from '../../../trace/keys/valueCheck.ts';
import { sha256Hex } from '../shared/model/hashes.ts';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { wholeHistory } from './keyQueries.ts';
import { inWords } from './model/inWords.ts';
import { keyTexts } from './texts.ts';

interface Props {
  readonly name: KeyName;
  /** Later versions are not compared. Null for now. */
  readonly block: number | null;
}

const LOOKS = {
  latest: ['ok-text', '✔'],
  earlier: ['warn-text', '⚠'],
  none: ['bad-text', '✖'],
  unknown: ['warn-text', '?'],
} as const;

/** Compares a private value with the hashes in the ledger. Neither the value nor its hash leaves the browser. */
export function ValueChecker({ name, block }: Props) {
  const text = keyTexts.useText();
  const [typed, setTyped] = useState('');
  const check = useAction<ValueCheck, Error, Blob>({
    mutationFn: async (value) =>
      checkValue(new Uint8Array(await value.arrayBuffer()), await wholeHistory(name, block), sha256Hex),
    gcTime: 0,
  });
  return (
    <section className="panel pad stack key-head" aria-label={text('checkValue')}>
      <h2>{text('checkValue')}</h2>
      <p className="muted">{text('checkValueHow')}</p>
      <PlainForm className="stack key-head" onSubmit={() => check.mutate(new Blob([typed]))}>
        {/* Some browsers send a text to a service to check its spelling. */}
        <Input.TextArea
          aria-label={text('privateValue')}
          rows={2}
          spellCheck={false}
          autoComplete="off"
          value={typed}
          onChange={({ target }) => {
            setTyped(target.value);
            check.reset();
          }}
        />
        <div className="key-check-actions">
          <Button htmlType="submit" loading={check.isPending}>
            {text('checkText')}
          </Button>
          <label>
            {text('checkFile')}{' '}
            <input
              type="file"
              // Without this, choosing the same file again after a change of its content would check nothing.
              onClick={({ currentTarget }) => (currentTarget.value = '')}
              onChange={({ target }) => target.files?.[0] && check.mutate(target.files[0])}
            />
          </label>
        </div>
      </PlainForm>
      <output className="key-check">
        {check.isError && <span className="bad-text">{text('checkFailed', { reason: check.error.message })}</span>}
        {check.isSuccess && (
          <>
            <b className={LOOKS[check.data.result][0]}>
              {LOOKS[check.data.result][1]} {check.data.texts.map(inWords).join(' ')}
            </b>
            <br />
            {text('valueHash')} <code>{check.data.valueHash}</code>
          </>
        )}
      </output>
    </section>
  );
}
