import type { SpanNode } from '../../../../trace/spans/spanTree.ts';
import { lettersIn } from '../../shared/graph/textWidth.ts';
import { formatDuration } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import type { Period } from '../model/timeline.ts';
import { type AxisRange, beyondAxis } from './beyondAxis.ts';
import { periodOf } from './periodOf.ts';
import { SpanDetails } from './spanDetails.tsx';
import { spanTexts } from './texts.ts';

const INDENT = 10;
const DEEPEST_INDENT = 6;
const MIN_BAR_WIDTH = 5;
/** Width of an average letter in pixels. */
const LETTER = 7;

/** The time axis that the spans share with the steps of the transaction. */
export interface Axis extends AxisRange {
  /** Pixels from the left for microseconds since 1970. */
  readonly x: (us: number) => number;
  readonly left: number;
  readonly right: number;
  /** Whether there is no room for the names of services beside the bars. */
  readonly isNarrow: boolean;
  /** Pixels from the left. */
  readonly ticks: readonly number[];
}

interface RowProps {
  readonly node: SpanNode;
  /** The transaction whose page shows the span. The span may name another one, because a trace can lead to several. */
  readonly txId: string;
  readonly axis: Axis;
  readonly isOpen: boolean;
  readonly onOpen: () => void;
}

/** A span with its bar on the time axis. A click shows its details. */
export function SpanRow({ node, txId, axis, isOpen, onOpen }: RowProps) {
  const text = spanTexts.useText();
  const { span, depth } = node;
  const { start, end } = periodOf(span);
  const left = axis.x(start);
  const width = Math.max(MIN_BAR_WIDTH, axis.x(end) - left);
  const isFailed = span.status === 'error';
  const service = span.service === null ? text('unnamed') : userText(span.service);
  const beyond = beyondAxis({ start, end }, axis);
  const name = `${isFailed ? '✘ ' : ''}${userText(span.name)}`;
  const isOther = span.txId !== undefined && !span.txId.startsWith(txId);
  const other = isOther ? text('transaction') : null;
  const label = [beyond.before, name, formatDuration(span.durationUs), other, beyond.after]
    .filter((part) => part !== null)
    .join(' · ');
  const cut = `${beyond.before === null ? '' : ' cut-before'}${beyond.after === null ? '' : ' cut-after'}`;
  return (
    <li className={`span${isFailed ? ' bad' : ''}`}>
      <button type="button" aria-expanded={isOpen} onClick={onOpen}>
        <span
          className="span-service"
          style={{
            width: axis.isNarrow ? axis.right : axis.left,
            paddingLeft: 8 + Math.min(depth, DEEPEST_INDENT) * INDENT,
          }}
          title={service}
        >
          <span className="muted" aria-hidden="true">
            {isOpen ? '▾' : '▸'}
          </span>{' '}
          {service}
        </span>
        <i className={`span-bar${cut}`} style={{ left, width }} />
        <span className="span-label" style={labelPlace(label, { start: left, end: left + width }, axis)}>
          {label}
        </span>
      </button>
      {isOpen && <SpanDetails node={node} isOfOther={isOther} />}
    </li>
  );
}

/** Inside the bar, to its right or to its left, wherever there is room. */
function labelPlace(label: string, bar: Period, { left, right }: Axis) {
  const room = lettersIn(label) * LETTER + 10;
  if (bar.end - bar.start >= room || bar.end + room > right) {
    const isBefore = bar.end - bar.start < room && bar.start - room > left;
    const from = isBefore ? bar.start - room : Math.max(left, Math.min(bar.start, right - room));
    return { left: from, maxWidth: right - from };
  }
  return { left: bar.end, maxWidth: right - bar.end };
}
