import type { WholeReader } from '#trace/reader.ts';
import { CONTAINER_EXITS, runsNode } from '#trace/record/containerEvent.ts';
import { EXITS } from '#trace/record/nodeEvents.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { commitsOfMost } from '#trace/topology/commitsOfMost.ts';
import type { Network } from '#trace/topology/network.ts';
import { nodeOfContainer } from '#trace/topology/nodeOfContainer.ts';
import {
  BLOCKS_AT_ONCE,
  chainHashes,
  type Genesis,
  genesisBlocks,
  isLedgerOf,
  ledgerPositions,
  ledgerRecords,
  timeOf,
} from './chains.ts';

/** A store holds a network that was torn down, and one that was created after it with a channel of the same name. */
export interface Recreation {
  readonly genesis: Genesis;
  /** Milliseconds since 1970. Records from then on belong to the new network. */
  readonly since: number;
}

/** A margin before a node's start, because an orderer logs its configuration before it logs its start. */
const STARTUP_MS = 5000;

const writerOf = (record: TraceRecord): string => record['service.node.name'] ?? '';
const commitsIn = (records: readonly TraceRecord[]) => records.filter(({ ftl }) => ftl.point === 'gossip.commit');
const isStart = ({ ftl }: TraceRecord): boolean => ftl.point === 'node.start';
const isExit = ({ ftl }: TraceRecord): boolean => ftl.event !== undefined && EXITS.has(ftl.event);

/**
 * Returns the first recreation in the store. A fork is not a recreation, because it has one genesis block. A second genesis block alone is
 * not enough either: the earlier chain must have ended before it, and most of its peers must have left that chain.
 */
export async function findRecreation(store: WholeReader): Promise<Recreation | null> {
  const network = await store.network();
  const all = genesisBlocks(network);
  for (const genesis of all.filter((one) => all.some(({ channel, at }) => channel === one.channel && at < one.at))) {
    const since = await replacedAt(store, genesis, all, network);
    if (since !== null && (await concernsAllChannels(store, all, since))) {
      return { genesis, since };
    }
  }
  return null;
}

/** Counts the first signs of a new network, which come in either order: a channel has another genesis block, or most of its peers joined it again. */
export async function recreationSigns(store: WholeReader): Promise<number> {
  let signs = 0;
  for (const [channel, roots] of Map.groupBy(genesisBlocks(await store.network()), (one) => one.channel)) {
    const byPeer = Map.groupBy(commitsIn(await ledgerRecords(store, channel, 0, 1)), writerOf);
    signs += roots.length - 1 + Math.max(0, commitsOfMost(byPeer.values().map(countJoins)) - 1);
  }
  return signs;
}

/** Takes the highest count of any source, because each join appears both in a node's log and in its own records. */
const countJoins = (own: readonly TraceRecord[]): number =>
  Math.max(
    ...Map.groupBy(own, ({ ftl }) => ftl.source)
      .values()
      .map(({ length }) => length),
  );

/** Null if the chain of `genesis` has not replaced the earlier one of its channel. */
async function replacedAt(
  store: WholeReader,
  { channel, at }: Genesis,
  all: readonly Genesis[],
  network: Network,
): Promise<number | null> {
  const roots = all.filter((one) => one.channel === channel && one.at >= at);
  const newChain = await chainHashes(store, roots);
  const isOld = (record: TraceRecord) => timeOf(record) < at && !newChain.has(record.ftl.block?.hash ?? '');
  const end = await aroundLast(store, channel, isOld);
  const [old, later] = [end.filter(isOld), end.filter((record) => !isOld(record))];
  const oldChain = new Set(old.flatMap(({ ftl }) => ftl.block?.hash ?? []));
  const joins = commitsIn(await ledgerRecords(store, channel, 0, 2)).filter((record) => !isOld(record));
  const peers = new Set(commitsIn(old).map(writerOf));
  const newLedgers = ledgerPositions(await store.checkpoints()).filter(([, hash]) => newChain.has(hash));
  const moved = [...peers].filter((peer) => newLedgers.some(([key]) => isLedgerOf(key, peer, channel)));
  const rejoined = new Set([...joins.map(writerOf), ...moved]);
  const remaining = peers.difference(rejoined);
  if (later.some((one) => oldChain.has(one.ftl.block?.previous_hash ?? '') || remaining.has(writerOf(one)))) {
    return null;
  }
  const running = [...remaining].filter((peer) => !hasExited(network, peer));
  const hasMajority =
    peers.size > 0
      ? rejoined.size > 0 && running.length < peers.size / 2
      : newChain.size > roots.length && (await haveLedgersMoved(store, oldChain, newChain));
  if (!hasMajority) {
    return null;
  }
  const endedAt = Math.max(...old.map(timeOf), all.findLast((one) => one.channel === channel && one.at < at)!.at);
  const joinedAt = joins.length === 0 ? at : Math.min(...joins.map(timeOf));
  const startsAndExits = network.facts.map(({ record }) => record).filter((one) => isStart(one) || isExit(one));
  const between = startsAndExits.filter((record) => timeOf(record) > endedAt && timeOf(record) <= joinedAt);
  return boundaryOf(between, endedAt, at);
}

