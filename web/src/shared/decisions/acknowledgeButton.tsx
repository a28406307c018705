import { Button } from 'antd';
import { useState } from 'react';
import type { Acknowledgement } from '../api/types.ts';
import { useSeen } from '../api/useSeen.ts';
import { formatDateTime } from '../model/time.ts';
import { useMayOperate } from '../session/useSession.ts';
import { DecisionDialog } from './decisionDialog.tsx';
import { DecisionHistory } from './decisionHistory.tsx';
import { isSameSubject } from './model/isSameSubject.ts';
import { decisionTexts } from './texts.ts';
import { useDecide, useAcknowledgements } from './useDecisions.ts';
import { useReturnedFocus } from './useReturnedFocus.ts';
import { useSubjectWords } from './useSubjectWords.ts';

type FindingSubject = Acknowledgement['subject'];

const COVERS = {
  finding: 'coversOne',
  network_finding: 'coversNetwork',
  incident: 'coversIncident',
  rule_finding: 'coversNetwork',
  entry: 'coversNetwork',
} as const;

interface Props {
  readonly subject: FindingSubject;
  /** For a kind of finding: start of the last transaction that the page shows. */
  readonly until?: string;
  /** Whether the acknowledgement covers everything, so that it can only be withdrawn. */
  readonly isCovered: boolean;
}

/** Acknowledges a finding or an incident, or takes it back, with the history. */
export function AcknowledgeButton({ subject, until, isCovered }: Props) {
  const text = decisionTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const button = useReturnedFocus(isOpen);
  const mayOperate = useMayOperate();
  if (!mayOperate && !isCovered) {
    return null;
  }
  return (
    <>
      <Button ref={button} size="small" title={text('acknowledgeHint')} onClick={() => setOpen(true)}>
        {isCovered ? (
          <>
            <span aria-hidden="true">✓</span> {text('acknowledged')}
          </>
        ) : (
          text('acknowledge')
        )}
      </Button>
      {isOpen && (
        <AcknowledgeDialog
          subject={subject}
          {...(until !== undefined && { until })}
          isCovered={isCovered}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}

function AcknowledgeDialog({ subject, until, isCovered, onClose }: Props & { readonly onClose: () => void }) {
  const text = decisionTexts.useText();
  const list = useAcknowledgements(subject.type === 'finding' ? subject.txId : undefined);
  const acknowledge = useDecide('addAcknowledgement');
  const known = list.data?.items.find((item) => isSameSubject(item.subject, subject));
  const seen = useSeen(list.data && (known?.history[0]?.at ?? null), acknowledge.error);
  const words = useSubjectWords([subject])(subject);
  // Keep the initial state, so that the dialog's action does not change if somebody else acknowledges in the meantime.
  const [wasCovered] = useState(isCovered);
  const takesBack = wasCovered && known?.current != null;
  const covers =
    subject.type === 'finding_kind' ? text('coversKind', { time: formatDateTime(until) }) : text(COVERS[subject.type]);
  return (
    <DecisionDialog
      title={text(takesBack ? 'takeBack' : 'acknowledge')}
      subject={
        <>
          <b>{words.title}</b>
          {!takesBack && <span className="covers"> {covers}</span>}
        </>
      }
      action={text(takesBack ? 'takeBack' : 'acknowledge')}
      decider={list.data?.decider}
      isPending={acknowledge.isPending}
      error={acknowledge.error ?? list.error}
      onDecide={(signed) =>
        acknowledge.mutate(
          {
            body: {
              subject,
              acknowledged: !takesBack,
              ...(until !== undefined && !takesBack && { until }),
              seen,
              ...signed,
            },
          },
          { onSuccess: onClose },
        )
      }
      onClose={onClose}
      history={<DecisionHistory entries={known?.history ?? []} what={wordsOf} />}
    />
  );
}

function wordsOf({ acknowledged, until }: Acknowledgement['history'][number]): string {
  const { text } = decisionTexts;
  const words = text(acknowledged ? 'acknowledged' : 'takenBack');
  return until === null ? words : `${words} ${text('until', { time: formatDateTime(until).slice(0, 19) })}`;
}
