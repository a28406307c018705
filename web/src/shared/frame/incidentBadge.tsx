import { Tag } from 'antd';
import { useStatus } from '../api/incidents.ts';
import { incidentTexts } from '../incidents/texts.ts';

/** The number of open incidents. Nothing if there are none, because only the verdict says that all is in order. */
export function IncidentBadge() {
  const text = incidentTexts.useText();
  const { data, isError } = useStatus();
  if (isError) {
    return (
      <Tag className="incident-badge" title={text('notLoaded')}>
        ?<span className="visually-hidden"> {text('notLoaded')}</span>
      </Tag>
    );
  }
  const open = data?.open ?? [];
  if (open.length === 0) {
    return null;
  }
  const isGrave = open.some(({ severity }) => severity !== 'warning');
  return (
    <Tag className={`incident-badge ${isGrave ? 'critical' : 'warning'}`} data-count={open.length}>
      <span aria-hidden="true">{open.length}</span>
      <span className="visually-hidden">{text('openCount', { count: open.length })}</span>
    </Tag>
  );
}
