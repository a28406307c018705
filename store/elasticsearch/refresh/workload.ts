import type { ReadMark } from '#trace/checkpoints/readMarks.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { AppendCache } from './appendCache.ts';
import { BatchRecords } from './batchRecords.ts';
import { bulkLines, type Hit, PAGE } from '../database/cluster.ts';
import {
  type AppliedDocument,
  type BlockDocument,
  type RefreshStateDocument,
  type Invalidation,
  type InvalidationDocument,
  type NetworkVersion,
  type StateDocument,
  peerKey,
} from '../database/documents.ts';
import { effectsOfChange } from '../../core/factEffects.ts';
import { outdatedBases } from '../../core/readBasis.ts';
import { anyOf } from '../database/clause.ts';
import { heightsOf, IS_READ_POSITION, readPositionOf } from '../records/evidence.ts';
import { HAS_FAILED, indexOf, inRange, isOnlyShard, searchShard } from '../database/readShards.ts';
import { blockId, stateId } from '../database/indices.ts';
import type { Parts } from '../parts.ts';
import { unwrap } from '../records/recordDocument.ts';
import { isTxId } from '../../core/recordKind.ts';
import {
  idsInBlocks,
  expandInvalidations,
  idsOfPrefixes,
  type SummariesInvalidation,
  type IdWithBlock,
  undecidedInvalidation,
  nonEmptyInvalidations,
} from './expandInvalidations.ts';
import { writeInvalidations } from './invalidations.ts';
import { NewRecords } from './newRecords.ts';
import { recentRanges, readRecentSince } from './oldRecords.ts';
import { dropDuplicates } from '../database/rollover.ts';
import { type ShardPositions, type Range, UnreadRanges } from './unreadRanges.ts';
import { Watermarks } from '../records/watermarks.ts';

/** Approximate maximum number of IDs in a batch, and of new records read to find them, for each process that works on it. */
const MAX_IDS = 5000;
const MAX_RECORDS = 30_000;
/** The maximum number of records of failed transactions that a batch reads from a shard before the other unread records. */
const MAX_FAILED = 250;
/** A batch needs this many records to estimate the number of IDs per record. */
const TYPICAL_RECORDS = 500;

/** The number of summaries that a batch takes from a gradual invalidation, so that new records need not wait for all of them. */
const GRADUAL_STEP = 2000;

/** Each search has a fixed cost, so one search expands this many invalidations. More could exceed the cluster's limit of clauses. */
const EXPANDED_TOGETHER = 20;

/** Invalidations that the batch is expanding into transaction IDs. `left` is the number of summaries that are not read yet. */
interface OpenInvalidations {
  readonly invalidations: readonly SummariesInvalidation[];
  /** The last summary that has been read, or undefined at the start. */
  after: Hit['sort'];
  left: number;
}

/** What this process has learned from its earlier batches. */
interface BatchHistory {
  /** Number of processes that are expected to work on the batch. */
  readonly workers: number;
  /** By shard, the sequence number up to which failed transactions were looked for. */
  readonly failedUpTo: Map<string, number>;
}

/**
 * Finds the transaction IDs whose summaries a batch must recompute. They come from new records, from invalidations, from new facts and
 * peer heights, and from summaries whose time or read basis has run out. The IDs are kept only in memory, because the next leader can find
 * them again as long as the refresh position has not advanced.
 */
