import { useQueryClient } from '@tanstack/react-query';
import { Button } from 'antd';
import { useState } from 'react';
import { type ApiError, ask } from '../../shared/api/client.ts';
import type { Answer } from '../../shared/api/types.ts';
import { useSeen } from '../../shared/api/useSeen.ts';
import type { Entry } from '../../shared/api/worthALook.ts';
import { useAction } from '../../shared/api/useAction.ts';
import { DecisionDialog, type Signed } from '../../shared/decisions/decisionDialog.tsx';
import { DecisionHistory } from '../../shared/decisions/decisionHistory.tsx';
import { isSameSubject } from '../../shared/decisions/model/isSameSubject.ts';
import { reloadDecisions, useAcknowledgements } from '../../shared/decisions/useDecisions.ts';
import { useReturnedFocus } from '../../shared/decisions/useReturnedFocus.ts';
import { formatDateTime, formatMinute } from '../../shared/model/time.ts';
import { useMayOperate } from '../../shared/session/useSession.ts';
import { inWords, isExpected } from './entryWords.ts';
import { entryTexts } from './texts.ts';

type Decision = Answer<'listAcknowledgements'>['items'][number]['history'][number];

/** Marks all reports of an entry as expected, or takes that back. Each report is an acknowledgement of its own. */
export function ExpectedButton({ entry }: { readonly entry: Entry }) {
  const text = entryTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const button = useReturnedFocus(isOpen);
  const isMarked = entry.reports.every(isExpected);
  if (!useMayOperate() && entry.reports.every(({ expectedUntil }) => expectedUntil === null)) {
    return null;
  }
  return (
    <>
      <Button ref={button} size="small" onClick={() => setOpen(true)}>
        {isMarked && <span aria-hidden="true">✓</span>}
        {text('expected')}
      </Button>
      {isOpen && <ExpectedDialog entry={entry} onClose={() => setOpen(false)} />}
    </>
  );
}

/** One click decides about each report of an entry, and the history shows that as one decision. */
const wordsOf = ({ acknowledged, by, note, at }: Decision): string =>
  JSON.stringify([acknowledged, by, note, formatMinute(at)]);

function ExpectedDialog({ entry: current, onClose }: { readonly entry: Entry; readonly onClose: () => void }) {
  const text = entryTexts.useText();
  // The decision is about what the reader saw, even if the list is reloaded meanwhile.
  const [{ at, reports }] = useState(current);
  const takesBack = reports.every(isExpected);
  const changed = reports.filter((report) => takesBack || !isExpected(report));
  const queries = useQueryClient();
  const list = useAcknowledgements();
  const known = list.data?.items.find(({ subject }) => isSameSubject(subject, changed[0]!.subject));
  const history = (list.data?.items ?? [])
    .filter(({ subject }) => reports.some((report) => isSameSubject(report.subject, subject)))
    .flatMap((item) => item.history)
    .toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at))
    .filter((one, n, all) => n === 0 || wordsOf(one) !== wordsOf(all[n - 1]!));
  const decide = useAction<void, ApiError, Signed & { readonly seen: ReturnType<typeof useSeen> }>({
    async mutationFn({ seen, ...signed }) {
      for (const [n, { subject, at: until }] of changed.entries()) {
        const body = {
          subject,
          acknowledged: !takesBack,
          ...(!takesBack && { until }),
          ...(n === 0 && { seen }),
          ...signed,
        };
        await ask('addAcknowledgement', { body });
      }
    },
    onSettled: () => reloadDecisions(queries),
  });
  // Only this dialog keeps the list current, so the copy from its last opening may lack even the reader's own decision.
  const isOutdated = list.isFetching && !list.isFetchedAfterMount;
  const seen = useSeen(isOutdated ? undefined : list.data && (known?.history[0]?.at ?? null), decide.error);
  const action = text(takesBack ? 'takeBack' : 'markExpected');
  return (
    <DecisionDialog
      title={action}
      subject={
        <>
          <b>{reports.map(inWords).join(' ')}</b>
          {!takesBack && <span className="covers"> {text('covers', { time: formatDateTime(at).slice(0, 19) })}</span>}
        </>
      }
      action={action}
      decider={list.data?.decider}
      isPending={decide.isPending}
      error={decide.error ?? list.error}
      onDecide={(signed) => decide.mutate({ ...signed, seen }, { onSuccess: onClose })}
      onClose={onClose}
      history={
        <DecisionHistory entries={history} what={({ acknowledged }) => text(acknowledged ? 'expected' : 'takenBack')} />
      }
    />
  );
}
