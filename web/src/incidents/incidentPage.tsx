import { Skeleton } from 'antd';
import { Fragment } from 'react';
import { Link } from 'react-router';
import { addressOf } from '../shared/api/client.ts';
import { AcknowledgeButton } from '../shared/decisions/acknowledgeButton.tsx';
import { DecidedBy } from '../shared/decisions/decisionHistory.tsx';
import { FollowUpButton } from '../shared/decisions/followUpButton.tsx';
import { decisionTexts } from '../shared/decisions/texts.ts';
import { IncidentCost, IncidentFacts, IncidentState } from '../shared/incidents/incidentParts.tsx';
import {
  affectedSearch,
  effectsOf,
  incidentText,
  placeWords,
  responsibilityWords,
} from '../shared/incidents/incidentWords.ts';
import { localSentence } from '../shared/incidents/localSentence.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { RawLogs } from '../shared/logs/rawLogs.tsx';
import { withShortNames } from '../shared/model/names.ts';
import { conflictsPath, incidentReportPath, searchPath } from '../shared/model/paths.ts';
import { serverText } from '../shared/model/serverText.ts';
import { timeZone } from '../shared/model/timeZone.ts';
import { userText } from '../shared/model/userText.ts';
import { partsTexts } from '../shared/parts/texts.ts';
import { useNodeNames } from '../shared/parts/useNodeNames.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { withCode } from '../shared/parts/withCode.tsx';
import { PartialNote } from '../shared/session/partialNote.tsx';
import { IncidentSilence } from '../shared/silences/silenceButton.tsx';
import { namedNodes, NodeLinks, Proof } from './accusation.tsx';
import { Candidates } from './candidates.tsx';
import { ClueList } from './clueList.tsx';
import { EvidenceTable, evidenceWords } from './evidenceTable.tsx';
import './incidentPages.css';
import { IncidentPicture } from './incidentPicture.tsx';
import { Observations } from './observations.tsx';
import { incidentsTexts } from './texts.ts';
import { type ShownIncident, WithIncident } from './withIncident.tsx';

/** `/incidents/:id`: the cause, what it cost, what to do, and the evidence. */
export function IncidentPage() {
  return (
    <WithIncident loading={<Skeleton active className="panel pad" paragraph={{ rows: 8 }} />}>
      {(shown) => <IncidentView {...shown} />}
    </WithIncident>
  );
}

function IncidentView({ incident, openAt }: ShownIncident) {
  const text = incidentsTexts.useText();
  const { id, accusation, evidence, acknowledgement } = incident;
  const names = useNodeNames();
  const title = withShortNames(incidentText(incident, 'title'), names);
  usePageTitle(`FTL: ${title}`);
  const [whose, place] = [responsibilityWords(incident), placeWords(incident)];
  const subject = { type: 'incident', id } as const;
  return (
    <div className="incidents-page">
      <section className="panel pad" aria-labelledby="h-incident">
        <div className="header-line">
          <h1 id="h-incident">{title}</h1>
          <IncidentState incident={incident} />
          <IncidentFacts incident={incident} openAt={openAt} />
          <span className="actions">
            <AcknowledgeButton subject={subject} isCovered={acknowledgement !== null} />
            <FollowUpButton subject={subject} />
            {incident.to === null && <IncidentSilence id={id} />}
          </span>
        </div>
        <dl className="incident-summary">
          {whose !== null && (
            <>
              <dt>{incidentTexts.text('whose')}</dt>
              <dd>
                <b>{whose}</b>
              </dd>
            </>
          )}
          <dt>{text(`cause_${incident.certainty}`)}</dt>
          <dd>
            {withCode(incidentText(incident, 'cause'))}{' '}
            {incident.kind === 'conflict_storm' && <ConflictsLink incident={incident} openAt={openAt} />}
          </dd>
          {incident.proof && (
            <>
              <dt>{text('provedBy')}</dt>
              <dd>{serverText(incident.proof.message, incident.proof.translations).text}</dd>
            </>
          )}
          {place !== null && (
            <>
              <dt>{text('where')}</dt>
              <dd>{place}</dd>
            </>
          )}
          <dt>{text('cost')}</dt>
          <dd className="incident-links">
            <IncidentCost incident={incident} />
            {effectsOf(incident).length > 0 && (
              <>
                <Link to={searchPath(affectedSearch(incident))}>{text('list')}</Link>
                <a href={addressOf('exportTracesAsCsv', { incident: id, timeZone: timeZone() })} download>
                  {text('csv')}
                </a>
              </>
            )}
            <Link to={incidentReportPath(id)}>{text('report')}</Link>
          </dd>
          <dt>{incidentTexts.text('whatToDo')}</dt>
          <dd className="incident-remedy">{withCode(incidentText(incident, 'remedy'))}</dd>
          {namedNodes(incident).map(
            ([name, ids]) =>
              ids.length > 0 && (
                <Fragment key={name}>
                  <dt>{text(name)}</dt>
                  <dd className="incident-links">
                    <NodeLinks ids={ids} />
                  </dd>
                </Fragment>
              ),
          )}
          {acknowledgement !== null && (
            <>
              <dt>{decisionTexts.text('acknowledged')}</dt>
              <dd>
                <DecidedBy entry={acknowledgement} />
                {acknowledgement.note !== null && ` · ${userText(acknowledgement.note)}`}
              </dd>
            </>
          )}
        </dl>
        <PartialNote />
      </section>
      <section className="panel pad" aria-label={text('picture')}>
        <IncidentPicture incident={incident} />
      </section>
      <Candidates candidates={incident.candidates} />
      {incident.errors.length > 0 && (
        <section className="panel pad" aria-labelledby="h-errors">
          <h2 id="h-errors">{text('errors')}</h2>
          <ul className="error-groups">
            {incident.errors.map((group) => (
              <li key={group.message}>{localSentence(group.message, group.translations['zh-CN'], group.text)}</li>
            ))}
          </ul>
          {incident.mayHaveMoreErrors && (
            <p className="muted">{text('moreErrors', { count: incident.errors.length })}</p>
          )}
        </section>
      )}
      <Observations observations={incident.observations} />
      {incident.clues.length > 0 && (
        <section className="panel pad" aria-labelledby="h-clues">
          <h2 id="h-clues">{text('clues')}</h2>
          <ClueList clues={incident.clues} hasLogs />
        </section>
      )}
      {accusation?.proof && (
        <section className="panel pad" aria-labelledby="h-proof">
          <h2 id="h-proof">{text('proof')}</h2>
          <Proof proof={accusation.proof} />
        </section>
      )}
      {evidence.length > 0 && (
        <details className="panel pad incident-evidence">
          <summary>
            <b>{text('evidence')}</b> <span className="muted">{evidenceWords(evidence)}</span>
          </summary>
          <EvidenceTable evidence={evidence} />
        </details>
      )}
      <RawLogs key={id} at={incident.from} end={incident.to} />
    </div>
  );
}

/** The range is widened, because an incident's times have no microseconds and the end of a time range is exclusive. */
const MARGIN_MS = 1000;

function ConflictsLink({ incident: { channel, from, to }, openAt }: ShownIncident) {
  const end = to === null ? (openAt ?? Date.parse(from)) : Date.parse(to);
  const range = { from: Date.parse(from), to: end + MARGIN_MS };
  return <Link to={conflictsPath(channel, range)}>{partsTexts.text('toConflicts')}</Link>;
}