export class Workload {
  readonly #parts: Parts;
  readonly #heads: ShardPositions;
  readonly #positions: ShardPositions;
  readonly #history: BatchHistory;
  /** Maps each ID to a key of its block, or to '' if the block is unknown. */
  readonly #ids = new Map<string, string>();
  readonly #taken = new Set<string>();
  /** The invalidations that the first call of `fill` collects before it opens them. */
  readonly #collected: SummariesInvalidation[] = [];
  readonly #invalidations: OpenInvalidations[] = [];
  /** Null until the first call of `fill`. */
  #storedInvalidations: readonly Hit<InvalidationDocument>[] | null = null;
  /** The peer heights that this batch raises. */
  readonly #raisedHeights: AppliedDocument[] = [];
  /** The peer heights that the summaries of earlier batches include, by `peerKey`. */
  #heights = new Map<string, AppliedDocument>();
  /** The gradual invalidations that the next batch must continue, by document ID. */
  readonly #unfinished = new Map<string, InvalidationDocument>();
  #idsPerRecord: number | undefined;
  /** A snapshot from before the batch's index refresh, so that searches see the watermarks of all records in the cache. */
  readonly #appendCache: AppendCache;
  readonly records = new BatchRecords();
  readonly unread: UnreadRanges;
  /** Lengths of the existing shortened IDs. */
  readonly lengths: Set<number>;

  constructor(parts: Parts, refreshState: RefreshStateDocument, heads: ShardPositions, history: BatchHistory) {
    this.#parts = parts;
    this.#heads = heads;
    this.#positions = refreshState.positions;
    this.#history = history;
    this.#appendCache = parts.appendCache.snapshot();
    this.unread = new UnreadRanges(refreshState, heads);
    this.lengths = new Set(refreshState.prefixLengths);
  }

