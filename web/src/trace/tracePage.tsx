import { Skeleton } from 'antd';
import { useEffect } from 'react';
import { useParams, useSearchParams } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import { shortTxId } from '../shared/model/names.ts';
import { Candidates, ErrorNotice, NotFound } from '../shared/parts/states.tsx';
import { useTrace, useTraceUpdates } from './traceQueries.ts';
import { traceTexts } from './texts.ts';
import { TraceView } from './traceView.tsx';
import { Redirect } from '../shared/parts/redirect.tsx';

/**
 * `/trace/:channel/:txId?edge=4&tab=records`, step by step with `steps=1`. Without the channel, or with the start of an ID, it finds the transaction and redirects to
 * its URL.
 */
export function TracePage() {
  const { channel, txId = '' } = useParams();
  const [params] = useSearchParams();
  const trace = useTrace(txId, channel, params.get('exact') === '1');
  useTraceUpdates(txId);
  useEffect(() => {
    document.title = `FTL: ${shortTxId(txId)}`;
  }, [txId]);

  if (trace.data === undefined) {
    if (trace.error === null) {
      return <TraceSkeleton />;
    }
    if (trace.error.status === 409) {
      return <Candidates error={trace.error} asked={txId} />;
    }
    // A 400 also means not found, because the server rejects ID prefixes that are too short.
    if (trace.error.status === 404 || trace.error.status === 400) {
      return <NotFound asked={txId} channel={channel} />;
    }
    return <ErrorNotice error={trace.error} onRetry={() => void trace.refetch()} />;
  }
  const found = trace.data;
  if (channel !== (found.channel || '-') || txId !== found.txId) {
    const query = params.toString();
    return <Redirect to={`${tracePath(found.channel, found.txId)}${query === '' ? '' : `?${query}`}`} />;
  }
  return <TraceView key={`${found.channel} ${found.txId}`} trace={found} />;
}

function TraceSkeleton() {
  const text = traceTexts.useText();
  return (
    <section className="trace-page" aria-busy="true" aria-label={text('loading')}>
      <Skeleton active className="panel pad" title={{ width: 300 }} paragraph={{ rows: 1 }} />
      <Skeleton active className="panel pad" paragraph={{ rows: 12 }} />
    </section>
  );
}
