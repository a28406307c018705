import { Button, Tag } from 'antd';
import { useState } from 'react';
import { useRules } from '../api/rules.ts';
import { DecisionDialog } from '../decisions/decisionDialog.tsx';
import { useDecide } from '../decisions/useDecisions.ts';
import { useReturnedFocus } from '../decisions/useReturnedFocus.ts';
import { useSubjectWords } from '../decisions/useSubjectWords.ts';
import { formatMinute } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import { SilenceDialog } from './silenceDialog.tsx';
import { silenceTexts } from './texts.ts';
import { type Silence, useSilences } from './useSilences.ts';

/** Shows the scope and the period of a silence. */
export function Coverage({ silence: { match, from, to } }: { readonly silence: Silence }) {
  const text = silenceTexts.useText();
  const rules = useRules(match.rule !== undefined).data?.items;
  const incidents = match.incident?.map((id) => ({ type: 'incident', id }) as const) ?? [];
  const wordsOf = useSubjectWords(incidents);
  const names = {
    ...match,
    incident: incidents.map((one) => wordsOf(one).title),
    rule: match.rule?.map((id) => rules?.find((rule) => rule.id === id)?.name ?? id),
  };
  const fields = Object.keys(match) as (keyof typeof match)[];
  const parts = fields.map((field) => userText(`${text(field)}: ${names[field]?.join(', ')}`));
  return (
    <span>
      <b>{parts.join(' · ') || text('all')}</b> · {text('period', { from: formatMinute(from), to: formatMinute(to) })}
    </span>
  );
}

/** Silences an open incident, or says until when it is silenced. */
export function IncidentSilence({ id }: { readonly id: string }) {
  const text = silenceTexts.useText();
  const covering = useSilences().data?.items.filter(({ incidents }) => incidents.includes(id));
  const silence = covering?.toSorted((a, b) => a.to.localeCompare(b.to)).at(-1);
  const mark = silence && text('until', { time: formatMinute(silence.to) });
  return <SilenceButton label={mark ?? text('silence')} silence={silence} incident={id} />;
}

interface ButtonProps {
  readonly label: string;
  /** The silence to end. Without it, the button adds a silence. */
  readonly silence?: Silence | undefined;
  readonly incident?: string;
}

export function SilenceButton({ label, silence, ...about }: ButtonProps) {
  const text = silenceTexts.useText();
  const decider = useSilences().data?.decider;
  const end = useDecide('endSilence');
  // The dialog does not change if somebody else adds or ends a silence in the meantime.
  const [opened, setOpened] = useState<Silence | 'new' | null>(null);
  const button = useReturnedFocus(opened !== null);
  const close = () => setOpened(null);
  if (decider?.mayDecide !== true) {
    return silence && about.incident && <Tag>{label}</Tag>;
  }
  return (
    <>
      <Button ref={button} size="small" onClick={() => setOpened(silence ?? 'new')}>
        {label}
      </Button>
      {opened === 'new' && <SilenceDialog {...about} onClose={close} />}
      {opened !== 'new' && opened !== null && (
        <DecisionDialog
          title={text('end')}
          subject={<Coverage silence={opened} />}
          action={text('end')}
          decider={decider}
          isPending={end.isPending}
          error={end.error}
          onDecide={(signed) => end.mutate({ body: { id: opened.id, ...signed } }, { onSuccess: close })}
          onClose={close}
        />
      )}
    </>
  );
}