/** Whether the peer's log or container shows an exit, and neither shows a later start. */
function hasExited(network: Network, peer: string): boolean {
  const { id } = network.resolve({ kind: 'peer', name: peer });
  let isDown = false;
  for (const { record } of network.facts) {
    const { container } = record.ftl;
    if (container !== undefined && runsNode(container) && nodeOfContainer(network, container) === id) {
      isDown = CONTAINER_EXITS.some((exit) => exit === container.event) || (isDown && container.event !== 'started');
    } else if (writerOf(record) === peer) {
      isDown = isExit(record) || (isDown && !isStart(record));
    }
  }
  return isDown;
}

/** The records around the highest block that has a matching record. */
async function aroundLast(
  store: WholeReader,
  channel: string,
  matches: (record: TraceRecord) => boolean,
): Promise<TraceRecord[]> {
  const height = (await store.channels()).find((one) => one.channel === channel)?.height ?? 0;
  for (let end = height; end > 0; end -= BLOCKS_AT_ONCE) {
    const records = await ledgerRecords(store, channel, end - BLOCKS_AT_ONCE);
    const last = records.findLast(matches)?.ftl.block?.number;
    if (last !== undefined) {
      return ledgerRecords(store, channel, last - BLOCKS_AT_ONCE / 2);
    }
    // Stop if there are no records at this height, which happens because a log line can claim any block height.
    if (records.length === 0) {
      break;
    }
  }
  return ledgerRecords(store, channel, 0);
}

/** Whether the followed ledgers are mostly on the new chain. Without logs, these ledgers represent the peers. */
async function haveLedgersMoved(store: WholeReader, from: Set<string>, to: Set<string>): Promise<boolean> {
  const positions = ledgerPositions(await store.checkpoints());
  const count = (chain: Set<string>) => positions.filter(([, hash]) => chain.has(hash)).length;
  return count(from) === 0 || count(from) < count(to);
}

/** Returns the time between the two networks. A node's last start before the new genesis block counts as part of the new network. */
function boundaryOf(startsAndExits: readonly TraceRecord[], endedAt: number, createdAt: number): number {
  const lastOfEach = [...new Map(startsAndExits.map((record) => [writerOf(record), record])).values()];
  const startedAt = Math.min(createdAt, ...lastOfEach.filter(isStart).map(timeOf));
  const stoppedAt = Math.max(endedAt, ...startsAndExits.map(timeOf).filter((time) => time < startedAt));
  return Math.max(startedAt - STARTUP_MS, Math.ceil((stoppedAt + startedAt) / 2));
}

/** False if a channel has no new genesis block and the CAs are the same, because then only one channel may have been recreated. */
async function concernsAllChannels(store: WholeReader, all: readonly Genesis[], since: number): Promise<boolean> {
  const renewed = new Set(all.filter(({ at }) => at >= since).map(({ channel }) => channel));
  if (all.every(({ channel }) => renewed.has(channel))) {
    return true;
  }
  const authorities = (await store.certificates()).filter(({ role }) => role === 'ca');
  const isNew = ({ seenAt }: (typeof authorities)[number]) => Date.parse(seenAt) >= since;
  return authorities.some((one) => isNew(one) && authorities.some((other) => other.msp === one.msp && !isNew(other)));
}
