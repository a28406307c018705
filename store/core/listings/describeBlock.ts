import { compareText } from '#base/compareText.ts';
import { formatTime } from '#base/timestamps.ts';
import { assembleBlock, type BlockContext } from '#trace/assemble/assembleBlock.ts';
import { parseMicros } from '#trace/assemble/clocks/time.ts';
import { USUAL_COMMIT_TIME_US } from '#trace/commitTime.ts';
import { type BlockFault, faultsIn } from '#trace/record/blockFault.ts';
import type { BlockSignatures, StoredRecord } from '#trace/record/record.ts';
import { summariseBlock } from './summariseBlock.ts';
import type { BlockDetails, BlockOverview } from '#trace/block.ts';

/** Describes a block from all its records. The order of the records does not matter. */
export function describeBlock(number: number, records: readonly StoredRecord[], context: BlockContext): BlockDetails {
  const summary = summariseBlock(context.channel, number, records, context.network);
  const { path, timings, proposer, signers } = assembleBlock(records, number, context);
  const commits = summary.commits.flatMap((commit) => {
    const timing = timings.get(commit.peer);
    return timing === undefined ? [] : [{ ...commit, ...timing }];
  });
  const faults = records.toSorted((a, b) => compareText(a.id, b.id)).flatMap(({ record }) => faultsIn(record.ftl));
  return {
    ...summary,
    ...path,
    commits,
    ...factsOfCopies(records, summary.hash),
    createdBy: proposer?.id ?? null,
    createdBySource: proposer?.source ?? null,
    signedBy: signers,
    spreadUs: spreadOf(commits),
    settlesAt: settlesAt(summary.firstSeenAt, context.now),
    collected: records.some(isCollected),
    dataHashMatches: isDataVerified(records) ? true : null,
    signatures: signaturesOf(records, faults),
    ...(faults.length > 0 && { faults }),
  };
}

/**
 * Returns the time until which further commits are still expected, or null if it has passed.
 * @param now microseconds; undefined if the records are complete
 */
function settlesAt(firstSeenAt: string | null, now: number | undefined): string | null {
  if (firstSeenAt === null || now === undefined) {
    return null;
  }
  const settled = parseMicros(firstSeenAt) + USUAL_COMMIT_TIME_US;
  return now < settled ? formatTime(settled) : null;
}

/** Returns the difference between the longest and the shortest delay of the commits, without peers that were catching up. */
function spreadOf(commits: BlockDetails['commits']): number | null {
  const delays = commits.filter(({ catchUp }) => !catchUp).map(({ delayUs }) => delayUs);
  const known = delays.filter((delay) => delay !== null);
  return known.length < 2 || known.length < delays.length ? null : Math.max(...known) - Math.min(...known);
}

export function overviewOf(block: BlockDetails): BlockOverview {
  const { channel, number, hash, previousHash, dataHash, txCount, txs, commits, firstSeenAt, hashes } = block;
  const { dataBytes, createdBy, signedBy, spreadUs, settlesAt: settles, missing, unobserved } = block;
  const summary = { channel, number, hash, previousHash, dataHash, txCount, txs, firstSeenAt, hashes };
  const simple = commits.map(({ peer, at, commitHash }) => ({ peer, at, commitHash }));
  return {
    ...summary,
    commits: simple,
    dataBytes,
    createdBy,
    signedBy,
    spreadUs,
    settlesAt: settles,
    missing,
    unobserved,
  };
}

const isCollected = ({ record: { ftl } }: StoredRecord) => ftl.point === 'block.header' && ftl.source === 'block';

/** What only the collected copies say. @param hash selects the block, because after a fork several blocks have the same number */
function factsOfCopies(
  records: readonly StoredRecord[],
  hash: string | null,
): Pick<BlockDetails, 'dataBytes' | 'commitHash' | 'lastConfig'> {
  const copies = records
    .filter((one) => isCollected(one) && one.record.ftl.block?.hash === hash)
    .map(({ record }) => record.ftl);
  const [commitHash, other] = new Set(copies.flatMap((ftl) => ftl.commit_hash ?? []));
  const [lastConfig] = copies.flatMap((ftl) => ftl.last_config ?? []);
  return {
    dataBytes: copies.flatMap((ftl) => ftl.data_bytes ?? [])[0] ?? null,
    ...(commitHash !== undefined && other === undefined && { commitHash }),
    ...(lastConfig !== undefined && { lastConfig }),
  };
}

/** Copies of a block can differ in their signatures. A copy whose signatures were found invalid takes precedence. */
function signaturesOf(records: readonly StoredRecord[], faults: readonly BlockFault[]): BlockSignatures | null {
  const unsigned = faults.find(({ kind }) => kind === 'signatures');
  if (unsigned !== undefined) {
    return { state: 'invalid', ...(unsigned.reason !== undefined && { reason: unsigned.reason }) };
  }
  const found = records.flatMap((one) => (isCollected(one) ? (one.record.ftl.signatures ?? []) : []));
  return found.find(({ state }) => state === 'verified') ?? found[0] ?? null;
}

/**
 * True if a collector read the block itself, because collectors check data hashes. Configuration blocks do not count, because their JSON
 * form loses the original bytes.
 */
function isDataVerified(records: readonly StoredRecord[]): boolean {
  return records.some(
    (stored) =>
      isCollected(stored) &&
      stored.record.ftl.block?.data_hash !== undefined &&
      stored.record.ftl.txs?.some(({ type }) => type !== 'CONFIG') === true,
  );
}
