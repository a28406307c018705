import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { alikeErrors } from '#diagnosis/verdict/alikeErrors.ts';
import type { ApiError } from '../shared/api/client.ts';
import { expiryOf, WARNED_DAYS } from '../shared/certificates/expiry.ts';
import { ExpiryTag } from '../shared/certificates/expiryTag.tsx';
import { useCertificates } from '../shared/certificates/useCertificates.ts';
import { certificatesPath } from '../shared/model/paths.ts';
import { Figure } from '../shared/parts/figure.tsx';
import { useAlerts } from '../shared/api/monitoring.ts';
import type { LedgerComparison, Status } from '../shared/api/types.ts';
import { findingsPath } from '../shared/decisions/subjects.ts';
import { useOpenFindings } from '../shared/decisions/useDecisions.ts';
import { formatSecond } from '../shared/incidents/incidentWords.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { alertTitle } from '../shared/model/alertTitles.ts';
import { serverText } from '../shared/model/serverText.ts';
import { findingTitle } from '../shared/model/findingTitles.ts';
import { commonName } from '../shared/model/names.ts';
import { type Severity, SEVERITY_SYMBOLS } from '../shared/model/outcome.ts';
import { formatWhen, isoOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { networkFindingPath } from '../shared/networkFindings/networkFindingPath.ts';
import { networkFindingWords } from '../shared/networkFindings/networkFindingWords.ts';
import { useNetworkFindings } from '../shared/networkFindings/useNetworkFindings.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { NodeLink, NodeName } from '../shared/parts/nodeLink.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { useNodeName } from '../shared/parts/useNodeNames.ts';
import { searchIn } from '../shared/range/searchFor.ts';
import { DAY_MS } from '../../../base/timeUnits.ts';
import { attentionOrder } from './model/attentionOrder.ts';
import { isLoud } from './model/isLoud.ts';
import type { RangeStatistics } from './overviewQueries.ts';
import { overviewTexts } from './texts.ts';

const MAX_LISTED = 5;
const MAX_QUOTED = 160;

interface Props {
  readonly current: RangeStatistics;
  readonly status: Status;
  readonly ledgers: readonly LedgerComparison[];
  readonly now: number;
}

/** Shows the problems that the verdict does not mention. Only the verdict may say that something is in order. */
export function AttentionPanel({ current, status, ledgers, now }: Props) {
  const text = overviewTexts.useText();
  return (
    <Panel title={text('attention')} className="overview-panel attention">
      <Alerts />
      <Behind ledgers={ledgers} now={now} />
      <Unrecognized status={status} current={current} now={now} />
      <OfNetwork checks={status.checks} />
      <ExpiringCertificates now={now} />
      <Findings {...current} />
    </Panel>
  );
}

interface ListProps {
  readonly title: string;
  readonly error?: ApiError | null;
  readonly most?: number;
  /** A link to the page with all items. */
  readonly more?: ReactNode;
  readonly children: readonly ReactNode[];
}

/** Renders nothing without items, because an empty list would suggest that all is in order. */
function List({ title, error, most = MAX_LISTED, more, children }: ListProps) {
  if (error || children.length === 0) {
    return error && <InlineError error={error} />;
  }
  return (
    <>
      <h3>{title}</h3>
      <ul className="attention-list">
        {children.slice(0, most)}
        {more && <li data-symbol="→">{more}</li>}
      </ul>
    </>
  );
}

const marked = (severity: Severity) => ({ className: severity, 'data-symbol': SEVERITY_SYMBOLS[severity] });

function Alerts() {
  const text = overviewTexts.useText();
  const { data, error } = useAlerts();
  const loud = data?.items.filter(isLoud) ?? [];
  const more = loud.length > MAX_LISTED && <Link to="/alerts">{text('more', { count: loud.length })}</Link>;
  return (
    <List title={text('alerts')} error={error} more={more}>
      {loud.map(({ labels, name, severity, summary, translations }) => (
        <li key={JSON.stringify(labels)} {...marked(severity)}>
          <Link to="/alerts">
            {translations === undefined ? (alertTitle(name) ?? summary) : serverText(summary, translations).text}
          </Link>
        </li>
      ))}
    </List>
  );
}

/** Certificates that have expired or expire soon, unless they were renewed. */
function ExpiringCertificates({ now }: Pick<Props, 'now'>) {
  const text = overviewTexts.useText();
  // Changes once a day, so that the list is not requested again and again.
  const expiresBefore = isoOf((Math.floor(now / DAY_MS) + WARNED_DAYS + 1) * DAY_MS);
  const { data, error } = useCertificates({ expiresBefore });
  const expiring =
    data?.items.filter((one) => !['later', 'renewed', 'revoked'].includes(expiryOf(one, now).state)) ?? [];
  const more = (
    <>
      <Link to={`${certificatesPath()}?expires=${WARNED_DAYS}`}>{text('allCertificates', { days: WARNED_DAYS })}</Link>
      <b>{expiring.length}</b>
    </>
  );
  return (
    <List title={text('certificates')} error={error} most={3} more={more}>
      {expiring.map((certificate) => (
        <li key={certificate.fingerprint} className="certificate">
          <Link to={certificatesPath(certificate.msp)}>{userText(certificate.name ?? certificate.subject)}</Link>
          <ExpiryTag certificate={certificate} now={now} />
        </li>
      ))}
    </List>
  );
}

function Behind({ ledgers, now }: Pick<Props, 'ledgers' | 'now'>) {
  const text = overviewTexts.useText();
  const late = ledgers.flatMap(({ channel, peers }) =>
    peers
      .filter(({ progress, lastBlock }) => progress !== 'current' && lastBlock !== null)
      .map((peer) => ({ channel, peer })),
  );
  const nameOf = useNodeName();
  return (
    <List title={text('peers')}>
      {late.map(({ channel, peer: { id, lastBlock, progress, blocksBehind, lacksSince } }) => (
        <li key={`${channel} ${id}`} {...(progress === 'behind' ? marked('warning') : { 'data-symbol': '?' })}>
          <NodeLink id={id}>
            {ledgers.length > 1 && `${channel}: `}
            {progress === 'behind'
              ? text('behind', {
                  peer: nameOf(id),
                  count: blocksBehind,
                  time: formatWhen(lacksSince, now).replace(/\.\d+$/, ''),
                })
              : text('silent', { peer: nameOf(id), block: lastBlock ?? 0 })}
          </NodeLink>
        </li>
      ))}
    </List>
  );
}

function Findings({ statistics: { findings }, range }: RangeStatistics) {
  const text = overviewTexts.useText();
  const reviewed = useOpenFindings(range).data?.items.filter(({ open }) => open === 0) ?? [];
  const acknowledged = new Set<string>(reviewed.map(({ code }) => code));
  const ordered = attentionOrder(findings, acknowledged);
  const rest = ordered.length - MAX_LISTED;
  const more = <Link to={findingsPath()}>{rest > 0 ? text('andMore', { count: rest }) : text('allFindings')}</Link>;
  return (
    <List title={text('findings')} more={more}>
      {ordered.map(({ code, severity, count }) => (
        <li key={`${code} ${severity}`} {...marked(severity)}>
          <Figure count={count} search={searchIn(range, { finding: code })}>
            {findingTitle(code)}
          </Figure>
          {acknowledged.has(code) && <span className="muted">{text('acknowledged')}</span>}
          <b>{formatCount(count)}</b>
        </li>
      ))}
    </List>
  );
}

/** Findings such as changed certificates. Findings of severity `info` appear only on the pages of nodes and organisations. */
function OfNetwork({ checks }: Pick<Status, 'checks'>) {
  const text = overviewTexts.useText();
  const { data, error } = useNetworkFindings();
  const grave =
    data?.items.filter(({ id, severity }) => severity !== 'info' && !checks.some((check) => check.id === id)) ?? [];
  const rest = grave.length - MAX_LISTED;
  const more = rest > 0 && <Link to="/findings">{text('andMore', { count: rest })}</Link>;
  return (
    <List title={text('ofNetwork')} error={error} more={more}>
      {grave.map((finding) => (
        <li key={finding.id} {...marked(finding.severity)}>
          <Link to={networkFindingPath(finding)} title={serverText(finding.message, finding.translations).text}>
            {networkFindingWords(finding).title}: {userText(commonName(finding.subject))}
          </Link>
        </li>
      ))}
    </List>
  );
}

function Unrecognized({ status, current: { range }, now }: Omit<Props, 'ledgers'>) {
  const text = overviewTexts.useText();
  const shown = status.unrecognized.filter(
    ({ from, to, isCurrent }) => isCurrent || (Date.parse(to) >= range.from && Date.parse(from) < range.to),
  );
  return (
    <List title={text('unrecognized')}>
      {alikeErrors(shown).map(({ nodes, to, message, differs }) => (
        <li key={message} {...marked('warning')}>
          <NodeLink id={nodes[0]!}>
            <NodeName id={nodes[0]!} />
            {nodes.length > 1 && ` ${text('andMore', { count: nodes.length - 1 })}`}: {differs && `${text('like')} `}
            <span lang="en">{userText(message.slice(0, MAX_QUOTED))}</span>
            {message.length > MAX_QUOTED && '…'}
          </NodeLink>
          <time className="muted">{formatSecond(to, now)}</time>
        </li>
      ))}
    </List>
  );
}
