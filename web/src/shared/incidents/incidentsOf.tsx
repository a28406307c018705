import { Link } from 'react-router';
import { isFaultOf } from '#diagnosis/incidents/isFaultOf.ts';
import { useIncidents, useStatus } from '../api/incidents.ts';
import { incidentsPath } from '../model/paths.ts';
import { InlineError } from '../parts/inlineError.tsx';
import { IncidentList } from './incidentParts.tsx';
import { millisOf } from './incidentWords.ts';
import { incidentTexts } from './texts.ts';

const SHOWN = 5;

/** A panel with the open and the latest incidents of a node or a channel. Renders nothing if there are none. */
export function IncidentsOf(subject: { readonly node: string } | { readonly channel: string }) {
  const text = incidentTexts.useText();
  const { data, error, refetch } = useIncidents({ ...subject, limit: SHOWN });
  if (data === undefined || data.total === 0) {
    return error === null ? null : <InlineError error={error} onRetry={() => void refetch()} />;
  }
  return (
    <section className="panel pad incidents-panel" aria-label={text('incidents')}>
      <h2>{text('incidents')}</h2>
      <IncidentList incidents={data.items} openAt={millisOf(data.at)} />
      {data.total > SHOWN && (
        <Link to={`${incidentsPath()}?${new URLSearchParams({ ...subject })}`}>
          {text('more', { count: data.total - SHOWN })}
        </Link>
      )}
    </section>
  );
}

/** The open incidents of an organisation, or else of the network. Renders nothing if there are none. */
export function OpenIncidents({ msp }: { readonly msp?: string }) {
  const text = incidentTexts.useText();
  const { data } = useStatus();
  const open = data?.open.filter((one) => msp === undefined || isFaultOf(one, msp)) ?? [];
  return open.length === 0 ? null : (
    <section className="panel pad incidents-panel" aria-label={text('incidents')}>
      <IncidentList incidents={open.slice(0, SHOWN)} openAt={millisOf(data?.at)} />
      {open.length > SHOWN && <Link to={incidentsPath()}>{text('more', { count: open.length - SHOWN })}</Link>}
    </section>
  );
}
