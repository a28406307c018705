import { Fragment } from 'react';
import { Link } from 'react-router';
import { Figure } from '../parts/figure.tsx';
import type { IncidentSummary } from '../api/types.ts';
import { formatCount } from '../model/countWords.ts';
import { withShortNames } from '../model/names.ts';
import { incidentPath } from '../model/paths.ts';
import { userText } from '../model/userText.ts';
import { useNodeNames } from '../parts/useNodeNames.ts';
import { useNow } from '../parts/useNow.ts';
import './incidents.css';
import { affectedSearch, effectsOf, incidentText, periodWords } from './incidentWords.ts';
import { incidentTexts } from './texts.ts';

interface Props {
  readonly incident: IncidentSummary;
  /** The time at which the open incidents are known to be open, in milliseconds since 1970. */
  readonly openAt: number | null;
}

/** Shows the channel, the period, any doubt about the cause, and recurrences in one line. */
export function IncidentFacts({ incident, openAt }: Props) {
  const text = incidentTexts.useText();
  const now = useNow(60_000);
  const { channel, certainty, relapses, acknowledgement } = incident;
  const facts = [
    channel !== null && userText(channel),
    periodWords(incident, openAt, now),
    certainty !== 'established' && !incident.hasGuessInTitle && text(certainty),
    relapses > 0 && text('relapses', { count: relapses }),
    acknowledgement !== null && text('acknowledged'),
  ];
  return <span className="incident-facts">{facts.filter(Boolean).join(' · ')}</span>;
}

/** Shows how an incident affected transactions. Each count links to those transactions. */
export function IncidentCost({
  incident,
}: {
  readonly incident: Pick<IncidentSummary, 'id' | 'transactions' | 'isCountPartial'>;
}) {
  const text = incidentTexts.useText();
  const effects = effectsOf(incident);
  if (effects.length === 0) {
    return <span className="incident-cost">{text(incident.isCountPartial ? 'uncounted' : 'noneAffected')}</span>;
  }
  return (
    <span className="incident-cost">
      {text(incident.isCountPartial ? 'transactionsAtLeast' : 'transactions')}{' '}
      {effects.map((effect, index) => (
        <Fragment key={effect}>
          {index > 0 && text('comma')}
          <Figure count={incident.transactions[effect]} search={affectedSearch(incident, effect)}>
            {text(effect, { number: formatCount(incident.transactions[effect]) })}
          </Figure>
        </Fragment>
      ))}
    </span>
  );
}

export function IncidentState({ incident: { to, severity } }: Pick<Props, 'incident'>) {
  const text = incidentTexts.useText();
  return (
    <span className={`incident-state ${to === null ? severity : 'ended'}`}>{text(to === null ? 'open' : 'ended')}</span>
  );
}

interface ListProps extends Pick<Props, 'openAt'> {
  readonly incidents: readonly IncidentSummary[];
}

/** Incidents as rows. Only open ones have a colour. */
export function IncidentList({ incidents, openAt }: ListProps) {
  const names = useNodeNames();
  return (
    <ul className="incident-list">
      {incidents.map((incident) => (
        <li key={incident.id} data-kind={incident.kind}>
          <IncidentState incident={incident} />
          <p>
            <Link className="incident-title" to={incidentPath(incident.id)}>
              {withShortNames(incidentText(incident, 'title'), names)}
            </Link>{' '}
            <IncidentFacts incident={incident} openAt={openAt} />
          </p>
          {effectsOf(incident).length > 0 && <IncidentCost incident={incident} />}
        </li>
      ))}
    </ul>
  );
}
