import { useAlerts } from '../api/monitoring.ts';
import { AlertItems } from './alertItems.tsx';
import { InlineError } from './inlineError.tsx';
import { partsTexts } from './texts.ts';

/** A node's firing alerts, or a note that they are unknown. Renders nothing if there are none. */
export function NodeAlerts({ id }: { readonly id: string }) {
  const text = partsTexts.useText();
  const alerts = useAlerts(id);
  const own = alerts.data?.items ?? [];
  if (own.length === 0 && !alerts.isError) {
    return null;
  }
  return (
    <section className="panel" aria-labelledby="h-alerts">
      <h2 id="h-alerts" className="panel-title">
        {text('activeAlerts')}
      </h2>
      {alerts.isError && <InlineError error={alerts.error} onRetry={() => void alerts.refetch()} />}
      {own.length > 0 && <AlertItems alerts={own} at={id} />}
    </section>
  );
}
