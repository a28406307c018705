import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { between, indexAfter, type Period } from './time.ts';
import { combine, fastestOf, isStreak, isUnusual, measure, type Normal, outcomeOf } from './normal.ts';
import { sum } from '../basics/statistics.ts';
import { isCounted } from '#trace/states.ts';

export const SLOT_MS = 10 * SECOND_MS;
/** The maximum number of sampled calls for one chaincode in one slot. */
export const MAX_SAMPLE = 64;
/** A larger sample is reduced to `KEPT_CALLS`. The two are close, because the heap rises and falls by their difference. */
const MAX_CALLS = 30_000;
const KEPT_CALLS = 25_000;
const MAX_SLOTS = 55_000;
const KEPT_SLOTS = 50_000;
/** This many slots whose calls wait for a block are kept at any age, because the few calls that show a standstill may be hours apart. */
const WAITING_SLOTS = 3;
/** The baseline is computed from this many slots, and needs at least a few. */
const NORMAL_SLOTS = 60;
const MIN_SLOTS = 2;
const MIN_CALLS = 15;
/** In sparse traffic, this many slots are a baseline, however few calls they have. */
const SPARSE_SLOTS = 5;
/** Behaviour that has lasted this long begins to count as normal. */
export const HABIT_MS = 60 * MINUTE_MS;
const HABIT_SLOTS = HABIT_MS / SLOT_MS;

/** A transaction or query of the sample. */
export interface Call {
  readonly at: number;
  readonly summary: TraceSummary;
}

export const mayAwaitBlock = ({ summary: { state, block } }: Pick<Call, 'summary'>): boolean =>
  (state === 'in_progress' || state === 'unknown') && block === null;

export interface MeasuredSlot {
  readonly at: number;
  readonly measured: Normal;
  /** The baseline at the end of the slot. */
  readonly normal: Normal | null;
}

interface Slot {
  readonly at: number;
  /** The sampled calls by rank. The lowest ranks are kept, so that neither the order of arrival nor repetition changes the sample. */
  readonly calls: Map<number, Call>;
  /** The lowest rank that was left out of the sample. It equals the share of calls that was kept. */
  limit: number;
  /** The share of the slot's calls that was read. */
  coverage: number;
  /** The number of the slot's calls, once the sample is dropped. */
  count?: number;
  measured?: Normal;
  /** The figures that are derived from this slot and all earlier slots. */
  after?: {
    readonly normal: Normal | null;
    readonly isUsual: boolean;
    readonly unusualFor: number;
    readonly fastest: ReadonlyMap<string, number>;
  };
}

/** A hash that is evenly spread between 0 and 1, and is equal for an ID and its shortened form. */
function rankOf(txId: string): number {
  let hash = 0;
  for (let index = 0; index < 8; index++) {
    hash = Math.imul(hash ^ (hash >>> 15) ^ (txId.codePointAt(index) ?? 0), 0x9e3779b1);
  }
  return (hash >>> 0) / 2 ** 32;
}

const countOf = ({ count, calls, limit, coverage }: Slot): number => count ?? calls.size / limit / coverage;

/** The calls of one chaincode on one channel. */
class Series {
  slots: Slot[] = [];
  /** `after` has been computed for the slots before this index. */
  learnt = 0;

  /** Returns the slot that contains a time, so that the caller can change it. */
  open(time: number): Slot {
    const at = time - (time % SLOT_MS);
    const index = indexAfter(this.slots, at - 1);
    if (this.slots[index]?.at !== at) {
      this.slots.splice(index, 0, { at, calls: new Map(), limit: 1, coverage: 1 });
    }
    this.learnt = Math.min(this.learnt, index);
    return this.slots[index]!;
  }

  normalAt(time: number): Normal | null {
    const end = indexAfter(this.slots, time - SLOT_MS);
    for (; this.learnt < end; this.learnt++) {
      if (this.slots[this.learnt]!.count === undefined) {
        this.#learn(this.learnt);
      }
    }
    return this.slots[end - 1]?.after?.normal ?? null;
  }

