import { formatShare } from '#trace/figures.ts';
import type { Edge, Trace } from '../../shared/api/types.ts';
import { isDisputed, stateLook, toneOfEdge } from '../../shared/model/outcome.ts';
import { formatDuration } from '../../shared/model/time.ts';
import { traceTexts } from '../texts.ts';
import { type Box, COLUMNS } from './foldTrace.ts';
import { isSlow, sumOf, timeSpent } from './timeSpent.ts';

const { text } = traceTexts;

/** The heading of a column. */
export interface StageHead {
  readonly title: string;
  readonly duration: string;
  /** Of the transaction's duration, from 0 to 1; null if unknown. */
  readonly share: number | null;
  readonly note: string;
  /** `bad` where a failed transaction stopped, `warn` where it was slow. */
  readonly tone: 'bad' | 'warn' | undefined;
}

const COLUMN_OF = { endorse: 'endorser', order: 'orderer', deliver: 'block', commit: 'block' } as const;
const TITLES = { endorser: 'stage_endorse', orderer: 'stage_order', block: 'stage_commit' } as const;

export function stageHeads(trace: Trace, boxes: readonly Box[]): StageHead[] {
  const stop = stopOf(trace);
  const last = trace.state === 'query' ? 'endorser' : (stop ?? 'block');
  return COLUMNS.map((column, index) => {
    const isEmpty = !boxes.some(({ stage }) => stage === column);
    if (column === 'client') {
      return { title: text('stage_client'), duration: '', share: null, note: '', tone: undefined };
    }
    const timed = timeSpent(trace).filter(({ stage }) => COLUMN_OF[stage] === column);
    const titles = timed.map(({ stage, after }) => text(after === undefined ? `stage_${stage}` : 'stageWait'));
    const share = timed.length > 0 && trace.durationUs ? Math.min(1, sumOf(timed) / trace.durationUs) : null;
    const wasSlow = timed.some((part) => isSlow(part, trace));
    return {
      title: titles.join(' + ') || text(TITLES[column]),
      duration: timed.map(({ us }) => formatDuration(us)).join(' + '),
      share,
      note: noteOf(),
      tone: column === stop ? 'bad' : wasSlow ? 'warn' : undefined,
    };

    function noteOf(): string {
      if (column === stop) {
        const { symbol, label } = stateLook(trace.state);
        return text('stageStopped', { symbol, label });
      }
      if (timed.length > 0) {
        return share === null ? '' : text(wasSlow ? 'stageSlow' : 'stageShare', { share: formatShare(share) });
      }
      return text(isEmpty ? (index > COLUMNS.indexOf(last) ? 'stageSkipped' : 'stageUnseen') : 'timeUnknown');
    }
  });
}

/** The column in which the transaction failed; null if it did not fail, or if the evidence does not say where. */
function stopOf({ state, edges, findings }: Trace): Box['stage'] | null {
  if (state !== 'rejected') {
    return state === 'lost' ? 'orderer' : state === 'invalid' && !isDisputed(findings) ? 'block' : null;
  }
  const failed = (point: Edge['point'], ...codes: Trace['findings'][number]['code'][]) =>
    edges.some((edge) => edge.point === point && toneOfEdge(edge) === 'bad') ||
    findings.some(({ code }) => codes.includes(code));
  if (failed('broadcast', 'rejected_by_orderer', 'rejected_by_gateway')) {
    return 'orderer';
  }
  return failed('endorse', 'endorsement_failed', 'endorsements_differ') ? 'endorser' : null;
}
