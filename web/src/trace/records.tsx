/* oxlint-disable jsx-a11y/prefer-tag-over-role -- A list element cannot contain groups of items. */
import { Skeleton } from 'antd';
import { type CSSProperties, useContext, useState } from 'react';
import type { StoredRecord } from '../shared/api/types.ts';
import { formatClock } from '../shared/model/time.ts';
import { ErrorNotice } from '../shared/parts/states.tsx';
import { OpenedFile } from '../shared/traceFile/openedFile.ts';
import { recordLine } from './model/recordLine.ts';
import { edgesOfRecord, nextEdgeOfRecord } from './model/selection.ts';
import { traceTexts } from './texts.ts';
import { useRecords } from './traceQueries.ts';
import type { ViewProps } from './viewProps.ts';
import { WholeRecord } from './wholeRecord.tsx';

/** The browser skips groups of rows that are out of sight. If it skipped single rows, it would check a thousand of them in each frame. */
const GROUP = 16;

/** The records behind a trace. */
export function Records({ trace, selected, onSelect }: ViewProps) {
  const text = traceTexts.useText();
  const file = useContext(OpenedFile);
  const records = useRecords(trace, true);
  if (records.isPending) {
    return <Skeleton active className="pad" paragraph={{ rows: 8 }} />;
  }
  if (records.isError) {
    return <ErrorNotice error={records.error} onRetry={() => void records.refetch()} />;
  }
  if (records.data.items.length === 0) {
    return <p className="muted pad">{text(file === null ? 'noRecords' : 'noRecordsInFile')}</p>;
  }
  const groups = Map.groupBy(records.data.items, (_, n) => Math.floor(n / GROUP));
  return (
    <div className="records" role="list">
      {Array.from(groups, ([place, items]) => (
        <div key={place} className="record-group" style={{ '--rows': items.length } as CSSProperties}>
          {items.map((item) => (
            <RecordRow key={item.id} item={item} trace={trace} selected={selected} onSelect={onSelect} />
          ))}
        </div>
      ))}
    </div>
  );
}

function RecordRow({ item, trace, selected, onSelect }: ViewProps & { readonly item: StoredRecord }) {
  const text = traceTexts.useText();
  const [open, setOpen] = useState(false);
  const { record } = item;
  const line = recordLine(item);
  const edges = edgesOfRecord(trace, item.id);
  const on = selected !== null && edges.includes(selected);
  return (
    <div className={`record${on ? ' selected' : ''}`} role="listitem">
      <div className="record-line">
        <button type="button" aria-expanded={open} aria-label={text('showRecord')} onClick={() => setOpen(!open)}>
          {open ? '▾' : '▸'}
        </button>
        <button
          type="button"
          className="record-main"
          aria-pressed={on}
          disabled={edges.length === 0}
          onClick={() => onSelect(nextEdgeOfRecord(trace, item.id, selected))}
        >
          <span className="seq">{edges.join(', ') || '–'}</span>
          <time title={line.at}>{formatClock(line.at)}</time>
          <span title={line.writer}>{line.writer}</span>
          <b>{line.point}</b>
          <span className="muted message" title={line.says}>
            {line.says}
          </span>
        </button>
      </div>
      {open && <WholeRecord record={record} />}
    </div>
  );
}