  /** Drops the slots of other times, except those from which a later baseline is computed. Returns all slots of other times. */
  keepOnly(isKept: (at: number) => boolean, border: number): Slot[] {
    this.normalAt(Infinity);
    const { slots } = this;
    const last = indexAfter(slots, border - SLOT_MS) - 1;
    const baseline = new Set(this.#usualUntil(last));
    // A slot is judged with the two slots before it.
    const isNeeded = (index: number) => slots.slice(index, index + 3).some(({ at }) => isKept(at)) || index >= last - 1;
    this.slots = slots.filter(({ measured }, index) => isNeeded(index) || baseline.has(measured!));
    this.learnt = this.slots.length;
    return slots.filter(({ at }) => !isKept(at));
  }

  #learn(index: number): void {
    const slot = this.slots[index]!;
    const { normal = null, unusualFor = 0, fastest: before } = this.slots[index - 1]?.after ?? {};
    const calls = Array.from(slot.calls.values(), ({ summary }) => summary);
    slot.measured = measure(calls, normal);
    // Judge a lone harmed call with the previous slots. One call is never unusual, so in sparse traffic a fault would become normal.
    const isLoneHarm = slot.measured.calls === 1 && slot.measured.outcomes.size > 0;
    const latest = (count: number) =>
      combine(this.slots.slice(Math.max(0, index + 1 - count), index + 1).map(({ measured }) => measured!));
    const isOdd =
      normal !== null &&
      slot.measured.outcomes.size > 0 &&
      (isUnusual(isLoneHarm ? latest(3) : slot.measured, normal) || isStreak(latest(2), normal));
    const isUsual = slot.calls.size > 0 && (!isOdd || unusualFor >= HABIT_SLOTS);
    const fastest = fastestOf(isUsual ? calls : [], before);
    slot.after = { normal, isUsual, fastest, unusualFor: Math.max(0, unusualFor + (isOdd ? 1 : -1)) };
    if (isUsual) {
      const usual = this.#usualUntil(index);
      const next = { fastest, isSparse: sum(usual.map((one) => one.calls)) <= 2 * usual.length, ...combine(usual) };
      const needed = next.calls >= MIN_CALLS ? MIN_SLOTS : SPARSE_SLOTS;
      slot.after = { ...slot.after, normal: usual.length >= needed ? next : normal };
    }
  }

  /** The latest slots with normal behaviour, oldest first. */
  #usualUntil(index: number): Normal[] {
    const usual: Normal[] = [];
    for (let at = index; at >= Math.max(0, index - 2 * HABIT_SLOTS) && usual.length < NORMAL_SLOTS; at--) {
      const { after, measured } = this.slots[at]!;
      if (after!.isUsual) {
        usual.push(measured!);
      }
    }
    return usual.toReversed();
  }
}

/** A null chaincode means all chaincodes of the channel. */
type Scope = Pick<TraceSummary, 'channel' | 'chaincode'>;

/** A bounded sample of the calls of applications over time, and what was normal before each moment. */
export class Traffic {
  readonly #channels = new Map<string, Map<string | null, Series>>();
  /** The series and slot of each sampled call, by rank, because later records can change the start and the chaincode of a call. */
  readonly #kept = new Map<number, readonly [Series, number]>();
  #questions: Period[] | null = null;

