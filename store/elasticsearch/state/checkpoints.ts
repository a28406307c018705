import { ALERT_SENDER_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { HISTORY_PREFIX } from '#trace/checkpoints/history.ts';
import { LOG_END_PREFIX } from '#trace/checkpoints/logEnds.ts';
import { earlierMasks, MASK_MARK_PREFIX } from '#trace/checkpoints/maskMarks.ts';
import { METRIC_PREFIX } from '#trace/checkpoints/metricHistory.ts';
import { READ_MARK_PREFIX } from '#trace/checkpoints/readMarks.ts';
import { LOG_SPEC_PREFIX, REPLICA_PREFIX } from '#trace/checkpoints/replicaMarks.ts';
import { RETENTION_MARK } from '#trace/checkpoints/retentionMark.ts';
import { INVENTORY_PREFIX } from '#trace/checkpoints/savedInventories.ts';
import { SIGN_IN_CHECKPOINT } from '#trace/checkpoints/signInMark.ts';
import { VERIFICATION_PREFIX } from '#trace/checkpoints/verificationMarks.ts';
import { ignoreRefusal } from '../../errors.ts';
import type { CheckpointDocument } from '../database/documents.ts';
import { stateId } from '../database/indices.ts';
import type { Parts } from '../parts.ts';

/**
 * Timers and pages read the checkpoints with these prefixes all the time, and each index refresh would create a segment. New names are
 * rare, so only the process that creates a checkpoint refreshes the index. Readers get the values by ID, which needs no index refresh.
 */
const POLLED = [
  ALERT_SENDER_PREFIX,
  HEARTBEAT_PREFIX,
  HISTORY_PREFIX,
  INVENTORY_PREFIX,
  LOG_END_PREFIX,
  LOG_SPEC_PREFIX,
  MASK_MARK_PREFIX,
  METRIC_PREFIX,
  REPLICA_PREFIX,
  RETENTION_MARK,
  SIGN_IN_CHECKPOINT,
  VERIFICATION_PREFIX,
];

export async function writeCheckpoints({ cluster }: Parts, checkpoints: ReadonlyMap<string, string>): Promise<void> {
  const { state } = cluster.names;
  const puts = Array.from(checkpoints, ([name, value]) => ({
    index: state,
    id: stateId('checkpoint', name),
    document: { kind: 'checkpoint', name, value } satisfies CheckpointDocument,
    // Only read positions are also found by a plain search (records/evidence.ts).
    isUntracked: !name.startsWith(READ_MARK_PREFIX),
  }));
  const items = await cluster.put(puts);
  const created = [...checkpoints.keys()].filter((_, n) => items[n]?.status === 201 || items[n]?.repeated === true);
  if (created.some((name) => POLLED.some((prefix) => name.startsWith(prefix)))) {
    await cluster.makeVisible(state);
  }
}

/** Tests the prefix again after the search, because very long names are not indexed, and the query must return them all. */
export async function readCheckpoints(
  { cluster, polledCheckpoints }: Parts,
  prefix: string,
): Promise<Map<string, string>> {
  const { state } = cluster.names;
  const isPoll = polledCheckpoints.has(prefix);
  if (!isPoll) {
    // Another process may have written checkpoints just before it crashed.
    // Read-only credentials cannot refresh the index. An outdated checkpoint is harmless, because it only causes records to be read again.
    await cluster.refresh(state).catch(ignoreRefusal);
  }
  if (POLLED.includes(prefix) || prefix.startsWith(METRIC_PREFIX)) {
    polledCheckpoints.add(prefix);
  }
  const start = /^[ -~]{1,200}/.exec(prefix)?.[0];
  const should = [{ prefix: { name: start } }, { bool: { must_not: { exists: { field: 'name' } } } }];
  const filter = [{ term: { kind: 'checkpoint' } }, ...(start === undefined ? [] : [{ bool: { should } }])];
  const hits = await cluster.all<CheckpointDocument>(state, { query: { bool: { filter } } });
  return new Map(
    (isPoll ? await cluster.current(hits) : hits.map(({ source }) => source))
      .filter(({ name }) => name.startsWith(prefix))
      .map(({ name, value }): [string, string] => [name, value])
      .toSorted(([a], [b]) => (a < b ? -1 : 1)),
  );
}

export const readEarlierMasks = async (parts: Parts): Promise<string[]> =>
  earlierMasks(await readCheckpoints(parts, MASK_MARK_PREFIX));