  /** The fields of the refresh state that the leader saves after `commit`. */
  get progress(): Partial<RefreshStateDocument> {
    return {
      ...this.unread.progress,
      prefixLengths: [...this.lengths].toSorted((a, b) => a - b),
      ...(this.#idsPerRecord !== undefined && { idsPerRecord: this.#idsPerRecord }),
    };
  }

  get network(): NetworkVersion {
    const peers = new Set([...this.#heights.keys(), ...this.#raisedHeights.map(peerKey)]);
    return { facts: this.#positionsOfFacts(this.#heads), peers: [...peers] };
  }

  /** Whether this process has appended all unread records. It has then also written their watermarks. */
  get isOwn(): boolean {
    return [...this.unread.gaps].every(
      ([shard, gaps]) =>
        isOnlyShard(shard, this.#heads) && gaps.every((gap) => this.#appendCache.within(shard, gap) !== null),
    );
  }

  /** Number of IDs that can be taken. */
  get size(): number {
    return this.#ids.size;
  }

  get taken(): number {
    return this.#taken.size;
  }

  /** The number of waiting IDs, including the IDs that the invalidations will add. */
  get pending(): number {
    return this.#invalidations.reduce((sum, { left }) => sum + left, this.#ids.size);
  }

  /**
   * Whether the batch repairs summaries that a process wrote after it lost its lease (`repair` in shares.ts). They need new revisions even
   * if they are unchanged, because readers of changes may already have passed their old revisions.
   */
  get hasRepairs(): boolean {
    return this.#storedInvalidations?.some(({ source }) => source.mark.what === 'trace') === true;
  }

  /** Whether all IDs were taken. */
  get isDone(): boolean {
    return this.#ids.size === 0 && this.#invalidations.length === 0;
  }

  /**
   * Removes up to `limit` waiting IDs, and returns them. With `wholeBlocks`, it stops before a block that does not fit, unless that leaves
   * few IDs, because each share must read the records of its blocks.
   */
  take(limit: number, { wholeBlocks = false } = {}): string[] {
    const next = [...this.#ids.entries().take(limit + 1)];
    const block = wholeBlocks ? next[limit]?.[1] : undefined;
    const first = block === undefined ? -1 : next.findIndex(([, other]) => other === block);
    const taken = next.slice(0, first > limit / 3 ? first : limit).map(([id]) => id);
    for (const id of taken) {
      this.#ids.delete(id);
      this.#taken.add(id);
    }
    return taken;
  }

  /** Adds IDs that are also affected. */
  add(ids: Iterable<string | IdWithBlock>): void {
    for (const one of ids) {
      const [id, block] = typeof one === 'string' ? [one, ''] : one;
      if (isTxId(id) && !this.#taken.has(id) && !this.#ids.has(id)) {
        this.#ids.set(id, block);
      }
    }
  }

  /** Reads until there are enough IDs or nothing is left to read. Returns the blocks that new records refer to. */
  async fill(): Promise<readonly BlockDocument[]> {
    let blocks: readonly BlockDocument[] = [];
    if (this.#storedInvalidations === null) {
      const now = this.#parts.now();
      const bases = outdatedBases(await this.#readState(), now);
      const hasFacts = await this.#readFacts();
      blocks = await this.#readRecords();
      if (hasFacts || this.network.peers.length > this.#heights.size) {
        await this.#invalidateForNetworkChange();
      }
      await this.#addStoredInvalidations();
      // These come first, so that a transaction that is lost need not wait for an invalidation of many blocks.
      await this.#open([
        { what: 'settled', until: now },
        { what: 'outdated', bases },
      ]);
      while (this.#collected.length > 0) {
        await this.#open(this.#collected.splice(0, EXPANDED_TOGETHER));
      }
    }
    await this.#expandInvalidations();
    return blocks;
  }

  /**
   * Deletes the finished invalidations, and saves the peer heights that the summaries now include. Must be called after all IDs are
   * summarised, and before the refresh position is saved.
   */
  async commit(): Promise<void> {
    const { cluster } = this.#parts;
    const { state } = cluster.names;
    this.#parts.appendCache.retain(this.unread);
    const lines: object[] = [];
    for (const { id, seqNo, primaryTerm } of this.#storedInvalidations ?? []) {
      // The write is conditional, so that an invalidation that was stored again in the meantime is kept.
      const target = { _index: state, _id: id, if_seq_no: seqNo, if_primary_term: primaryTerm };
      const rest = this.#unfinished.get(id);
      lines.push(...(rest ? [{ index: target }, rest] : [{ delete: target }]));
    }
    await cluster.write(bulkLines(lines), [state]);
    await cluster.put(
      this.#raisedHeights.map((document) => ({
        index: state,
        id: stateId('applied', document.channel, document.node),
        document,
        version: document.block + 1,
      })),
    );
  }

  async #addStoredInvalidations(): Promise<void> {
    const { cluster } = this.#parts;
    for (const { id, source } of this.#storedInvalidations ?? []) {
      const { mark: invalidation, gradual } = source;
      if (gradual === undefined || invalidation.what === 'trace') {
        this.#addInvalidation(invalidation);
        continue;
      }
      const { ids, after } = await expandInvalidations(
        cluster,
        [invalidation],
        gradual.after as Hit['sort'],
        GRADUAL_STEP,
      );
      this.add(ids);
      if (after !== undefined) {
        this.#unfinished.set(id, { ...source, gradual: { after } });
      }
    }
  }

  /** Reads the peer heights that the summaries include and the stored invalidations. Returns the collectors' read position. */
  async #readState(): Promise<ReadMark | null> {
    const { cluster } = this.#parts;
    const query = anyOf([{ terms: { kind: ['applied', 'mark'] } }, IS_READ_POSITION]);
    const hits = await cluster.all<StateDocument>(cluster.names.state, { query, seq_no_primary_term: true });
    const documents = hits.map(({ source }) => source);
    this.#heights = new Map(documents.filter((one) => one.kind === 'applied').map((one) => [peerKey(one), one]));
    this.#storedInvalidations = hits.filter((hit): hit is Hit<InvalidationDocument> => hit.source.kind === 'mark');
    return readPositionOf(documents);
  }

  #positionsOfFacts(positions: ShardPositions): ShardPositions {
    const shards = Object.keys(this.#heads).filter((shard) => indexOf(shard) === this.#parts.cluster.names.network);
    return Object.fromEntries(shards.map((shard) => [shard, positions[shard] ?? -1]));
  }

