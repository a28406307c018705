import type { Trace, TraceSummary } from '../api/types.ts';
import { modelTexts } from './texts.ts';

interface Counts {
  readonly committed: number;
  readonly missing: number;
  /** Number of peers whose status is unknown. */
  readonly unobserved: number;
}

export interface Completeness extends Counts {
  /** `committed + missing + unobserved`. */
  readonly known: number;
  /** True only if every known peer has committed the block. */
  readonly complete: boolean;
  /**
   * Whether a finding reports that peers lack the block. A count alone does not show this, because the other peers may commit a moment
   * later.
   */
  readonly lacking: boolean;
  /** `4 of 5 peers`; `2 peers so far`; `no commit seen`. */
  readonly label: string;
  /** A sentence that says `complete` only if every known peer has committed the block. */
  readonly plain: string;
}

type Judged = Pick<TraceSummary, 'block' | 'settlesAt'> & {
  readonly findings: readonly Pick<TraceSummary['findings'][number], 'code'>[];
};

const { text } = modelTexts;

/** How many peers of the channel are known to have committed the transaction's block. */
export function completenessOf(trace: Judged & Pick<Trace, 'commits' | 'missing' | 'unobserved'>): Completeness {
  const counts = {
    committed: new Set(trace.commits.map((commit) => commit.peer)).size,
    missing: trace.missing.length,
    unobserved: trace.unobserved.length,
  };
  return judge(counts, trace);
}

/** Like `completenessOf`, for a row in a list. */
export const completenessOfRow = (row: Judged & Counts): Completeness => judge(row, row);

function judge({ committed, missing, unobserved }: Counts, { block, settlesAt, findings }: Judged): Completeness {
  const known = committed + missing + unobserved;
  const complete = committed > 0 && missing === 0 && unobserved === 0;
  const lacking = missing > 0 && findings.some(({ code }) => code === 'not_committed_by');
  return { committed, missing, unobserved, known, complete, lacking, label: label(), plain: sentence() };

  function label(): string {
    if (!complete && settlesAt !== null) {
      return committed === 0 ? text('noPeerYet') : text('peersSoFar', { count: committed });
    }
    return known === 0 ? text('noCommit') : text('ofPeers', { committed, count: known });
  }

  function sentence(): string {
    if (complete) {
      return text('allCommitted', { count: known });
    }
    if (settlesAt !== null) {
      return committed === 0 ? text('noneCommittedYet') : text('committedSoFar', { count: committed });
    }
    if (block === null && committed === 0) {
      return text('noCommitSeen');
    }
    if (known === 0) {
      return text('noLogs');
    }
    const parts = [text('someCommitted', { committed, count: known })];
    if (missing > 0) {
      parts.push(text('missingOn', { count: missing }));
    }
    if (unobserved > 0) {
      parts.push(text('unknownOn', { count: unobserved }));
    }
    return `${parts.join(text('separator'))}${text('end')}`;
  }
}
