import { Link } from 'react-router';
import type { ApiError } from '../shared/api/client.ts';
import { useServerHealth, useStoreFault } from '../shared/api/health.ts';
import { useAlerts } from '../shared/api/monitoring.ts';
import type { AreaStatus, IncidentSummary, Status } from '../shared/api/types.ts';
import { IncidentCost, IncidentFacts } from '../shared/incidents/incidentParts.tsx';
import {
  formatSecond,
  incidentText,
  millisOf,
  responsibilityWords,
  VERDICT_SYMBOLS,
} from '../shared/incidents/incidentWords.ts';
import { localSentence } from '../shared/incidents/localSentence.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { withShortNames } from '../shared/model/names.ts';
import { certificatesPath, checksPath, incidentPath, incidentsPath, searchPath } from '../shared/model/paths.ts';
import { problemWords } from '../shared/model/problemWords.ts';
import { isoOf } from '../shared/model/time.ts';
import { useNodeNames } from '../shared/parts/useNodeNames.ts';
import { withCode } from '../shared/parts/withCode.tsx';
import { isLoud } from './model/isLoud.ts';
import { verdictTexts } from './verdictTexts.ts';
import './verdict.css';

/** Further open incidents are only counted, so that the areas stay on the first screen. */
const SHOWN = 3;

const headlineOf = ({ headline, translations, texts }: Status) =>
  localSentence(headline, translations['zh-CN'].headline, texts.headline);

interface Props {
  readonly status: Status;
  readonly now: number;
  readonly isWall: boolean;
}

/** Whether the network is in order: the open incidents, or else why the state is good or unknown, and the five areas. */
export function Verdict({ status, now, isWall }: Props) {
  const text = verdictTexts.useText();
  const { state, about, at, open, areas, checks, detail, translations, texts } = status;
  const names = useNodeNames();
  const [first, ...others] = open;
  const openAt = millisOf(at);
  const shown = others.slice(0, isWall ? 1 : SHOWN - 1);
  const alerts = useAlerts().data?.items.filter((alert) => isLoud(alert) && alert.severity !== 'info').length ?? 0;
  const isMild = open.length > 0 && open.every(({ severity }) => severity === 'warning');
  return (
    <section className="network-verdict" aria-label={text('verdict')} data-state={state}>
      <div className={`panel verdict-box ${isMild ? 'warning' : state}`}>
        <div className="verdict-line">
          <h2 aria-live="polite">
            <span className="verdict-symbol" aria-hidden="true">
              {VERDICT_SYMBOLS[state]}
            </span>{' '}
            {withShortNames(headlineOf(status), names)}
          </h2>
          {first !== undefined && <IncidentFacts incident={first} openAt={openAt} />}
          {about === 'end_of_logs' && at !== null && (
            <span className="verdict-moment">{text('endOfLogs', { time: formatSecond(at, now) })}</span>
          )}
        </div>
        {detail !== null && (
          <p className="verdict-text">{withCode(localSentence(detail, translations['zh-CN'].detail, texts.detail))}</p>
        )}
        {first !== undefined && <Explanation incident={first} />}
        {shown.map((incident) => (
          <div key={incident.id} className="verdict-other">
            <div className="verdict-line">
              <h3>
                <span className="verdict-symbol" aria-hidden="true">
                  {VERDICT_SYMBOLS.incident}
                </span>{' '}
                {withShortNames(incidentText(incident, 'title'), names)}
              </h3>
              <IncidentFacts incident={incident} openAt={openAt} />
            </div>
            {!isWall && <Explanation incident={incident} />}
          </div>
        ))}
        {others.length > shown.length && (
          <Link to={incidentsPath()}>{text('moreOpen', { count: others.length - shown.length })}</Link>
        )}
        {checks.length + alerts > 0 && (
          <p className="verdict-line">
            {alerts > 0 && <Link to="/alerts">{text('alerts', { count: alerts })}</Link>}
            {checks.length > 0 && <Link to={checksPath()}>{text('checks', { count: checks.length })}</Link>}
          </p>
        )}
      </div>
      <ul className="areas" aria-label={text('areas')}>
        {areas.map((area) => (
          <Area key={area.area} area={detail?.includes(area.hint ?? '') ? { ...area, hint: null } : area} />
        ))}
      </ul>
    </section>
  );
}

function Explanation({ incident }: { readonly incident: IncidentSummary }) {
  const text = verdictTexts.useText();
  const whose = responsibilityWords(incident);
  return (
    <>
      {whose !== null && (
        <p className="verdict-text">
          <b>{incidentTexts.text('whose')}</b> {whose}
        </p>
      )}
      <p className="verdict-text">{withCode(incidentText(incident, 'cause'))}</p>
      <p className="verdict-text">
        <b>{incidentTexts.text('whatToDo')}</b> {withCode(incidentText(incident, 'remedy'))}
      </p>
      <p className="verdict-foot">
        <IncidentCost incident={incident} />
        <Link to={incidentPath(incident.id)}>
          {text('incident')} <span aria-hidden="true">→</span>
        </Link>
      </p>
    </>
  );
}

const AREA_PAGES: Readonly<Record<AreaStatus['area'], string>> = {
  ordering: '/nodes',
  peers: '/nodes',
  ledgers: '/channels',
  chaincode: searchPath(),
  certificates: certificatesPath(),
};

function Area({ area: { area, state, summary, hint, translations, texts, incidents } }: { readonly area: AreaStatus }) {
  const text = verdictTexts.useText();
  const names = useNodeNames();
  const [incident] = incidents;
  return (
    <li className={`panel ${state}`} data-area={area} data-state={state}>
      <Link to={incident === undefined ? AREA_PAGES[area] : incidentPath(incident)}>
        <span className="verdict-symbol" aria-hidden="true">
          {VERDICT_SYMBOLS[state]}
        </span>{' '}
        {text(area)}
        <span className="visually-hidden">: {text(`state_${state}`)}</span>
      </Link>
      <p>{withShortNames(localSentence(summary, translations['zh-CN'].summary, texts.summary), names)}</p>
      {hint !== null && (
        <p className="area-hint">{withCode(localSentence(hint, translations['zh-CN'].hint, texts.hint))}</p>
      )}
    </li>
  );
}

interface NoVerdictProps {
  /** Null if the server has only failed to respond in time. */
  readonly error: ApiError | null;
  /** The last verdict, and when it arrived. */
  readonly last: { readonly status: Status; readonly at: number } | null;
  readonly now: number;
}

/** Shown instead of a verdict that may be outdated. */
export function NoVerdict({ error, last, now }: NoVerdictProps) {
  const text = verdictTexts.useText();
  const [storeFault, { isGone }] = [useStoreFault(), useServerHealth()];
  const silence =
    storeFault === null || isGone ? 'noResponse' : storeFault === 'timeout' ? 'storeTimeout' : 'storeError';
  const problem = error === null || error.status === 0 ? null : problemWords(error.problem);
  return (
    <section className="network-verdict" aria-label={text('verdict')} data-state="unknown">
      <div className="panel verdict-box unknown" role="alert">
        <h2>
          <span className="verdict-symbol" aria-hidden="true">
            {VERDICT_SYMBOLS.unknown}
          </span>{' '}
          {text('noVerdict')}
        </h2>
        <p className="verdict-text">{problem === null ? text(silence) : (problem.detail ?? problem.title)}</p>
        {last?.status.state === 'incident' && (
          <p className="verdict-text">
            {text('last', {
              time: formatSecond(isoOf(last.at), now),
              headline: headlineOf(last.status),
            })}
          </p>
        )}
      </div>
    </section>
  );
}
