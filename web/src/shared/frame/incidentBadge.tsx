import { Tag } from 'antd';
import { useStatus } from '../api/incidents.ts';
import { inboxItems, oneForEachFault } from '../inbox/inboxItems.ts';
import { useInbox } from '../inbox/useInbox.ts';
import { useKeptChoice } from '../range/keptChoice.tsx';
import { frameTexts } from './texts.ts';

/** The number of rows that need attention. Nothing if there are none, because only the verdict says that all is in order. */
export function IncidentBadge() {
  const { data, isError, isFetched } = useStatus();
  // The page's own requests come first.
  return isFetched && <Count isBehind={isError || data?.lag !== undefined} />;
}

function Count({ isBehind }: { readonly isBehind: boolean }) {
  const text = frameTexts.useText();
  const { sources, isPartial } = useInbox(useKeptChoice(), 'badge');
  const needed = oneForEachFault(inboxItems(sources)).filter(({ group }) => group === 'needed');
  const count = needed.length;
  const isUnsure = isBehind || isPartial;
  if (count === 0 && !isUnsure) {
    return null;
  }
  const isGrave = needed.some(({ severity }) => severity === 'error' || severity === 'critical');
  const look = isGrave ? 'critical' : count > 0 ? 'warning' : 'unknown';
  const words = text(isUnsure ? 'neededUnsure' : 'needed', { count });
  return (
    <Tag className={`alert-badge ${look}`} data-count={count} title={words}>
      <span aria-hidden="true">{`${count || ''}${isUnsure ? '?' : ''}`}</span>
      <span className="visually-hidden">{words}</span>
    </Tag>
  );
}
