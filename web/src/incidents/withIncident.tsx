import type { ReactNode } from 'react';
import { Link, useParams } from 'react-router';
import { useIncident, useStatus } from '../shared/api/incidents.ts';
import type { Incident } from '../shared/api/types.ts';
import { millisOf } from '../shared/incidents/incidentWords.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { incidentsPath } from '../shared/model/paths.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, Notice } from '../shared/parts/states.tsx';
import { incidentsTexts } from './texts.ts';

export interface ShownIncident {
  readonly incident: Incident;
  /** For an open incident, the time at which it is known to be open, in milliseconds since 1970. */
  readonly openAt: number | null;
}

interface Props {
  readonly loading: ReactNode;
  readonly children: (shown: ShownIncident) => ReactNode;
}

/** Loads the incident of the page's address. */
export function WithIncident({ loading, children }: Props) {
  const text = incidentsTexts.useText();
  const { id = '' } = useParams();
  const { data, error, refetch } = useIncident(id);
  const openAt = millisOf(useStatus().data?.at);
  if (error?.problem.code === 'incident_not_found') {
    return (
      <Notice symbol="∅" title={text('notFound')}>
        <p>{text('notFoundPlain')}</p>
        <Link to={incidentsPath()}>{incidentTexts.text('all')}</Link>
      </Notice>
    );
  }
  if (data === undefined) {
    return error === null ? loading : <ErrorNotice error={error} onRetry={() => void refetch()} />;
  }
  return (
    <>
      {error !== null && <InlineError error={error} onRetry={() => void refetch()} />}
      {data.id !== id && <p className="muted">{text('merged', { id })}</p>}
      {children({ incident: data, openAt })}
    </>
  );
}
