import { Tag } from 'antd';
import type { ReactNode } from 'react';
import { type CountName, searchOf } from '#trace/figures.ts';
import type { ListedNetwork } from '../shared/api/types.ts';
import { VERDICT_SYMBOLS } from '../shared/incidents/incidentWords.ts';
import { ALERT_SYMBOLS } from '../shared/model/alerts.ts';
import { withBasePath } from '../shared/model/basePath.ts';
import { formatCount, formatShare } from '../shared/model/countWords.ts';
import { incidentsPath, searchPath } from '../shared/model/paths.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatDateTime, formatWhen } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { networkTitle } from '../shared/fleet/networkTitle.ts';
import { useLimits } from '../shared/session/useSession.ts';
import type { ComparedRange } from './model/ranges.ts';
import { toneOf } from './model/worstFirst.ts';
import { networkTexts } from './texts.ts';

const LEDGERS = {
  same: { symbol: '✔', className: 'good-text' },
  partly_known: { symbol: '◐', className: 'unknown-text' },
  unknown: { symbol: '?', className: 'unknown-text' },
  different: { symbol: '✘', className: 'bad-text' },
} as const;

const VERDICT_CLASSES = { ok: 'good-text', incident: 'bad-text', unknown: 'unknown-text' } as const;

interface Props {
  readonly networks: readonly ListedNetwork[];
  readonly range: ComparedRange;
  readonly now: number;
}

