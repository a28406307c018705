import { useContext } from 'react';
import { Link } from 'react-router';
import type { Trace } from '../shared/api/types.ts';
import { incidentText, periodWords } from '../shared/incidents/incidentWords.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { incidentPath } from '../shared/model/paths.ts';
import { AreLinked } from '../shared/parts/nodeLink.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { withCode } from '../shared/parts/withCode.tsx';

/** The incidents that affected a transaction. For a trace file they are not links, because they may come from another store. */
export function TraceIncidents({ trace }: { readonly trace: Trace }) {
  const text = incidentTexts.useText();
  const isHere = useContext(AreLinked);
  const now = useNow(60_000);
  return trace.incidents?.map((incident) => {
    const title = incidentText(incident, 'title');
    const effect = text(`ofTrace_${incident.effect}`);
    return (
      <section key={incident.id} className="panel pad trace-incident" aria-label={effect}>
        <h2>{effect}</h2>
        <p>
          <b>{isHere ? <Link to={incidentPath(incident.id)}>{title}</Link> : title}</b>{' '}
          <span className="muted">{periodWords(incident, null, now)}</span>
        </p>
        <p>{withCode(incidentText(incident, 'cause'))}</p>
        <p>{withCode(incidentText(incident, 'remedy'))}</p>
      </section>
    );
  });
}
