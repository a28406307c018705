import { Button } from 'antd';
import { useState } from 'react';
import { formatShare } from '#trace/figures.ts';
import { formatDuration } from '../shared/model/time.ts';
import { type Call, errorTone, formatRate, type Participant } from '../shared/map/calls.ts';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { type Column, DataTable } from '../shared/parts/tables.tsx';
import { pointWords } from './model/callWords.ts';
import { networkTexts } from '../shared/map/texts.ts';
import { Who } from './who.tsx';

const FIRST = 25;

interface Props {
  readonly calls: readonly Call[];
  readonly participants: ReadonlyMap<string, Participant>;
  readonly names: ReadonlyMap<string, string>;
  readonly seconds: number;
  /** Key of the selected call. */
  readonly selected: string | null;
  readonly onSelect: (key: string | null) => void;
}

/** The lines of the graph as a table, including those that the graph omits. */
export function CallTable({ calls, participants, names, seconds, selected, onSelect }: Props) {
  const text = networkTexts.useText();
  const [all, setAll] = useState(false);
  const shown = all ? calls : calls.slice(0, FIRST);
  const button = ({ key, kind, points }: Call) => (
    <LinkButton
      data-call={key}
      aria-pressed={key === selected}
      title={pointWords(points)}
      onClick={() => onSelect(key === selected ? null : key)}
    >
      {text(kind)}
    </LinkButton>
  );
  const columns: Column<Call>[] = [
    { title: text('caller'), render: ({ from }) => <Who id={from} participants={participants} names={names} /> },
    { title: text('type'), render: button },
    { title: text('receiver'), render: ({ to }) => <Who id={to} participants={participants} names={names} /> },
    { title: text('transactions'), isNumber: true, render: ({ count }) => count },
    { title: text('rate'), isNumber: true, render: ({ count }) => formatRate(count, seconds) },
    { title: text('errors'), isNumber: true, render: (call) => <CallErrors call={call} /> },
    { title: text('median'), isNumber: true, render: ({ medianUs: us }) => (us === null ? '–' : formatDuration(us)) },
  ];
  return (
    <div className="call-table">
      <DataTable rows={shown} columns={columns} keyOf={({ key }) => key} />
      {calls.length > shown.length && (
        <p className="more-calls">
          <Button size="small" onClick={() => setAll(true)}>
            {text('showAll', { number: calls.length })}
          </Button>
        </p>
      )}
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