  /**
   * Invalidates the summaries that new facts or new peers affect. The invalidations are stored, because the batch may end before all their
   * summaries are recomputed.
   */
  async #invalidateForNetworkChange(): Promise<void> {
    const { cluster, facts } = this.#parts;
    const known = [...this.#heights.values()];
    const joined = this.#raisedHeights.filter((one) => !this.#heights.has(peerKey(one)));
    const before = {
      network: await facts.networkAt(this.#positionsOfFacts(this.#positions)),
      heights: heightsOf(known),
    };
    const after = { network: await facts.networkAt(this.network.facts), heights: heightsOf([...known, ...joined]) };
    const invalidations = await nonEmptyInvalidations(cluster, effectsOfChange(before, after, this.#parts.now()));
    if (invalidations.length > 0) {
      await writeInvalidations(cluster, invalidations, { isGradual: true });
      await cluster.makeVisible(cluster.names.state);
      await this.#readState();
    }
  }

  /** Returns whether there are new facts. */
  async #readFacts(): Promise<boolean> {
    const { cluster } = this.#parts;
    const fresh: StoredRecord[] = [];
    for (const shard of this.#shardsOf((index) => index === cluster.names.network)) {
      for (let range; (range = this.unread.take(shard, PAGE)) !== null; ) {
        fresh.unshift(...(await searchShard(cluster, shard, { query: inRange(range) })).hits.map(unwrap));
      }
    }
    if (fresh.length > 0) {
      await this.#writeWatermarks(fresh);
    }
    return fresh.length > 0;
  }

  /** Returns the shards with unread documents. */
  #shardsOf(isWanted: (index: string) => boolean): string[] {
    return [...this.unread.gaps.keys()].filter((shard) => isWanted(indexOf(shard)));
  }

  /**
   * Writes missing watermarks (records/watermarks.ts). They usually exist, unless a program other than FTL's collector wrote the records
   * or they were deleted.
   */
  async #writeWatermarks(facts: readonly StoredRecord[], watermarks = new Watermarks()): Promise<void> {
    const { cluster } = this.#parts;
    const { names } = cluster;
    for (const { record } of facts) {
      watermarks.add(record);
    }
    // Make the writes visible at once, because all summaries depend on the peer heights.
    if (await watermarks.write(cluster)) {
      await cluster.makeVisible(names.state);
    }
  }

