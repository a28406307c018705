import { inBatches } from '#base/inBatches.ts';
import { SECOND_MS } from '#base/timeUnits.ts';
import type { WholeReader } from '#trace/reader.ts';
import { SHORTENED_ID_WINDOW_MS } from '#trace/record/shortenedId.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { MAYBE_SLOW_US, mayBeHarmed } from '../../harm/mayBeHarmed.ts';
import { Traffic } from '../../signals/traffic.ts';
import { loadTraffic, readPages } from './loadTraffic.ts';
import { readProblems } from './readProblems.ts';
import { blockWorkOf } from '../../signals/blockWork.ts';
import { groupedBy, type Period } from '../../signals/time.ts';
import { shortIdOf } from '../stored/likeness.ts';
import { failedPolicy } from '../../signals/endorsements.ts';
import { readWrittenPlaces } from './writtenPlaces.ts';
import { detailsOf, isOnlyReported, isTroubled, type TroubledTransaction } from '../../signals/troubledTransaction.ts';
import { MIN_STREAK } from '../../harm/findHarms.ts';

/** If there are more transactions, the latest are kept. */
export const MAX_TRANSACTIONS = 100_000;
/** The records of this many transactions are read at once. After that, only a few are read each second. */
const READ_BURST = 3000;
const READS_PER_SECOND = 5;
const MIN_OF_GROUP = 3;
/** At startup, the records of only this many of the latest transactions are read. */
const MAX_READ = 10_000;
const MAX_DATED_BLOCKS = 2000;
const READ_AT_ONCE = 16;
/** A group consists of transactions within this time whose summaries are alike. */
const GROUP_MS = 5 * SECOND_MS;
/** The rest of a group is assumed to be like its sample if this share of the sample is alike. */
const AGREEMENT = 0.9;

interface Entry extends Pick<TroubledTransaction, 'at' | 'summary'> {
  readonly group: string;
  details?: ReturnType<typeof detailsOf>;
}

const byId = (a: Entry, b: Entry): number => (a.summary.txId < b.summary.txId ? -1 : 1);
const keyOf = ({ txId, txIdPrefix }: TraceSummary): string => txIdPrefix ?? txId;
export const timeOf = ({ startedAt, endedAt }: TraceSummary): number => Date.parse(startedAt ?? endedAt ?? '');

/** The troubled transactions of a store, kept up to date from its changes. */
export class TroubledTransactions {
  /** A sample of all calls, with which the troubled transactions are compared. */
  readonly traffic = new Traffic();
  /** Transactions before this time, or their records, were left out of the last list because of its limits. */
  readSince = -Infinity;
  readonly #store: WholeReader;
  /** By full or shortened ID, with an entry for each trace. */
  readonly #entries = new Map<string, Entry[]>();
  /** Transactions that are known only from a block and therefore have no time, by ID. */
  readonly #undated = new Map<string, TraceSummary>();
  #list: readonly TroubledTransaction[] = [];
  #isListed = false;
  /** The time at which `load` reached its limit. */
  #loadedSince = -Infinity;
  #changedSince = Infinity;

  constructor(store: WholeReader) {
    this.#store = store;
  }

