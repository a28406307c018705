import { Link } from 'react-router';
import { Figure } from '../shared/parts/figure.tsx';
import { useAlerts } from '../shared/api/monitoring.ts';
import type { LedgerComparison, Status } from '../shared/api/types.ts';
import { findingsPath } from '../shared/decisions/subjects.ts';
import { useOpenFindings } from '../shared/decisions/useDecisions.ts';
import { useFindingTitles } from '../shared/decisions/useFindingTitles.ts';
import { formatSecond } from '../shared/incidents/incidentWords.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { alertTitle } from '../shared/model/alertTitles.ts';
import { ALERT_SYMBOLS } from '../shared/model/alerts.ts';
import { serverText } from '../shared/model/serverText.ts';
import { findingTitle } from '../shared/model/findingTitles.ts';
import { commonName, displayNames } from '../shared/model/names.ts';
import { SEVERITY_SYMBOLS } from '../shared/model/outcome.ts';
import { formatWhen } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { networkFindingPath } from '../shared/networkFindings/networkFindingPath.ts';
import { networkFindingWords } from '../shared/networkFindings/networkFindingWords.ts';
import { useNetworkFindings } from '../shared/networkFindings/useNetworkFindings.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { searchIn } from '../shared/range/searchFor.ts';
import type { PageRange } from '../shared/range/pageRange.ts';
import { ExpiringCertificates } from './expiringCertificates.tsx';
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
export function AttentionPanel({ current: { statistics, range }, status, ledgers, now }: Props) {
  const text = overviewTexts.useText();
  return (
    <section className="panel overview-panel attention" aria-label={text('attention')}>
      <header>
        <h2>{text('attention')}</h2>
      </header>
      <Alerts />
      <Behind ledgers={ledgers} now={now} />
      <Unrecognized errors={status.unrecognized} range={range} now={now} />
      <OfNetwork checks={status.checks} />
      <ExpiringCertificates now={now} />
      <Findings findings={statistics.findings} range={range} />
    </section>
  );
}

function Alerts() {
  const text = overviewTexts.useText();
  const alerts = useAlerts();
  if (alerts.isError) {
    return <InlineError error={alerts.error} />;
  }
  const loud = alerts.data?.items.filter(isLoud) ?? [];
  if (loud.length === 0) {
    return null;
  }
  return (
    <>
      <h3>{text('alerts')}</h3>
      <ul className="attention-list">
        {loud.slice(0, MAX_LISTED).map(({ labels, name, severity, summary, translations }) => (
          <li key={JSON.stringify(labels)} className={severity}>
            <span aria-hidden="true">{ALERT_SYMBOLS[severity]}</span>
            <Link to="/alerts">
              {translations === undefined ? (alertTitle(name) ?? summary) : serverText(summary, translations).text}
            </Link>
          </li>
        ))}
        {loud.length > MAX_LISTED && (
          <li>
            <Link to="/alerts">{text('more', { count: loud.length })}</Link>
          </li>
        )}
      </ul>
    </>
  );
}

function Behind({ ledgers, now }: Pick<Props, 'ledgers' | 'now'>) {
  const text = overviewTexts.useText();
  const late = ledgers.flatMap(({ channel, peers }) =>
    peers
      .filter(({ progress, lastBlock }) => progress !== 'current' && lastBlock !== null)
      .map((peer) => ({ channel, peer })),
  );
  if (late.length === 0) {
    return null;
  }
  const names = displayNames(late.map(({ peer }) => peer.id));
  return (
    <>
      <h3>{text('peers')}</h3>
      <ul className="attention-list">
        {late.slice(0, MAX_LISTED).map(({ channel, peer: { id, lastBlock, progress, blocksBehind, lacksSince } }) => (
          <li key={`${channel} ${id}`} className={progress === 'behind' ? 'warning' : 'info'}>
            <span aria-hidden="true">{progress === 'behind' ? SEVERITY_SYMBOLS.warning : '?'}</span>
            <NodeLink id={id}>
              {ledgers.length > 1 && `${channel}: `}
              {progress === 'behind'
                ? text('behind', {
                    peer: names.get(id) ?? id,
                    count: blocksBehind,
                    time: formatWhen(lacksSince, now).replace(/\.\d+$/, ''),
                  })
                : text('silent', { peer: names.get(id) ?? id, block: lastBlock ?? 0 })}
            </NodeLink>
          </li>
        ))}
      </ul>
    </>
  );
}

