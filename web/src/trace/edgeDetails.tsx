import { Skeleton } from 'antd';
import type { Edge, Trace } from '../shared/api/types.ts';
import { formatDateTime, formatDuration, microsOf } from '../shared/model/time.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { nodesOf } from './model/aroundTrace.ts';
import { methodWords, stepWord } from './model/blockPath.ts';
import { traceTexts } from './texts.ts';
import { useRecords } from './traceQueries.ts';
import { WholeRecord } from './wholeRecord.tsx';
import { NamedText } from '../shared/names/namedText.tsx';

const SOURCES = { record: 'sourceRecord', block: 'sourceBlock', derived: 'sourceDerived' } as const;

/** All details of one call. */
export function EdgeFacts({ trace, edge }: { readonly trace: Trace; readonly edge: Edge }) {
  const text = traceTexts.useText();
  const start = microsOf(trace.startedAt);
  const at = microsOf(edge.at ?? edge.respondedAt);
  const nodes = nodesOf(trace);
  const who = (id: string) => (nodes.includes(id) ? <NodeLink id={id} /> : id);
  return (
    <dl className="facts">
      <dt>
        {edge.seq} {stepWord(edge)}
      </dt>
      <dd>
        {edge.from === null ? text('unknown') : who(edge.from)} → {who(edge.to)}
      </dd>
      <dt>{text(edge.point === 'commit' ? 'factAt' : 'factBegan')}</dt>
      <dd>
        {edge.at === null ? text('timeUnknown') : formatDateTime(edge.at)}
        {at !== null && start !== null && (
          <span className="muted">{text('sinceStart', { duration: formatDuration(at - start) })}</span>
        )}
        {edge.rawAt && <span className="muted"> {text('originalTime', { time: formatDateTime(edge.rawAt) })}</span>}
      </dd>
      {edge.respondedAt !== null && (
        <>
          <dt>{text('factEnded')}</dt>
          <dd>
            {formatDateTime(edge.respondedAt)}
            {edge.rawRespondedAt && (
              <span className="muted"> {text('originalTime', { time: formatDateTime(edge.rawRespondedAt) })}</span>
            )}
          </dd>
        </>
      )}
      {edge.durationUs !== null && edge.durationUs > 0 && (
        <>
          <dt>{text('factTook')}</dt>
          <dd>{formatDuration(edge.durationUs)}</dd>
        </>
      )}
      {edge.status !== null && (
        <>
          <dt>{text('factStatus')}</dt>
          <dd>{edge.status}</dd>
        </>
      )}
      {edge.block !== null && (
        <>
          <dt>{text('factBlock')}</dt>
          <dd>{edge.block}</dd>
        </>
      )}
      {edge.method !== undefined && edge.method !== 'committer' && (
        <>
          <dt>{text('factGossip')}</dt>
          <dd>{methodWords(edge.method)}</dd>
        </>
      )}
      {edge.consensus?.leader != null && (
        <>
          <dt>{text('raftLeader')}</dt>
          <dd>{who(edge.consensus.leader)}</dd>
          <dt>{text('factTerm')}</dt>
          <dd>{edge.consensus.term}</dd>
        </>
      )}
      {edge.orderById && (
        <>
          <dt>{text('factOrdering')}</dt>
          <dd>{text('orderedById')}</dd>
        </>
      )}
      {edge.error && (
        <>
          <dt>{text('factError')}</dt>
          <dd className="bad-text">
            <NamedText text={edge.error} />
          </dd>
        </>
      )}
      <dt>{text('factEvidence')}</dt>
      <dd>
        {text(SOURCES[edge.source])}
        {edge.records.length > 0 && text('records', { count: edge.records.length })}
      </dd>
    </dl>
  );
}

/** The selected call, with its original records. */
export function EdgeDetails({ trace, edge }: { readonly trace: Trace; readonly edge: Edge }) {
  const text = traceTexts.useText();
  const records = useRecords(trace, true);
  const own = records.data?.items.filter((item) => edge.records.includes(item.id)) ?? [];
  return (
    <div className="edge-details">
      <EdgeFacts trace={trace} edge={edge} />
      {records.isPending && <Skeleton active title={false} paragraph={{ rows: 3 }} />}
      {records.isError && <InlineError error={records.error} />}
      {own.map((item) => (
        <WholeRecord key={item.id} record={item.record} />
      ))}
      {records.isSuccess && own.length === 0 && <p className="muted">{text('noOwnRecord')}</p>}
    </div>
  );
}
