import { useHealthNow } from '../shared/api/monitoring.ts';
import { heightTexts, type MapFacts } from '../shared/map/boxes.ts';
import { organisation } from '../shared/model/names.ts';
import { formatDuration } from '../shared/model/time.ts';
import { NodeHealthWords } from '../shared/parts/nodeHealthWords.tsx';
import { type Call, formatRate, type Participant } from '../shared/map/calls.ts';
import { CallErrors } from './callTable.tsx';
import { pointWords } from './model/callWords.ts';
import { leadingLines } from '../shared/map/leading.ts';
import { networkTexts } from '../shared/map/texts.ts';

interface CallFactsProps {
  readonly calls: readonly Call[];
  readonly names: ReadonlyMap<string, string>;
  readonly seconds: number;
}

/** The calls of a line, by kind and direction. */
export function CallFacts({ calls, names, seconds }: CallFactsProps) {
  const text = networkTexts.useText();
  if (calls.length === 0) {
    return <p>{text('noCalls')}</p>;
  }
  return calls.map((call) => (
    <dl key={call.key} className="facts">
      <Fact name={text(call.kind)} value={[call.from, call.to].map((id) => names.get(id) ?? id).join(' → ')} />
      <Fact name={text('rate')} value={formatRate(call.count, seconds)} />
      <Fact
        name={text('transactions')}
        value={text('countBy', { number: call.count, points: pointWords(call.points) })}
      />
      <Fact name={text('errors')} value={<CallErrors call={call} />} />
      <Fact name={text('median')} value={call.medianUs === null ? text('unknown') : formatDuration(call.medianUs)} />
      {call.invalid > 0 && <Fact name={text('invalid')} value={text('committedInvalid', { number: call.invalid })} />}
    </dl>
  ));
}

/** The details of a participant. */
export function NodeFacts({ participant, facts }: { readonly participant: Participant; readonly facts: MapFacts }) {
  const text = networkTexts.useText();
  const { id, kind, msp, together } = participant;
  const health = useHealthNow().get(id);
  const own = organisation(msp);
  const state = facts.states.find((one) => one.id === id);
  const clients = text('clientsOf', { number: together.length, organisation: own ?? text('unknownOrganisation') });
  return (
    <dl className="facts">
      <Fact name={text('id')} value={together.length > 0 ? clients : id} />
      <Fact name={text('kind')} value={text(kind)} />
      <Fact name="★" value={leadingLines(facts.leading.get(id) ?? [], own).join(text('separator'))} />
      <Fact name={text('heights')} value={heightTexts(id, facts.states).join(' · ')} />
      <Fact name={text('chaincodes')} value={state?.chaincodes.join(' · ')} />
      {kind === 'peer' && <Fact name={text('stateDatabase')} value={state?.stateDatabase ?? text('unknown')} />}
      {kind !== 'client' && <Fact name={text('health')} value={<NodeHealthWords health={health} />} />}
    </dl>
  );
}

const Fact = ({ name, value }: { readonly name: string; readonly value: React.ReactNode }) =>
  value ? (
    <>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </>
  ) : null;