interface FindingsProps {
  readonly findings: RangeStatistics['statistics']['findings'];
  readonly range: PageRange;
}

function Findings({ findings, range }: FindingsProps) {
  const text = overviewTexts.useText();
  const titles = useFindingTitles();
  const reviewed = useOpenFindings(range).data?.items.filter(({ open }) => open === 0) ?? [];
  const acknowledged = new Set<string>(reviewed.map(({ code }) => code));
  if (findings.length === 0) {
    return null;
  }
  return (
    <>
      <h3>{text('findings')}</h3>
      <ul className="attention-list">
        {attentionOrder(findings, acknowledged).map(({ code, severity, count }) => (
          <li key={`${code} ${severity}`} className={severity}>
            <span aria-hidden="true">{SEVERITY_SYMBOLS[severity]}</span>
            <Figure count={count} search={searchIn(range, { finding: code })}>
              {findingTitle(code, titles.get(code) ?? code)}
            </Figure>
            {acknowledged.has(code) && <span className="muted">{text('acknowledged')}</span>}
            <b>{formatCount(count)}</b>
          </li>
        ))}
        <li>
          <span aria-hidden="true">→</span>
          <Link to={findingsPath()}>{text('allFindings')}</Link>
        </li>
      </ul>
    </>
  );
}

/** Findings such as changed certificates. Findings of severity `info` appear only on the pages of nodes and organisations. */
function OfNetwork({ checks }: Pick<Status, 'checks'>) {
  const text = overviewTexts.useText();
  const { data, error } = useNetworkFindings();
  const grave =
    data?.items.filter(({ id, severity }) => severity !== 'info' && !checks.some((check) => check.id === id)) ?? [];
  if (grave.length === 0) {
    return error === null ? null : <InlineError error={error} />;
  }
  return (
    <>
      <h3>{text('ofNetwork')}</h3>
      <ul className="attention-list">
        {grave.slice(0, MAX_LISTED).map((finding) => (
          <li key={finding.id} className={finding.severity}>
            <span aria-hidden="true">{SEVERITY_SYMBOLS[finding.severity]}</span>
            <Link to={networkFindingPath(finding)} title={serverText(finding.message, finding.translations).text}>
              {networkFindingWords(finding).title}: {userText(commonName(finding.subject))}
            </Link>
          </li>
        ))}
        {grave.length > MAX_LISTED && (
          <li>
            <Link to="/findings">{text('andMore', { count: grave.length - MAX_LISTED })}</Link>
          </li>
        )}
      </ul>
    </>
  );
}

interface UnrecognizedProps {
  readonly errors: Status['unrecognized'];
  readonly range: PageRange;
  readonly now: number;
}

function Unrecognized({ errors, range, now }: UnrecognizedProps) {
  const text = overviewTexts.useText();
  const shown = errors
    .filter(({ from, to, isCurrent }) => isCurrent || (Date.parse(to) >= range.from && Date.parse(from) < range.to))
    .slice(0, MAX_LISTED);
  if (shown.length === 0) {
    return null;
  }
  const names = displayNames(shown.map(({ node }) => node));
  return (
    <>
      <h3>{text('unrecognized')}</h3>
      <ul className="attention-list">
        {shown.map(({ node, from, to, message }) => (
          <li key={`${node} ${from} ${message}`} className="warning">
            <span aria-hidden="true">{SEVERITY_SYMBOLS.warning}</span>
            <NodeLink id={node}>
              {names.get(node) ?? node}: <span lang="en">{userText(message.slice(0, MAX_QUOTED))}</span>
              {message.length > MAX_QUOTED && '…'}
            </NodeLink>
            <time className="muted">{formatSecond(to, now)}</time>
          </li>
        ))}
      </ul>
    </>
  );
}
