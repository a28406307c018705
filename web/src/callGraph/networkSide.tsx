import { Link } from 'react-router';
import { type Scope, searchOf } from '#trace/figures.ts';
import { Figure } from '../shared/parts/figure.tsx';
import type { Incident, Statistics } from '../shared/api/types.ts';
import { incidentText } from '../shared/incidents/incidentWords.ts';
import type { MapFacts } from '../shared/map/boxes.ts';
import type { MapLine } from '../shared/map/mapLines.ts';
import type { Choice } from '../shared/map/networkMap.tsx';
import { withShortNames } from '../shared/model/names.ts';
import { incidentPath, searchPath } from '../shared/model/paths.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { formatClock, isoOf } from '../shared/model/time.ts';
import { NodeAlerts } from '../shared/parts/nodeAlerts.tsx';
import type { Call, Participant } from '../shared/map/calls.ts';
import { outcomeCounts } from '../shared/model/outcomeCounts.ts';
import { CallFacts, NodeFacts } from './networkFacts.tsx';
import { networkTexts } from '../shared/map/texts.ts';
import { Who } from './who.tsx';

interface Props {
  /** Statistics of the selected time range; undefined while loading. */
  readonly statistics: Statistics | undefined;
  readonly window: TimeWindow;
  readonly channel: string | null;
  readonly chosen: Choice | null;
  readonly calls: readonly Call[];
  readonly lines: readonly MapLine[];
  readonly participants: ReadonlyMap<string, Participant>;
  readonly names: ReadonlyMap<string, string>;
  readonly facts: MapFacts;
  /** The incidents of the selected time range. */
  readonly incidents: readonly Incident[];
}

/** The panel next to the graph, with details of the selected element or of the whole time range. */
export function NetworkSide(props: Props) {
  const { chosen, participants, lines, calls } = props;
  const node = chosen?.element === 'node' ? participants.get(chosen.id) : undefined;
  const call = calls.find(({ key }) => chosen?.element === 'edge' && key === chosen.id);
  const line = call ?? lines.find((one) => chosen?.element === 'edge' && one.key === chosen.id);
  if (node !== undefined) {
    return (
      <div className="network-side">
        <ChosenNode {...props} node={node} />
        {node.kind !== 'client' && <NodeAlerts id={node.id} />}
      </div>
    );
  }
  return line === undefined ? <WholeTime {...props} /> : <ChosenCall {...props} line={line} call={call} />;
}

function ChosenNode({ node, names, facts, ...time }: Props & { readonly node: Participant }) {
  const text = networkTexts.useText();
  const ids = node.together.length > 0 ? node.together : [node.id];
  return (
    <section className="panel pad" aria-labelledby="h-side">
      <h2 id="h-side">{names.get(node.id) ?? node.id}</h2>
      <NodeFacts participant={node} facts={facts} />
      {node.kind !== 'client' && (
        <p>
          <Who id={node.id} participants={time.participants} names={new Map([[node.id, text('nodePage')]])} />
        </p>
      )}
      <ul className="together">
        {ids.slice(0, MAX_NAMED).map((id) => (
          <li key={id}>
            <SearchLink {...time} participant={id}>
              {id === node.id ? text('itsTransactions') : id}
            </SearchLink>
          </li>
        ))}
        {ids.length > MAX_NAMED && <li className="muted">{text('andMore', { number: ids.length - MAX_NAMED })}</li>}
      </ul>
    </section>
  );
}

const [MAX_NAMED, MAX_INCIDENTS] = [50, 3];

interface CallProps extends Props {
  readonly line: Pick<Call, 'from' | 'to'> & Partial<Pick<MapLine, 'parts'>>;
  readonly call: Call | undefined;
}

function ChosenCall({ line, call, names, participants, ...time }: CallProps) {
  const text = networkTexts.useText();
  const from = participants.get(line.from);
  // For a client, link to its own transactions. Otherwise, link to the called node's transactions.
  const whose = from?.kind === 'client' && from.together.length === 0 ? line.from : line.to;
  const isFolded = participants.get(whose)?.together.length !== 0;
  return (
    <section className="panel pad network-side" aria-labelledby="h-side">
      <h2 id="h-side">
        <Who id={line.from} participants={participants} names={names} /> {call ? '→' : '↔'}{' '}
        <Who id={line.to} participants={participants} names={names} />
      </h2>
      <CallFacts calls={call ? [call] : (line.parts ?? [])} names={names} seconds={time.facts.seconds} />
      {!isFolded && (
        <p>
          <SearchLink {...time} participant={whose}>
            {text('transactionsOf', { name: names.get(whose) ?? whose })}
          </SearchLink>
        </p>
      )}
    </section>
  );
}

function WholeTime({ statistics, names, incidents, facts, ...time }: Props) {
  const text = networkTexts.useText();
  const counts = statistics === undefined ? [] : outcomeCounts(statistics);
  return (
    <section className="panel pad network-side" aria-labelledby="h-side">
      <h2 id="h-side">{text('thisRange')}</h2>
      <h3>{text('headTransactions')}</h3>
      <ul className="call-outcomes">
        {counts.map(({ look, count, token }) => (
          <li key={look.label}>
            <Figure count={count} search={searchOfTime(time, { [token[0]]: token[1] })} />{' '}
            <span className="state-text" data-outcome={look.state} title={look.plain}>
              {look.symbol} {look.label}
            </span>
          </li>
        ))}
        {counts.length === 0 && <li className="muted">{text(statistics ? 'none' : 'loading')}</li>}
      </ul>
      {incidents.length > 0 && <h3>{text('headIncidents')}</h3>}
      {incidents.slice(0, MAX_INCIDENTS).map((one) => (
        <p key={one.id}>
          {facts.incidents.some(({ id }) => id === one.id) && <b className="bad-text">✘ </b>}
          <Link to={incidentPath(one.id)}>{withShortNames(incidentText(one, 'title'), names)}</Link>{' '}
          <span className="muted">{text('began', { time: formatClock(one.from).slice(0, 8) })}</span>
        </p>
      ))}
      {incidents.length > MAX_INCIDENTS && <p>{text('andMore', { number: incidents.length - MAX_INCIDENTS })}</p>}
    </section>
  );
}

type Time = Pick<Props, 'window' | 'channel'>;

const searchOfTime = ({ window, channel }: Time, scope: Scope) =>
  searchOf('total', { channel, ...scope, since: isoOf(window.from), until: isoOf(window.to) });

/** Links to the transactions of a participant in the selected time range. */
function SearchLink({ participant, children, ...time }: React.PropsWithChildren<Time & { participant: string }>) {
  return <Link to={searchPath(searchOfTime(time, { peer: participant }))}>{children}</Link>;
}
