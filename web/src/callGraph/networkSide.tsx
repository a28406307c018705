import { Link } from 'react-router';
import { type Scope, searchOf } from '#trace/figures.ts';
import { Figure } from '../shared/parts/figure.tsx';
import type { HealthNow } from '../shared/api/monitoring.ts';
import type { Statistics } from '../shared/api/types.ts';
import { countWords } from '../shared/model/countWords.ts';
import { healthLook } from '../shared/model/health.ts';
import { organisation } from '../shared/model/names.ts';
import { searchPath } from '../shared/model/paths.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { isoOf } from '../shared/model/time.ts';
import { NodeAlerts } from '../shared/parts/nodeAlerts.tsx';
import type { Call, Participant } from './model/calls.ts';
import { type Leading, leadingLines } from './model/leading.ts';
import type { PictureLine } from './model/networkPicture.ts';
import { outcomeCounts } from '../shared/model/outcomeCounts.ts';
import { CallFacts, type Line, NodeFacts } from './networkFacts.tsx';
import type { Choice } from './networkGraph.tsx';
import { networkTexts } from './texts.ts';
import { Who } from './who.tsx';

interface Props {
  /** Statistics of the selected time range; undefined while loading. */
  readonly statistics: Statistics | undefined;
  readonly window: TimeWindow;
  readonly channel: string | null;
  readonly chosen: Choice | null;
  readonly calls: readonly Call[];
  readonly lines: readonly PictureLine[];
  readonly participants: ReadonlyMap<string, Participant>;
  readonly names: ReadonlyMap<string, string>;
  readonly leading: ReadonlyMap<string, readonly Leading[]>;
  readonly health: ReadonlyMap<string, HealthNow>;
}

/** The panel next to the graph, with details of the selected element or of the whole time range. */
export function NetworkSide(props: Props) {
  const { chosen, participants, lines, calls } = props;
  const node = chosen?.element === 'node' ? participants.get(chosen.id) : undefined;
  const call = calls.find(({ key }) => chosen?.element === 'edge' && key === chosen.id);
  const line = call ?? lines.find((one) => chosen?.element === 'edge' && one.way.key === chosen.id)?.way;
  if (node !== undefined) {
    return (
      <div className="network-side">
        <ChosenNode {...props} node={node} />
        {node.kind !== 'client' && <NodeAlerts id={node.id} />}
      </div>
    );
  }
  if (line !== undefined) {
    return <ChosenCall {...props} line={line} call={call ?? null} />;
  }
  return <WholeTime {...props} />;
}

function ChosenNode({ node, names, leading, health, ...time }: Props & { readonly node: Participant }) {
  const text = networkTexts.useText();
  const name = names.get(node.id) ?? node.id;
  return (
    <section className="panel pad" aria-labelledby="h-side">
      <h2 id="h-side">{name}</h2>
      <NodeFacts participant={node} leading={leading.get(node.id)} health={health.get(node.id)} />
      {node.kind !== 'client' && (
        <p>
          <Who id={node.id} participants={time.participants} names={new Map([[node.id, text('nodePage')]])} />
        </p>
      )}
      {node.together.length === 0 && (
        <p>
          <SearchLink {...time} participant={node.id}>
            {text('itsTransactions')}
          </SearchLink>
        </p>
      )}
      {node.together.length > 0 && (
        <ul className="together">
          {node.together.slice(0, MAX_NAMED).map((id) => (
            <li key={id}>
              <SearchLink {...time} participant={id}>
                {id}
              </SearchLink>
            </li>
          ))}
          {node.together.length > MAX_NAMED && (
            <li className="muted">{text('andMore', { number: node.together.length - MAX_NAMED })}</li>
          )}
        </ul>
      )}
    </section>
  );
}

const MAX_NAMED = 50;

interface CallProps extends Props {
  readonly line: Line;
  readonly call: Call | null;
}

function ChosenCall({ line, call, names, participants, ...time }: CallProps) {
  const text = networkTexts.useText();
  const from = participants.get(line.from);
  // For a client, link to its own transactions. Otherwise, link to the called node's transactions.
  const whose = from?.kind === 'client' && from.together.length === 0 ? line.from : line.to;
  const isPair = line.isPair === true || call?.parts !== undefined;
  const isFolded = participants.get(whose)?.kind === 'organization';
  return (
    <section className="panel pad network-side" aria-labelledby="h-side">
      <h2 id="h-side">
        <Who id={line.from} participants={participants} names={names} /> {isPair ? '↔' : '→'}{' '}
        <Who id={line.to} participants={participants} names={names} />
      </h2>
      <CallFacts call={call} line={line} names={names} />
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

function WholeTime({ statistics, names, participants, leading, health, ...time }: Props) {
  const text = networkTexts.useText();
  const watched = [...participants.values()].filter(({ id, kind }) => kind !== 'client' && health.has(id));
  const counts = statistics === undefined ? [] : outcomeCounts(statistics);
  const leaders = [...leading].filter(([, offices]) => offices.length > 0);
  return (
    <section className="panel pad network-side" aria-labelledby="h-side">
      <h2 id="h-side">{text('thisRange')}</h2>
      {statistics === undefined ? (
        <p className="muted">{text('loading')}</p>
      ) : (
        <>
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
            {counts.length === 0 && <li className="muted">{text('none')}</li>}
          </ul>
        </>
      )}
      {leaders.length > 0 && (
        <>
          <h3>{text('headLeaders')}</h3>
          <ul>
            {leaders.flatMap(([id, offices]) =>
              leadingLines(offices, organisation(participants.get(id)?.msp ?? null)).map((line) => (
                <li key={`${id} ${line}`}>
                  <Who id={id} participants={participants} names={names} /> {line}
                </li>
              )),
            )}
          </ul>
        </>
      )}
      <h3>{text('headHealth')}</h3>
      <p>
        {watched.length === 0
          ? text('healthUnknown')
          : countWords(watched.map(({ id }) => healthLook(health.get(id)?.health).word))}
      </p>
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
