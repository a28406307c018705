import { Skeleton } from 'antd';
import { Link, useParams, useSearchParams } from 'react-router';
import { useLedgers } from '../shared/api/ledgers.ts';
import { nodeIdOf } from '../shared/api/client.ts';
import { useMonitoring, useNodes } from '../shared/api/monitoring.ts';
import type { NetworkNode, NodeHealth } from '../shared/api/types.ts';
import { FollowUpButton } from '../shared/decisions/followUpButton.tsx';
import { IncidentsOf } from '../shared/incidents/incidentsOf.tsx';
import { RawLogs } from '../shared/logs/rawLogs.tsx';
import { healthLook, isMonitoringHidden } from '../shared/model/health.ts';
import { commonName, displayNames, mspOf } from '../shared/model/names.ts';
import { channelPath, searchPath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { problemText } from '../shared/model/serverText.ts';
import { formatClock, formatDateTime, isoOf } from '../shared/model/time.ts';
import { NetworkFindings } from '../shared/networkFindings/networkFindings.tsx';
import { ErrorAlert } from '../shared/parts/errorAlert.tsx';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { NodeAlerts } from '../shared/parts/nodeAlerts.tsx';
import { NodeEvents } from '../shared/parts/nodeEvents.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { Notice } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { useNoneVisible } from '../shared/parts/useNoneVisible.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { readChoice } from '../shared/range/rangeAddress.ts';
import { HealthTag } from './healthTag.tsx';
import { LogSpecControl } from './logSpecControl.tsx';
import { heightMeasure, heightNotes } from './model/heights.ts';
import { NodeIdentity } from './nodeIdentity.tsx';
import { NodeMetrics } from './nodeMetrics.tsx';
import { NodeRelease } from './nodeRelease.tsx';
import { useNodeHealth } from './nodeQueries.ts';
import { SpeedTable } from './speedTable.tsx';
import { StreamBreaks } from './streamBreaks.tsx';
import { nodesTexts } from './texts.ts';
import './nodes.css';

/** `/nodes/:msp/:name?range=1h`: the current and past state of one node. */
export function NodePage() {
  const { msp = '-', name = '' } = useParams();
  const id = nodeIdOf(msp, name);
  usePageTitle(`FTL: ${displayNames([id]).get(id) ?? id}`);
  return <NodeView key={id} id={id} />;
}

function NodeView({ id }: { readonly id: string }) {
  const text = nodesTexts.useText();
  const [params] = useSearchParams();
  const { own } = readChoice(params);
  const health = useNodeHealth(id);
  const nodes = useNodes();
  const monitoring = useMonitoring();
  const node = nodes.data?.items.find((one) => one.id === id);
  const isHidden = isMonitoringHidden(node);
  // Wait for the list of nodes, because only that list distinguishes hidden nodes from nodes that are not monitored.
  const known = nodes.isPending ? undefined : health.data;
  const isMonitored = known != null && !isHidden;
  const noneVisible = useNoneVisible();
  const kind = health.data?.kind ?? (node?.kind === 'orderer' ? 'orderer' : 'peer');
  if (
    nodes.isSuccess &&
    health.data === null &&
    (node === undefined || (node.kind !== 'peer' && node.kind !== 'orderer'))
  ) {
    return (
      <Notice symbol="∅" title={text('notFound')}>
        <p>{noneVisible ?? nodesTexts.rich('notFoundPlain', { code: <code /> }, { id })}</p>
        <Link to="/nodes">{text('allNodes')}</Link>
      </Notice>
    );
  }
  return (
    <div className="stack">
      <Head id={id} kind={kind} health={known} isHidden={isHidden} />
      <QueryError query={health} />
      {health.data && <Reasons health={health.data} />}
      <IncidentsOf node={id} />
      <NodeAlerts id={id} showsIncidents />
      <NetworkFindings of={({ identities }) => identities.includes(id)} />
      <QueryError query={nodes} />
      <div className="node-facts">
        <Panel title={text('heights')} className="pad">
          {nodes.isPending ? <Skeleton active title={false} /> : <Heights node={node} health={health.data} />}
        </Panel>
        {kind === 'peer' && <SpeedTable id={id} />}
        <NodeIdentity id={id} addresses={node?.addresses ?? []} />
      </div>
      {!isHidden && <NodeMetrics id={id} range={readChoice(params)} monitoring={monitoring.data} />}
      {node !== undefined && node.events.length > 0 && (
        <Panel title={text('events')} className="pad">
          <NodeEvents events={node.events} />
        </Panel>
      )}
      {!isHidden && node !== undefined && <StreamBreaks node={node} />}
      {!isHidden && <RawLogs node={id} at={own === null ? undefined : isoOf(own.from)} />}
      {isMonitored && (
        <Panel title={text('logSpec')} className="pad">
          <LogSpecControl
            id={id}
            kind={kind}
            health={known.health}
            change={known.logSpecChange ?? null}
            mayChange={monitoring.data?.mayChange}
          />
        </Panel>
      )}
    </div>
  );
}

interface HeadProps {
  readonly id: string;
  readonly kind: 'peer' | 'orderer';
  /** Undefined while loading, null if the node is not monitored. */
  readonly health: NodeHealth | null | undefined;
  readonly isHidden: boolean;
}

function Head({ id, kind, health, isHidden }: HeadProps) {
  const text = nodesTexts.useText();
  const msp = mspOf(id);
  return (
    <section className="panel pad page-head" aria-label={text('node')}>
      <div className="header-line">
        <h1>{commonName(id)}</h1>
        <span className="what">{msp === null ? text(kind) : text('kindOf', { kind: text(kind), msp })}</span>
        {health === undefined ? (
          <span className="muted">{text('loading')}</span>
        ) : (
          <HealthTag health={isHidden ? 'hidden' : health?.health} />
        )}
        {health?.version && <span>{text('version', { version: health.version })}</span>}
        {health && (
          <span className="muted">{text('checkedAt', { time: formatClock(health.checkedAt).slice(0, 8) })}</span>
        )}
        <span className="actions">
          <FollowUpButton subject={{ type: 'identity', id }} />
          <Link to={searchPath(withToken('', 'peer', id))}>{text('transactions')}</Link>
        </span>
      </div>
      {!isHidden && <NodeRelease id={id} hasVersion={Boolean(health?.version)} />}
      {health === null && (
        <p className="hint">
          {isHidden ? healthLook('hidden').plain : nodesTexts.rich('listOperations', { code: <code /> })}
        </p>
      )}
    </section>
  );
}

function Reasons({ health: { failedChecks, problem, health } }: { readonly health: NodeHealth }) {
  const text = nodesTexts.useText();
  if (health === 'ok') {
    return null;
  }
  return (
    <ErrorAlert aria-label={text('problems')}>
      <p>
        <b>{healthLook(health).plain}</b> {problem}
      </p>
      {failedChecks.length > 0 && (
        <ul className="reasons">
          {failedChecks.map(({ component, reason }) => (
            <li key={component}>
              <code>{component}</code>: {reason}
            </li>
          ))}
        </ul>
      )}
    </ErrorAlert>
  );
}

interface HeightsProps {
  readonly node: NetworkNode | undefined;
  readonly health: NodeHealth | null | undefined;
}

function Heights({ node, health }: HeightsProps) {
  const text = nodesTexts.useText();
  const now = useNow(15_000);
  const ledgers = useLedgers().data?.items;
  const { channels, items } = useMonitoring().data ?? {};
  const heights = heightMeasure({ ledgers, channels, health: items })(node, health);
  const times = [
    ['lastRecord', node?.lastSeenAt],
    ['lastStart', node?.starts.at(-1)],
  ] as const;
  const problem = problemText(health?.heightsProblem, health?.heightsProblemTranslations);
  return (
    <>
      {heights.length === 0 && (
        <p className="muted">{problem === null ? text('noHeight') : text('noHeightBecause', { problem })}</p>
      )}
      <dl className="facts">
        {heights.map((height) => (
          <div key={height.channel} className="fact">
            <dt>
              <Link to={channelPath(height.channel)}>{height.channel}</Link>
            </dt>
            <dd
              title={
                height.readAt === null
                  ? text('fromRecords')
                  : text('fromMetrics', { time: formatDateTime(height.readAt) })
              }
            >
              {text('blocks', { count: height.height })}
              <span className="muted">{heightNotes(height, now)}</span>
            </dd>
          </div>
        ))}
        {times.map(
          ([name, at]) =>
            at && (
              <div key={name} className="fact">
                <dt>{text(name)}</dt>
                <dd>{formatDateTime(at)}</dd>
              </div>
            ),
        )}
      </dl>
      {node?.observed !== true && !isMonitoringHidden(node) && <p className="muted">{text('noRecords')}</p>}
    </>
  );
}