  #addInvalidation(invalidation: Invalidation): void {
    if (invalidation.what === 'trace') {
      this.add([invalidation.txId]);
    } else {
      this.#collected.push(invalidation);
    }
  }

  get #isFull(): boolean {
    return this.#ids.size >= MAX_IDS * this.#history.workers;
  }

  /** Counts the summaries of some invalidations. The same search reads their first page if there is room, which is usually all. */
  async #open(invalidations: readonly SummariesInvalidation[]): Promise<void> {
    const size = this.#isFull ? 0 : PAGE;
    const { ids, after, total } = await expandInvalidations(this.#parts.cluster, invalidations, undefined, size);
    this.add(ids);
    if (total > ids.length) {
      this.#invalidations.push({ invalidations, after, left: total - ids.length });
    }
  }

  /** Expands the invalidations page by page until there are enough IDs, because an invalidation may cover all existing traces. */
  async #expandInvalidations(): Promise<void> {
    while (!this.#isFull) {
      const [open] = this.#invalidations;
      if (open === undefined) {
        return;
      }
      const page = await expandInvalidations(this.#parts.cluster, open.invalidations, open.after);
      this.add(page.ids);
      open.after = page.after;
      open.left = Math.max(0, open.left - page.ids.length);
      if (page.after === undefined) {
        this.#invalidations.shift();
      }
    }
  }

  /**
   * Reads the records with recent times, and then the most recently stored records. Each shard of an index holds a part of every time
   * period, so all shards are read at the same pace.
   */
  async #readNewRecords(): Promise<NewRecords> {
    const { cluster } = this.#parts;
    const { workers } = this.#history;
    const newRecords = new NewRecords();
    const readRange = async (shard: string, range: Range) => {
      // Whole records are loaded only if the leader works alone. Other processes could not use them, and would have to wait.
      await (workers === 1 && isOnlyShard(shard, this.#heads)
        ? newRecords.load(cluster, shard, range, this.records, this.#appendCache)
        : newRecords.read(cluster, shard, range));
      await dropDuplicates(cluster, Object.keys(this.#heads).map(indexOf), shard, range);
    };
    const recentSince = this.unread.count > PAGE ? await readRecentSince(this.#parts) : null;
    for (const [shard, gaps] of this.unread.gaps) {
      const ranges = recentSince === null ? [] : await recentRanges(cluster, shard, gaps, recentSince);
      for (const range of ranges.flatMap((one) => this.unread.takeWithin(shard, one))) {
        await readRange(shard, range);
      }
    }
    while (
      newRecords.records < MAX_RECORDS * workers &&
      newRecords.ids.size < MAX_IDS * workers &&
      this.unread.count > 0
    ) {
      const newest = this.unread.gaps.keys().map(indexOf).toArray().toSorted().at(-1);
      const shards = this.#shardsOf((index) => index === newest);
      const read = async (shard: string) => {
        const range = this.unread.take(shard, Math.min(PAGE, Math.ceil((PAGE * workers) / shards.length)));
        if (range !== null) {
          await readRange(shard, range);
        }
      };
      // The other processes wait, so read a page for each of them at once.
      const rounds = Array.from({ length: Math.ceil(workers / shards.length) }, () => shards);
      await Promise.all(rounds.flat().map(read));
    }
    return newRecords;
  }

  /** Adds the failed transactions among the records that this batch leaves unread, so that failures show early when refresh is behind. */
  async #readFailed(): Promise<void> {
    const { failedUpTo } = this.#history;
    for (const [shard, gaps] of this.unread.gaps) {
      const end = gaps.at(-1)![1];
      const after = failedUpTo.get(shard) ?? -1;
      if (after >= end) {
        continue;
      }
      const { hits } = await searchShard(this.#parts.cluster, shard, {
        size: MAX_FAILED,
        query: { bool: { filter: [inRange([after, end]), { bool: { should: gaps.map(inRange) } }, HAS_FAILED] } },
        stored_fields: '_none_',
        docvalue_fields: ['ftl.tx_id'],
      });
      this.add(hits.flatMap(({ fields }) => (fields['ftl.tx_id'] ?? []) as string[]));
      failedUpTo.set(shard, hits.length < MAX_FAILED ? end : Number(hits.at(-1)?.sort?.[0]));
    }
  }

  /** Reads new records, and adds the IDs that they affect. Returns the blocks that they refer to. */
  async #readRecords(): Promise<readonly BlockDocument[]> {
    const { cluster } = this.#parts;
    const newRecords = await this.#readNewRecords();
    if (newRecords.records === 0) {
      return [];
    }
    await this.#readFailed();
    newRecords.prefixes.delete('');
    for (const { length } of newRecords.prefixes) {
      this.lengths.add(length);
    }
    await this.#moveFacts(newRecords.factPoints);
    for (const [channel, { numbers, ranges }] of newRecords.blocks) {
      this.add(await idsInBlocks(cluster, channel, [...numbers.keys()], ranges, this.records));
      numbers.keys().forEach((number) => newRecords.watermarks.omitBlock(channel, number));
    }
    await this.#writeWatermarks([], newRecords.watermarks);
    this.add(newRecords.ids);
    // A shortened ID is loaded together with a matching full ID, which then reports any other matches as related.
    this.add(await idsOfPrefixes(cluster, this.#unmatched(newRecords.prefixes)));
    this.add(this.#unmatched(newRecords.prefixes));
    if (newRecords.records >= TYPICAL_RECORDS) {
      this.#idsPerRecord = this.#ids.size / newRecords.records;
    }
    this.#applyHeights(newRecords.heights);
    const blocks = [...newRecords.blocks].flatMap(([channel, { numbers }]) =>
      channel === '' ? [] : [...numbers].map(([number, time]) => ({ channel, number, time, revision: 0 })),
    );
    const timed = await this.#withEarlierTimes(blocks);
    for (const [channel, range] of newRecords.listed) {
      const invalidation = await undecidedInvalidation(cluster, channel, range);
      if (invalidation !== null) {
        this.#addInvalidation(invalidation);
      }
    }
    return timed;
  }

  /** Returns the prefixes that none of the IDs begins with. */
  #unmatched(prefixes: ReadonlySet<string>): string[] {
    const lengths = prefixes.size === 0 ? [] : [...this.lengths];
    return [...prefixes.difference(new Set(this.#ids.keys().flatMap((id) => lengths.map((n) => id.slice(0, n)))))];
  }

  /** Gives each block its stored time if that is earlier, because a block's time is that of its earliest record. */
  async #withEarlierTimes(blocks: readonly TimedBlock[]): Promise<readonly TimedBlock[]> {
    const { cluster } = this.#parts;
    const { names } = cluster;
    const times = new Map<string, number>();
    for (const [channel, some] of Map.groupBy(blocks, (block) => block.channel)) {
      const filter = [
        { term: { channel } },
        { exists: { field: 'time' } },
        { terms: { number: some.map(({ number }) => number) } },
      ];
      for (const { source } of await cluster.all<BlockDocument>(names.blocks, { query: { bool: { filter } } })) {
        if (source.time !== undefined) {
          times.set(`${source.number} ${channel}`, source.time);
        }
      }
    }
    return blocks.map((block) => {
      const before = times.get(`${block.number} ${block.channel}`) ?? Infinity;
      return { channel: block.channel, number: block.number, time: Math.min(block.time, before), revision: 0 };
    });
  }

  /** Moves facts to their own index for the next batch. Writers other than FTL's collector put them into the records index. */
  async #moveFacts(points: ReadonlySet<string>): Promise<void> {
    if (points.size === 0) {
      return;
    }
    const { cluster } = this.#parts;
    const { names } = cluster;
    const full = await cluster.all(names.records, { query: { terms: { 'ftl.point': [...points] } } });
    const copies = full.flatMap(({ id, source }) => [{ create: { _index: names.network, _id: id } }, source]);
    await cluster.write(bulkLines(copies), [names.network]);
    const deletions = full.map(({ index, id }) => ({ delete: { _index: index, _id: id } }));
    await cluster.write(bulkLines(deletions), [names.records]);
    await cluster.makeVisible(names.network);
  }

  /**
   * Invalidates the traces in the blocks that a peer has committed since its last known height. A peer that is new in a channel is handled
   * as a change of the network instead.
   */
  #applyHeights(raised: ReadonlyMap<string, AppliedDocument>): void {
    const invalidations = new Map<string, Invalidation>();
    for (const [key, { channel, node, block }] of raised) {
      const height = this.#heights.get(key)?.block;
      if (height !== undefined && height >= block) {
        continue;
      }
      if (height !== undefined) {
        const invalidation: Invalidation = { what: 'blocks', channel, first: height + 1, until: block };
        invalidations.set(JSON.stringify(invalidation), invalidation);
      }
      this.#raisedHeights.push({ kind: 'applied', channel, node, block });
    }
    for (const invalidation of invalidations.values()) {
      this.#addInvalidation(invalidation);
    }
  }
}

type TimedBlock = BlockDocument & { readonly time: number };

/** Returns bulk actions for changed blocks, each with its own revision. */
export function blockLines(
  index: string,
  blocks: readonly BlockDocument[],
  step: { readonly turn: number; readonly revision: () => number },
): string {
  const lines = blocks.flatMap(({ channel, number, time }) => [
    { index: { _index: index, _id: blockId(channel, number), version: step.turn, version_type: 'external_gte' } },
    { channel, number, time, revision: step.revision() },
  ]);
  return bulkLines(lines);
}
