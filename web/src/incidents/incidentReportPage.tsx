import { Link } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import { useApi } from '../shared/api/useApi.ts';
import { DecidedBy } from '../shared/decisions/decisionHistory.tsx';
import { IncidentCost } from '../shared/incidents/incidentParts.tsx';
import {
  effectsOf,
  formatLength,
  incidentText,
  millisOf,
  placeWords,
  responsibilityWords,
} from '../shared/incidents/incidentWords.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { outcomeOf } from '../shared/model/outcome.ts';
import { incidentPath } from '../shared/model/paths.ts';
import { formatDate, formatDateTime, formatExact, isoOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { withCode } from '../shared/parts/withCode.tsx';
import { ReportHead, ReportPart } from '../shared/report/reportHead.tsx';
import { ReportLoading } from '../shared/report/reportLoading.tsx';
import { namedNodes, Proof } from './accusation.tsx';
import { ClueList } from './clueList.tsx';
import { EvidenceTable } from './evidenceTable.tsx';
import './incidentPages.css';
import { IncidentPicture } from './incidentPicture.tsx';
import { incidentsTexts } from './texts.ts';
import { type ShownIncident, WithIncident } from './withIncident.tsx';

const LISTED = 500;

/** `/reports/incidents/:id`: an incident as a document to print. */
export function IncidentReportPage() {
  return (
    <WithIncident loading={<ReportLoading className="panel pad" rows={12} />}>
      {(shown) => <Report {...shown} />}
    </WithIncident>
  );
}

function Report({ incident, openAt }: ShownIncident) {
  const text = incidentsTexts.useText();
  const { id, kind, channel, accusation, from, to, acknowledgement } = incident;
  const whose = responsibilityWords(incident);
  const end = millisOf(to) ?? openAt;
  const open = openAt === null ? incidentTexts.text('open') : text('stillOpen', { time: formatExact(isoOf(openAt)) });
  const facts = [
    ['id', userText(id)],
    ['channel', channel === null ? null : userText(channel)],
    ...namedNodes(incident).map(([name, ids]) => [name, ids.length === 0 ? null : userText(ids.join(', '))] as const),
    ['start', formatExact(from)],
    ['end', to === null ? open : formatExact(to)],
    ['duration', end === null ? null : formatLength(from, end)],
    ['where', placeWords(incident)],
    [`cause_${incident.certainty}`, withCode(incidentText(incident, 'cause'))],
    ['cost', <IncidentCost key="cost" incident={incident} />],
    [
      'acknowledgement',
      acknowledgement === null ? null : (
        <span key="acknowledgement">
          <DecidedBy entry={acknowledgement} /> {userText(acknowledgement.note ?? '')}
        </span>
      ),
    ],
  ] as const;
  return (
    <article className="report panel">
      <ReportHead
        title={text('reportTitle')}
        fileName={`FTL incident ${kind} ${formatDate(from)}`}
        back={incidentPath(id)}
        backText={text('back')}
        from={Date.parse(from)}
        to={end}
      >
        <p className="report-conclusion">{incidentText(incident, 'title')}</p>
      </ReportHead>
      <table className="report-facts">
        <tbody>
          {facts.map(
            ([name, value]) =>
              value !== null && (
                <tr key={name}>
                  <th scope="row">{text(name)}</th>
                  <td>{value}</td>
                </tr>
              ),
          )}
        </tbody>
      </table>
      {whose !== null && (
        <ReportPart title={incidentTexts.text('whose')}>
          <p>{whose}</p>
        </ReportPart>
      )}
      <ReportPart title={incidentTexts.text('whatToDo')}>
        <p>{withCode(incidentText(incident, 'remedy'))}</p>
      </ReportPart>
      <ReportPart title={text('picture')}>
        <IncidentPicture incident={incident} />
      </ReportPart>
      {incident.clues.length > 0 && (
        <ReportPart title={text('clues')}>
          <ClueList clues={incident.clues} hasLogs={false} />
        </ReportPart>
      )}
      {accusation?.proof && (
        <ReportPart title={text('proof')}>
          <Proof proof={accusation.proof} />
        </ReportPart>
      )}
      <ReportPart title={text('evidence')}>
        <p>{text('derived')}</p>
        <EvidenceTable evidence={incident.evidence} />
      </ReportPart>
      {effectsOf(incident).length > 0 && (
        <ReportPart title={text('affected')}>
          <Affected id={id} />
        </ReportPart>
      )}
    </article>
  );
}

function Affected({ id }: { readonly id: string }) {
  const text = incidentsTexts.useText();
  const { data, error, refetch } = useApi(['incidents', 'affected', id], 'searchTraces', {
    incident: id,
    sort: 'startedAt',
    order: 'asc',
    limit: LISTED,
    count: true,
  });
  if (data === undefined) {
    return error === null ? <ReportLoading rows={4} /> : <InlineError error={error} onRetry={() => void refetch()} />;
  }
  return (
    <>
      {data.next !== null && <p>{text('firstOf', { shown: data.items.length, count: data.total?.count ?? 0 })}</p>}
      <table>
        <TableHead columns={['time', 'transaction', 'outcome']} text={text} />
        <tbody>
          {data.items.map((trace) => (
            <tr key={`${trace.channel} ${trace.txId}`}>
              <td className="report-time">{formatDateTime(trace.startedAt)}</td>
              <td>
                <Link className="mono" to={tracePath(trace.channel, trace.txId)}>
                  {userText(trace.txId)}
                </Link>
              </td>
              <td>{outcomeOf(trace).label}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
