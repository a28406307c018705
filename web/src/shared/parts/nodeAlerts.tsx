import { useAlerts } from '../api/monitoring.ts';
import { AlertItems } from './alertItems.tsx';
import { QueryError } from './inlineError.tsx';
import { Panel } from './panel.tsx';
import { partsTexts } from './texts.ts';

interface Props {
  readonly id: string;
  /** Whether the page already lists the node's incidents. Their alerts are then left out. */
  readonly showsIncidents?: boolean;
}

/** A node's firing alerts, or a note that they are unknown. Renders nothing if there are none. */
export function NodeAlerts({ id, showsIncidents = false }: Props) {
  const text = partsTexts.useText();
  const alerts = useAlerts(id);
  const own = alerts.data?.items.filter(({ labels }) => !(showsIncidents && 'incident' in labels)) ?? [];
  if (own.length === 0 && !alerts.isError) {
    return null;
  }
  return (
    <Panel title={text('activeAlerts')}>
      <QueryError query={alerts} />
      {own.length > 0 && <AlertItems alerts={own} at={id} />}
    </Panel>
  );
}
