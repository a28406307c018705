import { Button, Input, Modal } from 'antd';
import { type ReactNode, useId, useState } from 'react';
import type { ApiError } from '../api/client.ts';
import type { FollowUpList } from '../api/types.ts';
import { InlineError } from '../parts/inlineError.tsx';
import { PlainForm } from '../parts/plainForm.tsx';
import { useTypedName } from '../parts/useTypedName.ts';
import './decisions.css';
import { decisionTexts } from './texts.ts';

/** The same limits as on the server. */
const LONGEST_NOTE = 2000;
const LONGEST_NAME = 100;

export interface Signed {
  readonly note?: string;
  readonly by?: string;
}

interface Props {
  readonly title: string;
  readonly subject: ReactNode;
  /** Text of the button. */
  readonly action: string;
  /** Undefined while loading. */
  readonly decider: FollowUpList['decider'] | undefined;
  /** Whether one of the additional fields has no value yet. */
  readonly isIncomplete?: boolean;
  readonly isPending: boolean;
  readonly error: ApiError | null;
  readonly onDecide: (signed: Signed) => void;
  readonly onClose: () => void;
  /** Further fields. */
  readonly children?: ReactNode;
  readonly history?: ReactNode;
}

/** A form for a decision with a note and a name, and what was decided before. */
export function DecisionDialog({ title, subject, decider, onClose, history, ...form }: Props) {
  const text = decisionTexts.useText();
  return (
    <Modal open title={title} onCancel={onClose} footer={null} closable={{ 'aria-label': text('close') }} width={560}>
      <div className="decision-dialog">
        <p>{subject}</p>
        {decider?.mayDecide === true && <DecisionForm decider={decider} {...form} />}
        {decider?.mayDecide === false && (
          <p className="hint">
            {text('onlyOperators')} {decider.name === null && text('onlyHere')}
          </p>
        )}
        {history !== undefined && <h3>{text('history')}</h3>}
        {history}
      </div>
    </Modal>
  );
}

type FormProps = Pick<Props, 'action' | 'isIncomplete' | 'isPending' | 'error' | 'onDecide' | 'children'> & {
  readonly decider: FollowUpList['decider'];
};

function DecisionForm({ decider, action, isIncomplete = false, isPending, error, onDecide, children }: FormProps) {
  const text = decisionTexts.useText();
  const [note, setNote] = useState('');
  const [name, setName] = useTypedName();
  const id = useId();
  const isReady = !isIncomplete && (decider.name !== null || name.trim() !== '');
  return (
    <PlainForm
      onSubmit={() => {
        if (isReady) {
          onDecide({
            ...(note.trim() !== '' && { note: note.trim() }),
            ...(decider.name === null && { by: name.trim() }),
          });
        }
      }}
    >
      {children}
      <label htmlFor={`${id}note`}>{text('note')}</label>
      <Input.TextArea
        id={`${id}note`}
        value={note}
        maxLength={LONGEST_NOTE}
        autoSize={{ minRows: 2, maxRows: 8 }}
        onChange={({ target }) => setNote(target.value)}
      />
      {decider.name === null ? (
        <>
          <label htmlFor={`${id}name`}>{text('name')}</label>
          <Input
            id={`${id}name`}
            value={name}
            required
            maxLength={LONGEST_NAME}
            autoComplete="name"
            aria-describedby={`${id}hint`}
            onChange={({ target }) => setName(target.value)}
          />
          <p id={`${id}hint`} className="muted">
            {text('nameHint')}
          </p>
        </>
      ) : (
        <p className="muted">{text('recordedAs', { name: decider.name })}</p>
      )}
      {error !== null && <InlineError error={error} />}
      <Button type="primary" htmlType="submit" loading={isPending} disabled={!isReady}>
        {action}
      </Button>
    </PlainForm>
  );
}
