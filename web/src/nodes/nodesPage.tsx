import { useMemo } from 'react';
import { Link } from 'react-router';
import { useLedgers } from '../shared/api/ledgers.ts';
import { useAlerts, useMonitoring, useNodes } from '../shared/api/monitoring.ts';
import type { PeerSpeed } from '../shared/api/types.ts';
import { ALERT_SYMBOLS, alertCount } from '../shared/model/alerts.ts';
import { countWords } from '../shared/model/countWords.ts';
import { healthLook, reasonsOf } from '../shared/model/health.ts';
import { channelPath } from '../shared/model/paths.ts';
import { problemText } from '../shared/model/serverText.ts';
import { AlertItems } from '../shared/parts/alertItems.tsx';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { Notice, PendingPage, SourcesLink } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { HealthTag } from './healthTag.tsx';
import { heightNotes } from './model/heights.ts';
import { type NodeRow, organisationsOf } from './model/nodeList.ts';
import { usePeerSpeeds } from './nodeQueries.ts';
import './nodes.css';
import { SlowWords } from './speedTable.tsx';
import { nodesTexts } from './texts.ts';

/** `/nodes`: peers and orderers by organisation, with health and block height. */
export function NodesPage() {
  const text = nodesTexts.useText();
  const nodes = useNodes();
  const monitoring = useMonitoring();
  const alerts = useAlerts();
  const speeds = usePeerSpeeds();
  const now = useNow(15_000);
  const ledgers = useLedgers();
  const organisations = useMemo(
    () =>
      organisationsOf({
        nodes: nodes.data?.items ?? [],
        health: monitoring.data?.items ?? [],
        channels: monitoring.data?.channels,
        ledgers: ledgers.data?.items,
        alerts: alerts.data?.items ?? [],
      }),
    [nodes.data, monitoring.data, ledgers.data, alerts.data],
  );
  if (nodes.data === undefined) {
    return <PendingPage query={nodes} paragraph={{ rows: 8 }} />;
  }
  const all = organisations.flatMap((one) => one.nodes);
  return (
    <div className="stack">
      <div>
        <p className="muted">
          {all.length === 0
            ? text('none')
            : monitoring.data === undefined
              ? text('known', { count: all.length })
              : countWords(all.map((row) => healthLook(shownHealth(row)).word))}
        </p>
        {monitoring.data?.items.length === 0 && all.some(({ isHidden }) => !isHidden) && (
          <p className="hint">{nodesTexts.rich('listOperations', { code: <code /> })}</p>
        )}
        <SourcesLink />
      </div>
      <QueryError query={monitoring} />
      <QueryError query={alerts} />
      {all.length === 0 && (
        <Notice symbol="∅" title={text('noNodes')}>
          <p>{nodesTexts.rich('noNodesPlain', { code: <code /> })}</p>
        </Notice>
      )}
      {organisations.map(({ msp, label, nodes: rows, alerts: own }) => (
        <section className="panel organisation" key={msp} aria-labelledby={`org-${msp}`}>
          <h2 id={`org-${msp}`}>
            {label} <span className="muted">{msp}</span>
          </h2>
          {own.length > 0 && <AlertItems alerts={own} />}
          <ul className="node-rows">
            {rows.map((row) => (
              <Row
                key={row.id}
                row={row}
                speed={speeds.data?.items.find(({ node }) => node === row.id)}
                pending={monitoring.isPending}
                now={now}
              />
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

interface RowProps {
  readonly row: NodeRow;
  readonly speed: PeerSpeed | undefined;
  readonly pending: boolean;
  readonly now: number;
}

function Row({ row, speed, pending, now }: RowProps) {
  const text = nodesTexts.useText();
  const { health } = row;
  const why = health === null ? '' : reasonsOf(health);
  const notRestored = problemText(health?.logSpecChange?.problem, health?.logSpecChange?.problemTranslations);
  return (
    <li className="node-row" data-node={row.id}>
      <span className="node-name">
        <NodeLink id={row.id} /> <span className="muted">{text(row.kind)}</span>
      </span>
      <span className="node-health">
        {pending ? <span className="muted">{text('loading')}</span> : <HealthTag health={shownHealth(row)} />}
        {why !== '' && <span className="node-why">{why}</span>}
        {speed !== undefined && <SlowWords speed={speed} />}
        {notRestored !== null && (
          <span className="node-why" title={notRestored}>
            {text('specNotRestored')}
          </span>
        )}
      </span>
      <span className="node-version muted">
        {health === null
          ? ''
          : health.version === null
            ? text('versionUnknown')
            : text('version', { version: health.version })}
      </span>
      <span className="node-heights">
        {row.channels.map((height) => (
          <span key={height.channel}>
            <Link to={channelPath(height.channel)}>{height.channel}</Link> <b>{height.height}</b>
            <span className="muted">{heightNotes(height, now)}</span>
          </span>
        ))}
        {row.channels.length === 0 && (
          <span
            className="muted"
            title={problemText(health?.heightsProblem, health?.heightsProblemTranslations) ?? undefined}
          >
            {text('heightUnknown')}
          </span>
        )}
      </span>
      <span className="node-alerts">
        <Alerts row={row} />
        {(row.breaks ?? 0) > 0 && <span className="bad-text">{`✘ ${text('breaks', { count: row.breaks ?? 0 })}`}</span>}
      </span>
    </li>
  );
}

const shownHealth = ({ health, isHidden }: NodeRow) => (isHidden ? 'hidden' : health?.health);

function Alerts({ row: { alerts, health, isHidden } }: { readonly row: NodeRow }) {
  const text = nodesTexts.useText();
  const { count, gravest } = alertCount(alerts);
  // Show nothing for a node that is not monitored, because its problems would not be detected.
  if (isHidden || (gravest === null && health === null)) {
    return null;
  }
  if (gravest === null) {
    return <span className="muted">{text('noAlerts')}</span>;
  }
  return (
    <span className={`alert-count ${gravest}`} title={alerts.map((alert) => alert.summary).join('\n')}>
      <span aria-hidden="true">{ALERT_SYMBOLS[gravest]}</span> {text('alerts', { count })}
    </span>
  );
}