  /** Also returns the time ranges whose calls `read` asked for. */
  traced<T>(read: () => T): [T, Period[]] {
    this.#questions = [];
    try {
      return [read(), this.#questions];
    } finally {
      this.#questions = null;
    }
  }

  clear(): void {
    this.#channels.clear();
    this.#kept.clear();
  }

  /** Replaces the slots to which `load` adds calls, and keeps the others. */
  async reload(load: () => Promise<void>): Promise<void> {
    const former = new Map(this.#channels);
    this.clear();
    try {
      await load();
    } finally {
      for (const [channel, all] of former) {
        all.forEach(({ slots }, chaincode) => this.#fillGaps(this.#openSeries(channel, chaincode), slots));
      }
    }
  }

  #fillGaps(series: Series, slots: readonly Slot[]): void {
    const loaded = new Set(series.slots.map(({ at }) => at));
    const missing = slots.filter(({ at }) => !loaded.has(at));
    for (const { calls } of missing) {
      // A later record may have moved a call to another slot.
      calls.forEach(({ at }, rank) => (this.#kept.has(rank) ? calls.delete(rank) : this.#kept.set(rank, [series, at])));
    }
    series.slots = [...series.slots, ...missing].toSorted((a, b) => a.at - b.at);
    series.learnt = 0;
  }

  #openSeries(channel: string, chaincode: string | null): Series {
    const all = this.#channels.get(channel) ?? this.#channels.set(channel, new Map()).get(channel)!;
    return all.get(chaincode) ?? all.set(chaincode, new Series()).get(chaincode)!;
  }

  /**
   * @param at its start; NaN if unknown
   * @param coverage the share of the calls of its slot that are added
   */
  add(summary: TraceSummary, at: number, coverage = 1): void {
    const { txId, channel, chaincode } = summary;
    const rank = rankOf(txId);
    const former = this.#kept.get(rank);
    if (former !== undefined) {
      former[0].open(former[1]).calls.delete(rank);
      this.#kept.delete(rank);
    }
    if (Number.isNaN(at) || !isCounted(summary.state) || SYSTEM_CHAINCODES.has(chaincode ?? undefined)) {
      return;
    }
    const series = this.#openSeries(channel, chaincode);
    const slot = series.open(at);
    slot.coverage = Math.min(slot.coverage, coverage);
    if (rank >= slot.limit || slot.count !== undefined) {
      return;
    }
    slot.calls.set(rank, { at, summary });
    this.#kept.set(rank, [series, at]);
    if (slot.calls.size > MAX_SAMPLE) {
      slot.limit = Math.max(...slot.calls.keys());
      slot.calls.delete(slot.limit);
      this.#kept.delete(slot.limit);
    }
  }

  /**
   * Keeps only the figures of old slots, and drops the oldest slots. The samples of unusual slots are dropped last, because they are needed
   * to locate faults.
   */
  compact(): void {
    const all = this.#allSeries();
    if (this.#kept.size <= MAX_CALLS && sum(all.map(({ slots }) => slots.length)) <= MAX_SLOTS) {
      return;
    }
    for (const series of all) {
      series.normalAt(Infinity);
    }
    const slots = all.flatMap((series) => series.slots).toSorted((a, b) => a.at - b.at);
    const past = slots.filter(({ at, after }) => after!.isUsual && at < slots.at(-1)!.at - NORMAL_SLOTS * SLOT_MS);
    const oldest = slots.at(-KEPT_SLOTS)?.at ?? -Infinity;
    for (const slot of [...past, ...slots]) {
      if (this.#kept.size > KEPT_CALLS || slot.at <= oldest) {
        this.#dropSample(slot);
      }
    }
    for (const series of all) {
      series.learnt -= series.slots.splice(0, indexAfter(series.slots, oldest)).length;
    }
  }

  /** Forgets the calls of other times, without changing later baselines. @param border no call before this time will be added */
  keepOnly(isKept: (at: number) => boolean, border: number): void {
    for (const series of this.#allSeries()) {
      const waiting = series.slots.filter(({ calls }) => calls.values().some(mayAwaitBlock)).slice(-WAITING_SLOTS);
      const times = new Set(waiting.map(({ at }) => at));
      series.keepOnly((at) => times.has(at) || isKept(at), border).forEach((slot) => this.#dropSample(slot));
    }
  }

  #dropSample(slot: Slot): void {
    slot.count = countOf(slot);
    slot.calls.keys().forEach((rank) => this.#kept.delete(rank));
    slot.calls.clear();
  }

  #allSeries(): Series[] {
    return [...this.#channels.values()].flatMap((series) => series.values().toArray());
  }

  #series({ channel, chaincode }: Scope): Series[] {
    const all = this.#channels.get(channel);
    return chaincode === null ? [...(all?.values() ?? [])] : all?.has(chaincode) ? [all.get(chaincode)!] : [];
  }

  #slots(scope: Scope, from: number, to: number): Slot[] {
    this.#questions?.push({ from, to });
    return this.#series(scope).flatMap(({ slots }) => between(slots, from - SLOT_MS, to));
  }

  /** The baseline from the calls before this time. Null while there are too few calls. */
  normalAt(scope: Scope, at: number): Normal | null {
    const normals = this.#series(scope).flatMap((series) => series.normalAt(at) ?? []);
    return normals.length > 1 ? combine(normals) : (normals[0] ?? null);
  }

  isUnharmed({ at, summary }: Call): boolean {
    return outcomeOf(summary, this.normalAt(summary, at)) === null;
  }

  /** The slots of each chaincode. */
  history(channel: string): MeasuredSlot[][] {
    return this.#series({ channel, chaincode: null }).map((series) => {
      series.normalAt(Infinity);
      return series.slots.map(({ at, measured, after }) => ({ at, measured: measured!, normal: after!.normal }));
    });
  }

  /** The sample of the calls that began in (from, to]. */
  calls(scope: Scope, from: number, to: number): Call[] {
    return this.#slots(scope, from, to)
      .flatMap(({ calls }) => [...calls.values()].filter(({ at }) => at > from && at <= to))
      .toSorted((a, b) => a.at - b.at || a.summary.txId.localeCompare(b.summary.txId));
  }

  /** The approximate number of calls that began in this time range. */
  count(scope: Scope, from: number, to: number): number {
    const within = ({ at }: Slot) => Math.max(0, Math.min(to, at + SLOT_MS) - Math.max(from, at)) / SLOT_MS;
    this.#questions?.push({ from, to });
    const countIn = ({ slots }: Series) =>
      sum(between(slots, from - SLOT_MS, to).map((one) => countOf(one) * within(one)));
    return sum(this.#series(scope).map(countIn));
  }

  /** The approximate number of calls that began in the whole slots that this time range touches. */
  countAround(scope: Scope, from: number, to: number): number {
    return sum(this.#slots(scope, from, to).map(countOf));
  }

  /** The calls per second in each slot of this time range, starting with the first call. */
  rates(scope: Scope, from: number, to: number): number[] {
    const rates: number[] = [];
    const first = Math.min(...this.#series(scope).map(({ slots }) => slots[0]?.at ?? Infinity));
    for (let at = Math.max(first, from - (from % SLOT_MS)); at <= to && rates.length < HABIT_SLOTS; at += SLOT_MS) {
      rates.push((this.count(scope, at, at + SLOT_MS) * SECOND_MS) / SLOT_MS);
    }
    return rates;
  }
}
