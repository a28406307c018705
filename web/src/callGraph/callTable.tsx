import { useState } from 'react';
import { formatShare } from '#trace/figures.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { formatDuration } from '../shared/model/time.ts';
import { type Call, errorTone, formatRate, type Participant } from '../shared/map/calls.ts';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { type Column, DataTable } from '../shared/parts/tables.tsx';
import { type CallGroup, callGroups } from './model/callGroups.ts';
import { pointWords } from './model/callWords.ts';
import { networkTexts } from '../shared/map/texts.ts';
import { Who } from './who.tsx';

interface Props {
  readonly calls: readonly Call[];
  readonly participants: ReadonlyMap<string, Participant>;
  readonly names: ReadonlyMap<string, string>;
  readonly seconds: number;
  /** Key of the selected call. */
  readonly selected: string | null;
  readonly onSelect: (key: string | null) => void;
}

interface Row {
  readonly call: Call;
  /** Set for the row of a group. */
  readonly group?: CallGroup;
}

/** All calls, with one row for each step and organisation. A row opens to show its pairs of nodes. */
export function CallTable({ calls, participants, names, seconds, selected, onSelect }: Props) {
  const text = networkTexts.useText();
  const [toggled, setToggled] = useState<ReadonlyMap<string, boolean>>(new Map());
  const isOpen = (group: CallGroup) => toggled.get(group.sum.key) ?? group.calls.some(({ key }) => key === selected);
  const rows = callGroups(calls, participants).flatMap((group) => {
    const pairs = isOpen(group) ? group.calls.map((call): Row => ({ call })) : [];
    return pairs.toSpliced(0, 0, { call: group.sum, group });
  });
  const button = ({ call: { key, kind, points }, group }: Row) =>
    group === undefined ? (
      <LinkButton
        data-call={key}
        aria-pressed={key === selected}
        title={pointWords(points)}
        onClick={() => onSelect(key === selected ? null : key)}
      >
        {text(kind)}
      </LinkButton>
    ) : (
      <LinkButton aria-expanded={isOpen(group)} onClick={() => setToggled(new Map(toggled).set(key, !isOpen(group)))}>
        {text(kind)} <span className="muted">{text('pairs', { count: group.calls.length })}</span>
      </LinkButton>
    );
  const end = (name: 'from' | 'to', { call, group }: Row) =>
    group === undefined ? <Who id={call[name]} participants={participants} names={names} /> : call[name];
  const columns: Column<Row>[] = [
    { title: text('type'), render: button },
    { title: text('caller'), render: (row) => end('from', row) },
    { title: text('receiver'), render: (row) => end('to', row) },
    {
      title: text('transactions'),
      hint: text('oncePerPair'),
      isNumber: true,
      render: ({ call }) => formatCount(call.count),
    },
    { title: text('rate'), isNumber: true, render: ({ call }) => formatRate(call.count, seconds) },
    { title: text('errors'), isNumber: true, render: ({ call }) => <CallErrors call={call} /> },
    {
      title: text('median'),
      isNumber: true,
      render: ({ call }) => (call.medianUs === null ? '–' : formatDuration(call.medianUs)),
    },
  ];
  return (
    <div className="call-table">
      <DataTable rows={rows} columns={columns} keyOf={({ call }) => call.key} />
    </div>
  );
}

export function CallErrors({ call }: { readonly call: Call }) {
  if (call.errors === 0) {
    return <>{call.mayHideErrors ? networkTexts.text('noneKnown') : call.errors}</>;
  }
  return (
    <span className={errorTone(call) === 'many' ? 'bad-text' : 'warn-text'}>
      {networkTexts.text('errorsShare', { errors: call.errors, share: formatShare(call.errors, call.count) })}
    </span>
  );
}
