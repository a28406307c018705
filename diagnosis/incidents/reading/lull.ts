import { MINUTE_MS } from '#base/timeUnits.ts';
import type { Changes } from '#trace/reader.ts';
import type { Incident } from '../../basics/incident.ts';
import { RECREATION_MS } from '../../signals/durations.ts';
import type { IncidentEvidence, SuccessQuestion } from '../../signals/evidence.ts';
import { countFactsUntil, endOf, type Period } from '../../signals/time.ts';
import type { Faults } from '../deriveIncidents.ts';
import { MARGIN_MS } from '../stored/periodBasis.ts';
import { periodOf } from '../stored/storedIncident.ts';
import { type GrowingEvidence, recentEvidence, standingFacts, withRecentStarts } from './recentEvidence.ts';
import type { Successes } from './successes.ts';

/** The longest time for which a rule waits after a fact. */
const RECENT_MS = RECREATION_MS;
/** In case a rule needs older evidence, everything is derived again after this time, and sooner while the last fault is more recent. */
const MAX_LULL_MS = 5 * MINUTE_MS;

/** Finds the faults in the given evidence, with only the latest blocks. */
export type LookAtPresent = (evidence: GrowingEvidence) => Promise<Faults>;

/** What a derivation from all evidence has found, and what it has asked for. */
interface Derived {
  readonly all: GrowingEvidence;
  readonly at: number;
  /** The periods of all incidents, and of the groups that no incident shows. */
  readonly faults: readonly Period[];
  /** The time ranges whose calls the rules have asked for. */
  readonly asked: readonly Period[];
  readonly successes: Successes;
}

interface Present {
  readonly at: number;
  readonly nodes: GrowingEvidence['nodes'];
  /** The earliest start of the calls that have changed. */
  readonly callsSince: number;
}

const withPeriod = (incident: Incident) => ({ ...incident, ...periodOf(incident) });

/**
 * A time in which all incidents have ended, and only time, blocks, healthy calls and metrics arrive. The incidents then stay as they are
 * until a new fault begins. The same rules as ever look for that fault, but only in the evidence since the last one ended. So no rule has
 * to declare its deadlines, and a silence is noticed at the same moment as with all evidence.
 */
export class Lull {
  readonly #recent: GrowingEvidence;
  readonly #since: number;
  /** Evidence before this time may change an ended incident. */
  readonly #border: number;
  readonly #from: number;
  readonly #until: number;
  readonly #successes: Successes;
  readonly #awaited: readonly SuccessQuestion[];
  /** The ended faults that the recent evidence showed from the beginning, because it lacks their real ends. */
  #known: ReadonlySet<string> = new Set();
  #changedBlocks: Changes['blocks'][number][] = [];

  private constructor({ all, at, successes }: Derived, endedAt: number) {
    const { facts } = all.network;
    this.#since = Math.max(endedAt, at - RECENT_MS);
    this.#border = Math.max(endedAt + MARGIN_MS, this.#since);
    this.#from = at;
    this.#until = at + Math.min(MAX_LULL_MS, at - endedAt);
    this.#recent = recentEvidence(all, this.#since, standingFacts(facts.slice(0, countFactsUntil(facts, this.#since))));
    this.#successes = successes;
    this.#awaited = successes.takeAwaited();
  }

  /** Null if an incident may still change, or if the recent evidence is not enough to notice a new fault. */
  static async after(derived: Derived, look: LookAtPresent): Promise<Lull | null> {
    const endedAt = derived.faults.reduce((last, one) => Math.max(last, endOf(one)), -Infinity);
    if (derived.at <= endedAt + MARGIN_MS) {
      return null;
    }
    const lull = new Lull(derived, endedAt);
    // A rule that asks for calls from an old event into the future is still waiting, and the recent evidence lacks that event.
    if (derived.asked.some((range) => range.from < lull.#since && endOf(range) > derived.at)) {
      return null;
    }
    const faults = lull.#faultsIn(await look(lull.#recent));
    lull.#known = new Set(faults?.map(({ key }) => key));
    return faults?.every(({ to }) => to !== null) === true ? lull : null;
  }

  noteBlocks(blocks: Changes['blocks']): void {
    this.#changedBlocks = this.#changedBlocks.concat(blocks);
  }

  /** Whether the incidents are still the same. The caller has made sure that no fact or troubled transaction has changed. */
  async lasts({ at, nodes, callsSince }: Present, look: LookAtPresent): Promise<boolean> {
    if (at < this.#from || at >= this.#until || callsSince <= this.#border) {
      return false;
    }
    // The store is asked again only if calls have changed.
    this.#awaited.forEach(this.#successes.first);
    await this.#successes.ask();
    if (this.#awaited.some((question) => this.#successes.first(question) !== null)) {
      return false;
    }
    const found = await look({ ...this.#recent, nodes: withRecentStarts(nodes, this.#since) });
    const isUnchanged = this.#faultsIn(found)?.every(({ key, to }) => to !== null && this.#known.has(key)) === true;
    return isUnchanged && this.#changedBlocks.splice(0).every((block) => this.#isRecent(block, found.evidence));
  }

  /** The faults that last beyond the border. Null if a rule has failed. */
  #faultsIn({ groups, ofApplications, failedChecks }: Faults) {
    const reported = ofApplications([]).map(({ incident }) => withPeriod(incident));
    const lasting = [...groups, ...reported].filter((one) => endOf(one) > this.#border);
    return failedChecks.size > 0
      ? null
      : lasting.map(({ kind, channel, nodes, from, to, evidence }) => ({
          key: JSON.stringify([kind, channel, nodes, from, evidence.length]),
          to,
        }));
  }

  #isRecent({ channel, number }: Changes['blocks'][number], { blocks }: IncidentEvidence): boolean {
    const work = blocks.get(channel)?.findLast((one) => one.number === number);
    const times = work && (work.steps.length > 0 ? work.steps.map(({ at }) => at) : [work.requestedAt ?? Infinity]);
    return times?.every((at) => at > this.#border) === true;
  }
}