  /**
   * Keeps the traffic that the store has deleted or that is too old to be read, because it may be the baseline of an open incident.
   *
   * @param incidents the periods of the stored incidents
   */
  load(incidents: readonly Period[]): Promise<void> {
    return this.traffic.reload(() => this.#load(incidents));
  }

  async #load(incidents: readonly Period[]): Promise<void> {
    this.#entries.clear();
    this.#undated.clear();
    this.#isListed = false;
    // Isolated conflicts among the latest calls are loaded with the traffic sample.
    const keep = (summary: TraceSummary) => this.#keep(summary, timeOf(summary));
    this.#loadedSince = (await readProblems(this.#store, incidents, keep, MAX_TRANSACTIONS)) ?? -Infinity;
    await readPages(this.#store, { minDurationUs: MAYBE_SLOW_US }, keep, MAX_TRANSACTIONS);
    const times = [...this.#entries.values()].flat().map(({ at }) => at);
    await loadTraffic(this.#store, (summary, coverage) => this.#add(summary, timeOf(summary), coverage), times);
  }

  update(summaries: readonly TraceSummary[]): void {
    summaries.forEach((summary) => this.#add(summary, timeOf(summary)));
    this.traffic.compact();
  }

  /** Returns the earliest start of the transactions that were added or changed since the last call. */
  takeChangedSince(): number {
    const since = this.#changedSince;
    this.#changedSince = Infinity;
    return since;
  }

  #add(summary: TraceSummary, at: number, coverage = 1): void {
    this.#changedSince = Math.min(this.#changedSince, Number.isNaN(at) ? Infinity : at);
    this.traffic.add(summary, at, coverage);
    this.#keep(summary, at);
  }

  /** Gives undated transactions the timestamp in their block, which comes from a client's clock. */
  async #dateByBlocks(): Promise<void> {
    for (const [channel, all] of Map.groupBy(this.#undated.values(), (one) => one.channel)) {
      const blocks = Map.groupBy(all, ({ block }) => block!.number);
      const numbers = [...blocks.keys()].toSorted((a, b) => b - a).slice(0, MAX_DATED_BLOCKS);
      for await (const part of inBatches(numbers, READ_AT_ONCE)) {
        for (const [number, records] of await this.#store.blockRecords(channel, part)) {
          const { steps, requestedAt } = blockWorkOf(number, records);
          blocks.get(number)!.forEach((summary) => this.#add(summary, steps[0]?.at ?? requestedAt ?? NaN));
        }
      }
    }
    this.#undated.clear();
  }

  #keep(summary: TraceSummary, at: number): void {
    const { txId, channel, state, code, chaincode, findings } = summary;
    if (Number.isNaN(at) && summary.block !== null) {
      this.#undated.set(txId, summary);
    } else {
      this.#undated.delete(txId);
    }
    // A trace replaces earlier entries of the same time that were known only by a shortened ID, or without a channel.
    const key = keyOf(summary);
    const isReplaced = (one: Entry) =>
      [channel, ''].includes(one.summary.channel) &&
      (one.summary.txId === txId || Math.abs(one.at - at) <= SHORTENED_ID_WINDOW_MS);
    for (const id of [key, shortIdOf(summary)]) {
      this.#remove(id, isReplaced);
    }
    const isSparse = () => this.traffic.countAround(summary, at, at) <= MIN_STREAK;
    if (!Number.isNaN(at) && mayBeHarmed(summary, summary.stages.order, isSparse)) {
      const alike = [Math.floor(at / GROUP_MS), channel, state, code, chaincode, summary.function];
      const group = [...alike, ...findings.map((one) => one.code)].join();
      this.#entries.set(key, [...(this.#entries.get(key) ?? []), { at, summary, group }]);
      this.#isListed = false;
    }
  }

  #remove(id: string, isGone: (entry: Entry) => boolean): void {
    const entries = this.#entries.get(id);
    if (entries?.some(isGone) === true) {
      const rest = entries.filter((one) => !isGone(one));
      if (rest.length === 0) {
        this.#entries.delete(id);
      } else {
        this.#entries.set(id, rest);
      }
      this.#isListed = false;
    }
  }

  /** Forgets the transactions that retention has deleted. */
  dropBefore(at: number): void {
    this.#entries.keys().forEach((id) => this.#remove(id, (entry) => entry.at < at));
  }

  /** Forgets the transactions and the traffic of other times. @param border no call before this time will be added */
  keepOnly(isKept: (at: number) => boolean, border: number): void {
    this.#entries.keys().forEach((id) => this.#remove(id, ({ at }) => !isKept(at)));
    this.traffic.keepOnly(isKept, border);
  }

  /** Sorted by start. Returns the same array until a transaction changes. */
  async list(): Promise<readonly TroubledTransaction[]> {
    await this.#dateByBlocks();
    if (this.#isListed) {
      return this.#list;
    }
    const sorted = [...this.#entries.values()].flat().toSorted((a, b) => a.at - b.at || byId(a, b));
    for (const oldest of sorted.splice(0, Math.max(0, sorted.length - MAX_TRANSACTIONS))) {
      this.#remove(keyOf(oldest.summary), (entry) => entry === oldest);
    }
    const troubled = sorted.filter((one) => isTroubled(one.summary) || !this.traffic.isUnharmed(one));
    const groups = [...Map.groupBy(troubled, ({ group }) => group).values()];
    // Applications' reports have their own budget, so that they do not change which of the nodes' records are read.
    const bySource = groupedBy(groups, ([first]) => isOnlyReported(first!));
    const sample = new Set(bySource.flatMap((own) => Array.from(sampleOf(own))));
    const unread = [...sample].filter(({ details }) => details === undefined);
    for await (const part of inBatches(unread, READ_AT_ONCE)) {
      await Promise.all(part.map(async (one) => (one.details = await this.#readDetails(one.summary))));
    }
    const partial = groups.filter((group) => group.some((one) => !sample.has(one)));
    const common = new Map(partial.map((all) => [all[0]!.group, commonDetails(all.filter((one) => sample.has(one)))]));
    const list = troubled.map((entry) => ({
      at: entry.at,
      summary: entry.summary,
      isSampled: sample.has(entry),
      details: (sample.has(entry) ? entry.details : common.get(entry.group)) ?? null,
    }));
    // A call that was a little slow, but not harmed, changes the entries and leaves the list as it is.
    this.#list = areSame(list, this.#list) ? this.#list : list;
    this.#isListed = true;
    const isCut = sorted.length >= MAX_TRANSACTIONS || this.#list[0]?.details === null;
    const firstRead = isCut ? this.#list.find(({ details }) => details !== null) : undefined;
    this.readSince = Math.max(this.#loadedSince, firstRead?.at ?? -Infinity);
    return this.#list;
  }

  async #readDetails(summary: TraceSummary): Promise<NonNullable<Entry['details']>> {
    const records = await this.#store.records(summary);
    const written = failedPolicy(summary) ? await readWrittenPlaces(this.#store, summary, records) : undefined;
    return { ...detailsOf(records), ...(written && { written }) };
  }
}

const areSame = (list: readonly TroubledTransaction[], other: readonly TroubledTransaction[]): boolean =>
  list.length === other.length &&
  list.every(({ at, summary, details, isSampled }, index) => {
    const one = other[index]!;
    return at === one.at && summary === one.summary && details === one.details && isSampled === one.isSampled;
  });

/** The sample of a group depends only on earlier groups, so later failures do not change an incident. @param groups sorted by start */
function sampleOf(groups: readonly (readonly Entry[])[]): Set<Entry> {
  let budget = READ_BURST;
  const sample = groups.flatMap((group, index) => {
    const pause = group[0]!.at - (groups[index - 1] ?? group)[0]!.at;
    budget = Math.min(READ_BURST, Math.max(0, budget) + (pause / SECOND_MS) * READS_PER_SECOND);
    const count = Math.min(group.length, Math.max(MIN_OF_GROUP, Math.floor(budget / 8)));
    budget -= count;
    // IDs are hashes, so their order is random but always the same.
    return group.toSorted(byId).slice(0, count);
  });
  return new Set(sample.filter(({ details }, index) => details !== undefined || index >= sample.length - MAX_READ));
}

function commonDetails(sample: readonly Entry[]): Entry['details'] {
  const alike = Map.groupBy(sample, ({ details }) =>
    JSON.stringify([
      details!.conflictKeys,
      details!.unanswered?.address,
      details!.written?.map(({ namespace, collection, own }) => [
        namespace,
        collection,
        own.expression,
        !own.changedBy,
      ]),
      details!.steps.findLast(({ error }) => error !== null)?.error?.replace(/[0-9a-f]{8,}|\d+/g, ''),
    ]),
  );
  return [...alike.values()].find(({ length }) => length >= AGREEMENT * sample.length)?.[0]!.details;
}
