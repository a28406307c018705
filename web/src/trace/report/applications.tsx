import { spanTree } from '../../../../trace/spans/spanTree.ts';
import type { Trace } from '../../shared/api/types.ts';
import { formatDuration, formatExact } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { InlineError } from '../../shared/parts/inlineError.tsx';
import { TableHead } from '../../shared/parts/tableHead.tsx';
import { ReportPart } from '../../shared/report/reportHead.tsx';
import { foldSpans } from '../spans/foldSpans.ts';
import { ReportedCalls } from '../spans/reportedCalls.tsx';
import { spanTexts } from '../spans/texts.ts';
import { useSpans } from '../traceQueries.ts';

/** The maximum number of spans in the report. More would fill several pages. */
const MAX_SPANS = 50;

/** Shows the applications' spans of the transaction. Renders nothing if there are none. */
export function Applications({ trace }: { readonly trace: Trace }) {
  const text = spanTexts.useText();
  const { data, error } = useSpans(trace);
  if (error !== null) {
    return <InlineError error={error} />;
  }
  if (data === undefined || data.items.length === 0) {
    return null;
  }
  const nodes = foldSpans(spanTree(data.items), trace.txId, MAX_SPANS);
  return (
    <ReportPart title={text('title')}>
      {trace.application !== undefined && <ReportedCalls report={trace.application} />}
      <p>
        {trace.application === undefined && text('claims')}{' '}
        {nodes.length < data.items.length && text('some', { shown: nodes.length, count: data.items.length })}
      </p>
      <table>
        <TableHead columns={['began', 'service', 'operation', 'took']} text={text} />
        <tbody>
          {nodes.map(({ span }) => (
            <tr key={span.record}>
              <td className="report-time">{formatExact(span.startedAt).slice(11)}</td>
              <td>{span.service === null ? text('unnamed') : userText(span.service)}</td>
              <td>
                {userText(span.name)}
                {span.status === 'error' && ` ✘ ${userText(span.error ?? text('failed'))}`}
              </td>
              <td>{formatDuration(span.durationUs)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </ReportPart>
  );
}
