import { formatShare } from '#trace/figures.ts';
import type { HealthNow } from '../shared/api/monitoring.ts';
import { organisation } from '../shared/model/names.ts';
import { formatDuration } from '../shared/model/time.ts';
import { NodeHealthWords } from '../shared/parts/nodeHealthWords.tsx';
import { type Call, errorTone, type Participant } from './model/calls.ts';
import { kindWord, pointWords } from './model/callWords.ts';
import { type Leading, leadingLines } from './model/leading.ts';
import type { Way } from './model/networkPicture.ts';
import { networkTexts } from './texts.ts';

export type Line = Pick<Way, 'kind' | 'from' | 'to' | 'isPair'>;

interface CallFactsProps {
  /** Statistics of the selected time range; null without calls. */
  readonly call: Call | null;
  readonly line: Line;
  readonly names: ReadonlyMap<string, string>;
}

/** The details of a line. For a pair, they are listed by kind and direction. */
export function CallFacts({ call, line, names }: CallFactsProps) {
  const text = networkTexts.useText();
  if (call?.parts !== undefined) {
    return call.parts.map((part) => <CallFacts key={part.key} call={part} line={part} names={names} />);
  }
  if (line.isPair === true) {
    return <p>{text('noCalls')}</p>;
  }
  return (
    <dl className="facts">
      <dt>{kindWord(line.kind)}</dt>
      <dd>
        {names.get(line.from) ?? line.from} → {names.get(line.to) ?? line.to}
      </dd>
      <dt>{text('transactions')}</dt>
      <dd>
        {call === null
          ? text('noneInThisRange')
          : call.points.length === 0
            ? call.count
            : text('countBy', { number: call.count, points: pointWords(call.points) })}
      </dd>
      {call !== null && (
        <>
          <dt>{text('errors')}</dt>
          <dd className={{ none: '', few: 'warn-text', many: 'bad-text' }[errorTone(call)]}>
            {call.errors === 0
              ? text(call.mayHideErrors ? 'noneKnown' : 'none')
              : text('errorsWithShare', { errors: call.errors, share: formatShare(call.errors, call.count) })}
          </dd>
          <dt>{text('median')}</dt>
          <dd>{call.medianUs === null ? text('unknown') : formatDuration(call.medianUs)}</dd>
        </>
      )}
      {call !== null && call.invalid > 0 && (
        <>
          <dt>{text('invalid')}</dt>
          <dd>{text('committedInvalid', { number: call.invalid })}</dd>
        </>
      )}
    </dl>
  );
}

interface NodeFactsProps {
  readonly participant: Participant;
  readonly leading: readonly Leading[] | undefined;
  readonly health: HealthNow | undefined;
}

/** The details of a participant. */
export function NodeFacts({ participant: { id, kind, msp, together }, leading, health }: NodeFactsProps) {
  const text = networkTexts.useText();
  const own = organisation(msp);
  return (
    <dl className="facts">
      <dt>{text('id')}</dt>
      <dd>
        {together.length > 0
          ? text('clientsOf', { number: together.length, organisation: own ?? text('unknownOrganisation') })
          : id}
      </dd>
      <dt>{text('kind')}</dt>
      <dd>{text(kind)}</dd>
      {leadingLines(leading ?? [], own).map((line) => (
        <div key={line} className="fact">
          <dt>★</dt>
          <dd>{line}</dd>
        </div>
      ))}
      {kind !== 'client' && (
        <>
          <dt>{text('health')}</dt>
          <dd>
            <NodeHealthWords health={health} />
          </dd>
        </>
      )}
    </dl>
  );
}