/** One row for each network. Each figure links to the matching page of that network. */
export function NetworkTable({ networks, range, now }: Props) {
  const text = networkTexts.useText();
  return (
    <div className="panel table-scroll">
      <table className="network-table">
        <thead>
          <tr>
            <th>{text('network')}</th>
            <th>{text('verdict')}</th>
            <th>{text('ledgers')}</th>
            <th className="number">{text('failed')}</th>
            <th className="number">{text('transactions')}</th>
            <th>{text('alerts')}</th>
            <th>{text('newest')}</th>
          </tr>
        </thead>
        <tbody>
          {networks.map((network) => (
            <NetworkRow key={network.path} network={network} range={range} now={now} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface RowProps extends Omit<Props, 'networks'> {
  readonly network: ListedNetwork;
}

function NetworkRow({ network, range, now }: RowProps) {
  const text = networkTexts.useText();
  const { name, figures } = network;
  const path = withBasePath(network.path);
  const title = networkTitle(network);
  return (
    <tr className={`tone-${toneOf(network)}`}>
      <th scope="row">
        <a href={range === 'all' ? `${path}/` : `${path}/?range=${range}`}>{title}</a>
        {name !== null && name !== title && <small className="muted">{name}</small>}
        {figures !== null && <Trouble network={network} />}
      </th>
      {figures === null ? (
        <td colSpan={6} className="muted">
          {network.state === 'running' ? text('loading') : <Trouble network={network} />}
        </td>
      ) : (
        <Figures figures={figures} path={path} now={now} />
      )}
    </tr>
  );
}

function Trouble({ network: { state, problem, problemTranslations } }: { readonly network: ListedNetwork }) {
  const text = networkTexts.useText();
  if (state === 'running') {
    return null;
  }
  const why = problem === null ? null : serverText(problem, problemTranslations);
  return (
    <p className={state === 'starting' ? 'muted' : 'bad-text'}>
      {text(state === 'starting' ? 'starting' : state === 'failed' ? 'failedToStart' : 'unhealthy')}{' '}
      {why !== null && <span lang={why.lang}>{why.text}</span>}
    </p>
  );
}

interface FigureProps extends Pick<Props, 'now'> {
  readonly figures: NonNullable<ListedNetwork['figures']>;
  readonly path: string;
}

function Figures({ figures, path, now }: FigureProps) {
  const text = networkTexts.useText();
  const { verdict, transactions, submitted, failed, unknown, ledgers, peersBehind, networkFindings, newestAt } =
    figures;
  // Like <Figure>, whose links stay within one network.
  const figure = (name: CountName, count: number) => ({
    href: path + searchPath(searchOf(name, { since: figures.from })),
    'data-figure': count,
  });
  return (
    <>
      <Cell label={text('verdict')}>
        <a href={`${path}/`} className={VERDICT_CLASSES[verdict.state]}>
          <span aria-hidden="true">{VERDICT_SYMBOLS[verdict.state]}</span>{' '}
          {serverText(verdict.headline, verdict.translations).text}
        </a>
        {verdict.openIncidents > 1 && (
          <Warning href={path + incidentsPath()}>{text('openCount', { count: verdict.openIncidents })}</Warning>
        )}
      </Cell>
      <Cell label={text('ledgers')}>
        <a href={`${path}/channels`} className={ledgers === null ? 'muted' : LEDGERS[ledgers.state].className}>
          {ledgers === null ? (
            text('noBlocks')
          ) : (
            <>
              <span aria-hidden="true">{LEDGERS[ledgers.state].symbol}</span>{' '}
              {text(ledgers.state, { channels: ledgers.channels.map((one) => userText(one)).join(', ') })}
            </>
          )}
        </a>
        {peersBehind > 0 && <Warning href={`${path}/channels`}>{text('behind', { count: peersBehind })}</Warning>}
      </Cell>
      <Cell label={text('failed')} isNumber>
        {submitted === 0 && unknown > 0 && <span className="muted">{text('unknown')}</span>}
        {submitted > 0 && (
          <a {...figure('failed', failed)} className={failed > 0 ? 'bad-text' : undefined}>
            {formatShare(failed, submitted)}
          </a>
        )}
      </Cell>
      <Cell label={text('transactions')} isNumber>
        <a {...figure('total', transactions)}>
          {transactions === 0 ? text('noTransactions') : formatCount(transactions)}
        </a>
      </Cell>
      <Cell label={text('alerts')}>
        <a href={`${path}/alerts`}>
          <Alerts alerts={figures.alerts} />
        </a>
        {networkFindings > 0 && (
          <Warning href={`${path}/findings`}>{text('networkFindings', { count: networkFindings })}</Warning>
        )}
      </Cell>
      <Cell label={text('newest')}>
        {newestAt === null ? (
          <span className="muted">{text('noRecords')}</span>
        ) : (
          <time dateTime={newestAt} title={formatDateTime(newestAt)}>
            {formatWhen(newestAt, now).replace(/\.\d+$/, '')}
          </time>
        )}
      </Cell>
    </>
  );
}

function Warning({ href, children }: { readonly href: string; readonly children: string }) {
  return (
    <p>
      <Tag href={href} className="alert-badge warning">
        <span aria-hidden="true">{ALERT_SYMBOLS.warning}</span> {children}
      </Tag>
    </p>
  );
}

interface CellProps {
  readonly label: string;
  readonly isNumber?: boolean;
  readonly children: ReactNode;
}

/** On narrow screens, where rows become cards, the label is beside the figure. */
function Cell({ label, isNumber = false, children }: CellProps) {
  return (
    <td className={isNumber ? 'number' : undefined} data-label={label}>
      {children}
    </td>
  );
}

function Alerts({ alerts }: { readonly alerts: NonNullable<ListedNetwork['figures']>['alerts'] }) {
  const text = networkTexts.useText();
  const isLimited = useLimits() !== null;
  if (alerts === null) {
    return <span className="muted">{text(isLimited ? 'noneMonitored' : 'notMonitored')}</span>;
  }
  const active = (['critical', 'warning', 'info'] as const).filter((severity) => alerts[severity] > 0);
  if (active.length === 0) {
    return text(isLimited ? 'noVisibleAlerts' : 'noAlerts');
  }
  return active.map((severity) => (
    <Tag key={severity} className={`alert-badge ${severity}`}>
      <span aria-hidden="true">{ALERT_SYMBOLS[severity]}</span> {text(severity, { count: alerts[severity] })}
    </Tag>
  ));
}
