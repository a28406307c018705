import { Link } from 'react-router';
import type { Alert } from '../api/types.ts';
import { alertTitle, hasRunbook } from '../model/alertTitles.ts';
import { firingFor } from '../model/alerts.ts';
import { conflictsPath, rulePath } from '../model/paths.ts';
import { serverText } from '../model/serverText.ts';
import { formatDateTime, formatDuration } from '../model/time.ts';
import { NodeLink } from './nodeLink.tsx';
import { partsTexts } from './texts.ts';
import { ItemRow } from './itemRow.tsx';
import { useNow } from './useNow.ts';

interface Props {
  readonly alerts: readonly Alert[];
  /** ID of the node on whose page the alerts are shown. */
  readonly at?: string | undefined;
}

export const AlertItems = ({ alerts, at }: Props) =>
  alerts.map((alert) => (
    <ItemRow key={JSON.stringify(alert.labels)} severity={alert.severity} data-alert={alert.name}>
      <AlertTitle alert={alert} />
      <AlertText alert={alert} at={at} />
    </ItemRow>
  ));

/** A firing alert's description, start, location and runbook. */
export function AlertText({ alert, at }: Pick<Props, 'at'> & { readonly alert: Alert }) {
  const text = partsTexts.useText();
  const now = useNow(5000);
  return (
    <>
      <AlertDescription alert={alert} />
      <p className="muted alert-facts">
        {alert.silenced && <b>{text('silenced')}</b>}
        <span className="mono">{alert.name}</span>
        {(at === undefined || !alert.nodes.includes(at)) && <Where alert={alert} />}
        {alert.channel !== null && <span>{text('channel', { channel: alert.channel })}</span>}
        <Since alert={alert} now={now} />
        {alert.incident !== undefined && (
          <Link to={`/incidents/${encodeURIComponent(alert.incident)}`}>{text('alertIncident')}</Link>
        )}
        {alert.name === 'FtlRuleMatched' && <Link to={rulePath(alert.labels['rule'] ?? '')}>{text('alertRule')}</Link>}
        {alert.name === 'FtlConflicts' && <Link to={conflictsPath(alert.channel)}>{text('toConflicts')}</Link>}
        <WhatToDo alert={alert} />
      </p>
    </>
  );
}

/** If a rule has no Chinese summary, its English summary follows below the title, because it names the values. */
export function AlertTitle({ alert }: { readonly alert: Alert }) {
  const summary = serverText(alert.summary, alert.translations);
  const title = summary.lang === undefined ? null : alertTitle(alert.name);
  return title === null ? (
    <b lang={summary.lang && languageOf(alert)}>{summary.text}</b>
  ) : (
    <>
      <b>{title}</b>
      <p lang={summary.lang}>{summary.text}</p>
    </>
  );
}

function AlertDescription({ alert }: { readonly alert: Alert }) {
  const { summary, description, descriptionTranslations } = alert;
  if (description === null || description === summary) {
    return null;
  }
  const { text, lang } = serverText(description, descriptionTranslations);
  return <p lang={lang && languageOf(alert)}>{text}</p>;
}

/** FTL's own rules are in English. The language of other rules is unknown. */
const languageOf = ({ name }: Alert) => (hasRunbook(name) ? 'en' : undefined);

function Where({ alert: { nodes, node, msp } }: { readonly alert: Alert }) {
  const where = node ?? msp;
  if (nodes.length === 0) {
    return where === null ? null : <span>{where}</span>;
  }
  return nodes.map((id) => <NodeLink key={id} id={id} />);
}

/** The rule's own runbook has priority over FTL's. */
function WhatToDo({ alert: { name, runbook } }: { readonly alert: Alert }) {
  const text = partsTexts.rich('whatToDo', { hidden: <span className="visually-hidden" /> }, { name });
  if (runbook !== null) {
    return (
      <a href={runbook} rel="noreferrer">
        {text}
      </a>
    );
  }
  return hasRunbook(name) ? <Link to={`/runbooks/${encodeURIComponent(name)}`}>{text}</Link> : null;
}

function Since({ alert, now }: { readonly alert: Alert; readonly now: number }) {
  const us = firingFor(alert, now);
  if (us === null) {
    return null;
  }
  return (
    <span>
      {partsTexts.rich(
        us < 1e6 ? 'sinceJust' : 'since',
        { time: <time dateTime={alert.since ?? ''}>{formatDateTime(alert.since).slice(0, 19)}</time> },
        { duration: formatDuration(Math.floor(us / 1e6) * 1e6) },
      )}
    </span>
  );
}
