import { Button } from 'antd';
import { useState } from 'react';
import { formatShare } from '#trace/figures.ts';
import { formatDuration } from '../shared/model/time.ts';
import { type Call, errorTone, formatRate, type Participant } from '../shared/map/calls.ts';
import { kindWord, pointWords } from './model/callWords.ts';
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
  return (
    <div className="call-table">
      <table>
        <thead>
          <tr>
            <th scope="col">{text('caller')}</th>
            <th scope="col">{text('type')}</th>
            <th scope="col">{text('receiver')}</th>
            {(['transactions', 'rate', 'errors', 'median'] as const).map((name) => (
              <th key={name} scope="col" className="number">
                {text(name)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((call) => (
            <tr key={call.key} data-call={call.key} className={call.key === selected ? 'selected' : ''}>
              <td>
                <Who id={call.from} participants={participants} names={names} />
              </td>
              <td>
                <button
                  type="button"
                  aria-pressed={call.key === selected}
                  title={pointWords(call.points)}
                  onClick={() => onSelect(call.key === selected ? null : call.key)}
                >
                  {kindWord(call.kind)}
                </button>
              </td>
              <td>
                <Who id={call.to} participants={participants} names={names} />
              </td>
              <td className="number">{call.count}</td>
              <td className="number">{formatRate(call.count, seconds)}</td>
              <td className="number">
                <CallErrors call={call} />
              </td>
              <td className="number">{call.medianUs === null ? '–' : formatDuration(call.medianUs)}</td>
            </tr>
          ))}
        </tbody>
      </table>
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
