import type { OpenProposal, SavedCall, Snapshot } from './stateSnapshot.ts';

/** A call in the access log that may belong to one of several proposals. */
export interface UnpairedCall {
  readonly method: string;
  readonly time: string;
  readonly error: string | undefined;
  readonly candidates: readonly OpenProposal[];
}

interface PairedGroup {
  readonly calls: readonly UnpairedCall[];
  readonly candidates: readonly OpenProposal[];
}

interface Call extends UnpairedCall {
  candidates: readonly OpenProposal[];
  /** The range of the candidates' times. */
  earliest: number;
  latest: number;
}

/** Above this number, the IDs of proposals that are neither open nor a candidate are dropped. */
const MAX_IDS = 4096;

/**
 * The calls that wait until their proposal is known, oldest first.
 *
 * Under load, there are dozens of calls with up to 128 candidates each, and every line adds one. Comparing them all for each line would
 * cost more than all other decoding, so only the calls that a change can affect are compared, first by time and then by ID.
 */
export class UnpairedCalls {
  #calls: Call[] = [];
  /** Calls that are new or have lost a candidate since no group was found. Each new group contains one of them. */
  #changed: Call[] = [];
  /** The times of all open proposals and candidates by ID, and of some former proposals. Null if an ID has had several times. */
  readonly #times = new Map<string, number | null>();
  readonly #idLengths = new Set<number>();
  #dropIdsAt = MAX_IDS;

  /** @param open the open proposals, restored from the same snapshot */
  constructor(open: readonly OpenProposal[], { unpaired = [], closed = [] }: Pick<Snapshot, 'unpaired' | 'closed'>) {
    const all = [...open, ...closed];
    const byId = new Map(all.map((one) => [one.id, one]));
    for (const { method, time, error, candidates = [], runs = [] } of unpaired) {
      const listed = candidates.map((one) => byId.get(one.id) ?? byId.set(one.id, one).get(one.id)!);
      this.add({ method, time, error, candidates: [...listed, ...runs.flatMap(([from, to]) => all.slice(from, to))] });
    }
    this.#indexAnew(open);
  }

  get length(): number {
    return this.#calls.length;
  }

  get oldest(): UnpairedCall | undefined {
    return this.#calls[0];
  }

  /** Must be called for each proposal that has been added to `open`. */
  opened(proposal: OpenProposal, open: readonly OpenProposal[]): void {
    this.#index(proposal);
    if (this.#times.size > this.#dropIdsAt) {
      this.#indexAnew(open);
    }
  }

  /** False if no open proposal and no candidate belongs to this transaction. */
  mayKnow(txId: string): boolean {
    return this.#idLengths.values().some((length) => this.#times.has(txId.slice(0, length)));
  }

  add({ method, time, error, candidates }: UnpairedCall): void {
    const call = { method, time, error, candidates, earliest: Infinity, latest: -Infinity };
    this.#setCandidates(call, candidates);
    this.#calls.push(call);
  }

  /** Removes these transactions from the candidates of all waiting calls. */
  ruleOut(txIds: readonly string[]): void {
    const ids = new Set<string>();
    let [from, to] = [Infinity, -Infinity];
    for (const length of this.#calls.length === 0 ? [] : this.#idLengths) {
      for (const txId of txIds) {
        const id = txId.slice(0, length);
        const time = this.#times.get(id);
        if (time !== undefined) {
          ids.add(id);
          from = Math.min(from, time ?? -Infinity);
          to = Math.max(to, time ?? Infinity);
        }
      }
    }
    const stays = ({ id, time }: OpenProposal) => time < from || time > to || !ids.has(id);
    for (const call of this.#calls) {
      if (call.latest >= from && call.earliest <= to && !call.candidates.every(stays)) {
        this.#setCandidates(call, call.candidates.filter(stays));
      }
    }
  }

  takeOldest(): UnpairedCall {
    return this.#calls.shift()!;
  }

