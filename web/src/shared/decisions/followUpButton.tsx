import { Button, Segmented } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import type { FollowUpState, Subject } from '../api/types.ts';
import { useSeen } from '../api/useSeen.ts';
import { useMayOperate } from '../session/useSession.ts';
import { DecisionDialog } from './decisionDialog.tsx';
import { DecisionHistory } from './decisionHistory.tsx';
import { isSameSubject } from './model/isSameSubject.ts';
import { followUpPath } from './subjects.ts';
import { decisionTexts } from './texts.ts';
import { useDecide, useFollowUps } from './useDecisions.ts';
import { useReturnedFocus } from './useReturnedFocus.ts';
import { useSubjectWords } from './useSubjectWords.ts';

export const FOLLOW_UP_STATES = ['open', 'in_progress', 'closed'] as const satisfies readonly FollowUpState[];

interface Props {
  readonly subject: Subject;
  /** The subject in words, if the caller has them. */
  readonly title?: string | undefined;
}

/** Puts the subject on the follow-up list. If it is on the list, shows its state. */
export function FollowUpButton({ subject, title }: Props) {
  const text = decisionTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const button = useReturnedFocus(isOpen);
  const list = useFollowUps();
  const known = list.data?.items.find((item) => isSameSubject(item.subject, subject));
  const mayOperate = useMayOperate();
  if (!mayOperate && known === undefined) {
    return null;
  }
  return (
    <>
      <Button ref={button} size="small" title={text('followUpHint')} onClick={() => setOpen(true)}>
        {text('followUp')}
        {known !== undefined && <FollowUpStateTag state={known.state} />}
      </Button>
      {isOpen && <FollowUpDialog subject={subject} title={title} onClose={() => setOpen(false)} />}
    </>
  );
}

export function FollowUpStateTag({ state }: { readonly state: FollowUpState }) {
  const text = decisionTexts.useText();
  return <span className={`follow-up-state ${state}`}>{text(state)}</span>;
}

export function FollowUpDialog({ subject, title, onClose }: Props & { readonly onClose: () => void }) {
  const text = decisionTexts.useText();
  const list = useFollowUps();
  const followUp = useDecide('addFollowUp');
  const known = list.data?.items.find((item) => isSameSubject(item.subject, subject));
  const seen = useSeen(list.data && (known?.history[0]?.at ?? null), followUp.error);
  const [chosen, setChosen] = useState<FollowUpState | null>(null);
  const state = chosen ?? known?.state ?? 'open';
  const words = useSubjectWords(title === undefined ? [subject] : [])(subject);
  return (
    <DecisionDialog
      title={text('followUp')}
      subject={`${words.kind}: ${title ?? words.title}`}
      action={text('save')}
      decider={list.data?.decider}
      isPending={followUp.isPending}
      error={followUp.error ?? list.error}
      onDecide={(signed) => followUp.mutate({ body: { subject, state, seen, ...signed } }, { onSuccess: onClose })}
      onClose={onClose}
      history={
        <>
          <DecisionHistory entries={known?.history ?? []} what={(entry) => text(entry.state)} />
          <p>
            <Link to={followUpPath()}>{text('list')}</Link>
          </p>
        </>
      }
    >
      <Segmented
        aria-label={text('state')}
        value={state}
        options={FOLLOW_UP_STATES.map((value) => ({ value, label: text(value) }))}
        onChange={setChosen}
      />
    </DecisionDialog>
  );
}
