import { Tag } from 'antd';
import { useAlerts, useAlertsWatched } from '../api/monitoring.ts';
import { ALERT_SYMBOLS, alertCount } from '../model/alerts.ts';
import { severityWord } from '../model/outcome.ts';
import { problemWords } from '../model/problemWords.ts';
import { useLimits } from '../session/useSession.ts';
import { frameTexts } from './texts.ts';

/** The number of firing alerts. */
export function AlertBadge() {
  const text = frameTexts.useText();
  const alerts = useAlerts();
  const watched = useAlertsWatched();
  const isLimited = useLimits() !== null;
  if (alerts.isError) {
    const { title, detail } = problemWords(alerts.error.problem);
    return (
      <Tag className="alert-badge unknown" title={detail ?? title}>
        ?<span className="visually-hidden">{text('alertsFailed')}</span>
      </Tag>
    );
  }
  if (alerts.data === undefined) {
    return null;
  }
  if (watched === false) {
    const unknown = text(isLimited ? 'noneMonitored' : 'notMonitored');
    return (
      <Tag className="alert-badge none" title={unknown}>
        –<span className="visually-hidden"> {unknown}</span>
      </Tag>
    );
  }
  const { count, gravest } = alertCount(alerts.data.items);
  return (
    <Tag className={`alert-badge ${gravest ?? 'none'}`} data-count={count}>
      {gravest !== null && <span aria-hidden="true">{ALERT_SYMBOLS[gravest]} </span>}
      {count}
      <span className="visually-hidden">
        {gravest === null
          ? text(isLimited ? 'activeVisible' : 'active')
          : text('activeWithSeverity', { severity: severityWord(gravest) })}
      </span>
    </Tag>
  );
}
