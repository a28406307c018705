import { Input, Select } from 'antd';
import { useId, useState } from 'react';
import { useChannels } from '../api/channels.ts';
import { useNodes } from '../api/monitoring.ts';
import { useRules } from '../api/rules.ts';
import { DecisionDialog } from '../decisions/decisionDialog.tsx';
import { useDecide } from '../decisions/useDecisions.ts';
import { isoOf } from '../model/time.ts';
import { readTime, timeZone } from '../model/timeZone.ts';
import { userText } from '../model/userText.ts';
import { silenceTexts } from './texts.ts';
import { useSilences } from './useSilences.ts';

const FIELDS = ['node', 'organization', 'channel', 'rule', 'all'] as const;
type Field = (typeof FIELDS)[number];

/** Silences an incident from now on. Without an incident, it asks what to silence, and from when. */
export function SilenceDialog({ incident, onClose }: { readonly incident?: string; readonly onClose: () => void }) {
  const text = silenceTexts.useText();
  const id = useId();
  const { data } = useSilences();
  const add = useDecide('addSilence');
  const [{ field, values }, setChosen] = useState<{ field: Field; values: string[] }>({ field: 'node', values: [] });
  const [start, setStart] = useState('');
  const [duration, setDuration] = useState('2h');
  const options = useChoices(field);
  const match = incident === undefined ? { ...(field !== 'all' && { [field]: values }) } : { incident: [incident] };
  const limit = data?.receivers.length === 0 ? 'noReceivers' : data?.receivers.includes('alertmanager') && 'repeated';
  const millis = readTime(start);
  // An unparsable start is sent as it is, so that the server rejects it instead of starting the silence now.
  const from = millis === null ? start || undefined : isoOf(millis);
  return (
    <DecisionDialog
      title={text('add')}
      subject={`${text('effect')} ${limit ? text(limit) : ''}`}
      action={text('silence')}
      decider={data?.decider}
      isIncomplete={Object.values(match).some(({ length }) => length === 0)}
      isPending={add.isPending}
      error={add.error}
      onDecide={(signed) => add.mutate({ body: { match, from, duration, ...signed } }, { onSuccess: onClose })}
      onClose={onClose}
    >
      {incident === undefined && (
        <>
          <label htmlFor={`${id}what`}>{text('what')}</label>
          <Select
            id={`${id}what`}
            value={field}
            options={FIELDS.map((value) => ({ value, label: text(value) }))}
            onChange={(next) => setChosen({ field: next, values: [] })}
          />
          {field !== 'all' && (
            <Select
              mode="multiple"
              aria-label={text(field)}
              placeholder={text('choose')}
              showSearch={{ optionFilterProp: 'label' }}
              value={values}
              options={options}
              onChange={(next) => setChosen({ field, values: next })}
            />
          )}
          <label htmlFor={`${id}from`}>{text('from', { zone: timeZone() })}</label>
          <Input
            id={`${id}from`}
            type="datetime-local"
            value={start}
            onChange={({ target }) => setStart(target.value)}
          />
        </>
      )}
      <label htmlFor={`${id}for`}>{text('duration')}</label>
      <Input id={`${id}for`} required value={duration} onChange={({ target }) => setDuration(target.value)} />
    </DecisionDialog>
  );
}

function useChoices(field: Field) {
  const nodes = useNodes().data?.items.filter(({ kind }) => kind === 'peer' || kind === 'orderer');
  const rules = useRules(field === 'rule').data?.items;
  const values = {
    node: nodes?.map(({ id }) => id),
    organization: nodes?.flatMap(({ msp }) => msp ?? []),
    channel: useChannels().data?.items.flatMap(({ channel }) => channel || []),
    rule: rules?.map(({ id }) => id),
    all: [],
  };
  const labelOf = (value: string) => userText(rules?.find(({ id }) => id === value)?.name ?? value);
  return Array.from(new Set(values[field]), (value) => ({ value, label: labelOf(value) }));
}