  /** Removes calls with the same result that have as many candidates as there are calls, or a call that has no candidates left. */
  takeGroup(): PairedGroup | null {
    if (this.#changed.length === 0) {
      return null;
    }
    for (const call of this.#calls) {
      const calls = call.candidates.length === 0 ? [call] : this.#groupOf(call);
      if (calls !== null) {
        this.#calls = this.#calls.filter((one) => !calls.includes(one));
        return { calls, candidates: call.candidates };
      }
    }
    this.#changed = [];
    return null;
  }

  /** Calls share most of their candidates, so each proposal is saved once. */
  snapshot(open: readonly OpenProposal[]): Pick<Snapshot, 'unpaired' | 'closed'> {
    if (this.#calls.length === 0) {
      return {};
    }
    const all = [...open];
    const places = new Map(all.map((one, at) => [one, at]));
    const runsOf = (candidates: readonly OpenProposal[]) => {
      const runs: [number, number][] = [];
      for (const one of candidates) {
        const run = runs.at(-1);
        if (run !== undefined && all[run[1]] === one) {
          run[1]++;
        } else {
          const at = places.get(one) ?? all.push(one) - 1;
          places.set(one, at);
          runs.push([at, at + 1]);
        }
      }
      return runs;
    };
    const unpaired = this.#calls.map(
      ({ method, time, error, candidates }): SavedCall => ({
        method,
        time,
        ...(error !== undefined && { error }),
        ...(candidates.length > 1 ? { runs: runsOf(candidates) } : { candidates: copiesOf(candidates) }),
      }),
    );
    return { unpaired, ...(all.length > open.length && { closed: copiesOf(all.slice(open.length)) }) };
  }

  #index({ id, time }: OpenProposal): void {
    this.#idLengths.add(id.length);
    this.#times.set(id, this.#times.has(id) ? null : time);
  }

  #indexAnew(open: readonly OpenProposal[]): void {
    this.#times.clear();
    for (const proposal of new Set(open.concat(...this.#calls.map(({ candidates }) => candidates)))) {
      this.#index(proposal);
    }
    this.#dropIdsAt = this.#times.size + MAX_IDS;
  }

  #setCandidates(call: Call, candidates: readonly OpenProposal[]): void {
    let [earliest, latest] = [Infinity, -Infinity];
    for (const { time } of candidates) {
      earliest = Math.min(earliest, time);
      latest = Math.max(latest, time);
    }
    call.candidates = candidates;
    call.earliest = earliest;
    call.latest = latest;
    if (!this.#changed.includes(call)) {
      this.#changed.push(call);
    }
  }

  /** Returns the calls whose candidates are a subset of this call's, if their number equals the number of its candidates. */
  #groupOf(call: Call): Call[] | null {
    const { candidates } = call;
    if (candidates.length > this.#calls.length || !this.#changed.some((other) => mayBeWithin(other, call))) {
      return null;
    }
    const near = this.#calls.filter((other) => mayBeWithin(other, call));
    if (near.length < candidates.length) {
      return null;
    }
    const ids = new Set(candidates.map(({ id }) => id));
    const calls = ids.has('') ? [] : near.filter((other) => other.candidates.every(({ id }) => ids.has(id)));
    return calls.length >= candidates.length ? calls : null;
  }
}

/** False if the calls have different results, or if `inner` certainly has a candidate that `outer` lacks. */
function mayBeWithin(inner: Call, outer: Call): boolean {
  return (
    inner.latest <= outer.latest &&
    inner.earliest >= outer.earliest &&
    inner.candidates.length <= outer.candidates.length &&
    inner.method === outer.method &&
    (inner.error === undefined) === (outer.error === undefined)
  );
}

/** Copies proposals for a snapshot, so that later changes to them do not affect it. */
export function copiesOf(proposals: readonly OpenProposal[]): OpenProposal[] {
  return proposals.map((one) => ({ ...one }));
}
