import type { FindingCode } from '#trace/findings/codes.ts';
import type { BlockSummary } from '#trace/block.ts';
import type { TraceReader } from '#trace/reader.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { LedgerConflict } from './ledgerComparison.ts';

/** The findings that the alert FtlLedgersDiverge counts. */
const CONFLICTS: readonly FindingCode[] = ['block_hash_diverges', 'codes_diverge'];

export type BlockOf = (number: number) => Promise<BlockSummary | null>;

/**
 * The first conflict in the channel. It is read from the findings, so that the comparison agrees with them and their alert.
 * @param seen a block with different commit hashes, whose traces may not have their finding yet
 */
export async function findConflict(
  store: Pick<TraceReader, 'traces'>,
  channel: string,
  seen: number | undefined,
  blockOf: BlockOf,
): Promise<LedgerConflict | null> {
  const found: { readonly finding: FindingCode; readonly trace: TraceSummary }[] = [];
  for (const finding of CONFLICTS) {
    const { items } = await store.traces({ channel, finding, sort: 'block', order: 'asc', limit: 1 });
    found.push(...items.map((trace) => ({ finding, trace })));
  }
  const first = found.toSorted((a, b) => (a.trace.block?.number ?? 0) - (b.trace.block?.number ?? 0))[0];
  const number = first?.trace.block?.number ?? seen;
  if (number === undefined) {
    return null;
  }
  const block = await blockOf(number);
  const severity = first?.trace.findings.find(({ code }) => code === first.finding)?.severity;
  return {
    block: number,
    at: block?.firstSeenAt ?? null,
    finding: first?.finding ?? null,
    txId: first?.trace.txId ?? null,
    severalNetworks: first?.finding === 'block_hash_diverges' && severity === 'warning',
    sides: block === null ? [] : sidesOf(block),
  };
}

function sidesOf({ hashes, commits }: BlockSummary): LedgerConflict['sides'] {
  const byCommitHash = Map.groupBy(commits, ({ commitHash }) => commitHash);
  const ofBlocks = hashes.map(({ hash, nodes }) => ({ kind: 'block' as const, hash, nodes }));
  const ofCommits = [...byCommitHash].flatMap(([hash, own]) =>
    hash === null ? [] : { kind: 'commit' as const, hash, nodes: own.map(({ peer }) => peer).toSorted() },
  );
  return [ofBlocks, ofCommits].filter((sides) => sides.length > 1).flat();
}
