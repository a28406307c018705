import { Tag } from 'antd';
import { useInbox } from '../api/inbox.ts';
import { useStatus } from '../api/incidents.ts';
import { useKeptChoice } from '../range/keptChoice.tsx';
import { frameTexts } from './texts.ts';

const REFETCH_MS = 30_000;

/** Shows the number of items that need attention. It is hidden at zero, because only the verdict may say that all is in order. */
export function IncidentBadge() {
  // Wait for the status, so that the page's own requests are sent first.
  return useStatus().isFetched && <Count />;
}

function Count() {
  const text = frameTexts.useText();
  const { inbox, isIncomplete } = useInbox(useKeptChoice(), { view: 'needed' }, REFETCH_MS);
  const needed = inbox?.items ?? [];
  const count = needed.length;
  if (count === 0 && !isIncomplete) {
    return null;
  }
  const isGrave = needed.some(({ severity }) => severity === 'error' || severity === 'critical');
  const look = isGrave ? 'critical' : count > 0 ? 'warning' : 'unknown';
  const words = text(isIncomplete ? 'neededUnsure' : 'needed', { count });
  return (
    <Tag className={`alert-badge ${look}`} data-count={count} title={words}>
      <span aria-hidden="true">{`${count || ''}${isIncomplete ? '?' : ''}`}</span>
      <span className="visually-hidden">{words}</span>
    </Tag>
  );
}
