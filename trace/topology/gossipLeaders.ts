import { firstAbove } from '#base/countUntil.ts';
import type { Identity, PartialIdentity } from '../record/identity.ts';
import type { StoredRecord } from '../record/record.ts';
import type { LeaderTerm } from './summaries.ts';
import type { Folds } from './folds.ts';

interface Term {
  /** The index of the term among all terms. */
  readonly position: number;
  readonly node: string;
  readonly msp: string | null;
  readonly from: string;
  readonly elected: boolean;
  to: string | null;
  /** The position of the term whose start ended this term. */
  displacedBy: number | null;
}

interface Progress {
  readonly terms: readonly LeaderTerm[];
  /** Terms that have not ended, or only because of another peer's election. */
  readonly open: readonly Term[];
}

/**
 * Derives the terms of the gossip leaders in a channel. A leader that was killed does not report the end of its term, so an elected term
 * also ends with the organisation's next election or the peer's next start. Two peers can lead for a moment, until one of them steps down.
 * The other peer's term then continues. There can be several static leaders at the same time. Records must be sorted by time.
 */
export function gossipTerms(
  channel: string,
  records: readonly StoredRecord[],
  resolve: (partial: PartialIdentity) => Identity,
  startsOf: (id: string) => readonly string[],
  folds: Folds,
): readonly LeaderTerm[] {
  const advance = (next: readonly StoredRecord[], before?: Progress) =>
    follow(channel, next, resolve, startsOf, before);
  return folds.reduce(`gossip terms ${channel}`, records, advance).terms;
}

function follow(
  channel: string,
  records: readonly StoredRecord[],
  resolve: (partial: PartialIdentity) => Identity,
  startsOf: (id: string) => readonly string[],
  before: Progress = { terms: [], open: [] },
): Progress {
  const changing = Array.from(before.open, (term) => ({ ...term }));
  const open = new Set(changing);
  let count = before.terms.length;
  const restartOf = (term: Term) => firstAbove(startsOf(term.node), term.from);
  for (const { record } of records) {
    const { point, sender, stage } = record.ftl;
    if (point !== 'leader.gossip' || !sender) {
      continue;
    }
    const at = record['@timestamp'];
    const node = resolve({ kind: 'peer', ...sender });
    for (const term of open) {
      const restart = restartOf(term);
      if (restart !== null && restart <= at) {
        term.to = term.to === null || restart < term.to ? restart : term.to;
        open.delete(term);
      }
    }
    const own = [...open].find((term) => term.node === node.id);
    if (stage === 'resigned') {
      if (own) {
        resign(own, at, open);
      }
      continue;
    }
    const elected = stage !== 'static';
    // A repeated report without a restart belongs to the same term.
    if (own?.to === null && own.elected === elected) {
      continue;
    }
    if (own) {
      own.to ??= at;
      open.delete(own);
    }
    const next: Term = {
      position: count++,
      node: node.id,
      msp: node.msp,
      from: at,
      elected,
      to: null,
      displacedBy: null,
    };
    for (const rival of open) {
      if (elected && rival.elected && rival.to === null && rival.msp !== null && rival.msp === node.msp) {
        rival.to = at;
        rival.displacedBy = next.position;
      }
    }
    changing.push(next);
    open.add(next);
  }
  const terms = before.terms.slice();
  for (const term of changing) {
    const { position, node, msp, from, to } = term;
    terms[position] = { channel, kind: 'gossip', msp, node, from, to: to ?? restartOf(term) };
  }
  return { terms, open: [...open] };
}

/** Ends a term. A peer steps down because another peer leads, so the previous leader was still there. */
function resign(term: Term, at: string, open: Set<Term>): void {
  const { displacedBy } = term;
  term.to = at;
  term.displacedBy = null;
  open.delete(term);
  for (const former of open) {
    if (former.displacedBy === term.position) {
      former.displacedBy = displacedBy;
      former.to = displacedBy === null ? null : former.to;
    }
  }
}
