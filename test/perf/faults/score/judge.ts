// Compares what FTL says with the truth. docs/internals/fault-benchmark.md has the rules in words.
import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import { scenarioOf } from '../plan.ts';
import { type Call, type Expected, type Fault, shortId } from '../recording.ts';
import { CHAINCODE, organizationOf, PEERS } from '../topology.ts';

/** An incident may begin this long before or after the fault that it describes. */
const TOLERANCE_MS = 10_000;
/** These kinds describe an effect, and claim no cause. */
const EFFECT_KINDS = new Set<IncidentKind>(['node_unreachable', 'peer_behind', 'no_leader', 'blind_spot']);

/** The fields of an incident that are scored. */
export interface Diagnosis {
  readonly id: string;
  readonly kind: IncidentKind;
  readonly severity: string;
  readonly certainty: 'established' | 'suspected' | 'unknown';
  readonly from: number;
  /** Host names. */
  readonly nodes: readonly string[];
  /** MSP IDs. */
  readonly parties: readonly string[];
  readonly title: string;
  readonly cause: string;
  readonly channel?: string | null;
  readonly remedy?: string;
  readonly clues?: readonly string[];
  readonly txIds: readonly string[];
}

export interface FaultScore {
  readonly fault: Fault;
  /** Whether the fault harmed the clients of the view. */
  readonly counts: boolean;
  /** Only the first diagnosis is judged for place and cause. */
  readonly diagnoses: readonly Diagnosis[];
  readonly isPlaced: boolean;
  /** Whether the decisive evidence is among the first clues. Absent if the truth names no such evidence. */
  readonly hasClue?: boolean;
  readonly cause: 'right' | 'suspected' | 'not named';
  readonly wrong: readonly Diagnosis[];
  /** When the first harmed call ended. */
  readonly feltAt: number;
  readonly transactions: { readonly traceable: number; readonly tied: number; readonly tiedElsewhere: number };
}

export interface Score {
  readonly faults: readonly FaultScore[];
  readonly falseAlarms: readonly Diagnosis[];
  /** Neither hit nor false alarm: incidents about harm outside the faults, and blind spots during a fault or a gap in a log. */
  readonly neutral: readonly Diagnosis[];
}

export const nodesOf = ({ node }: Fault): readonly string[] => [node ?? []].flat();
const mspOf = (host: string): string => `${organizationOf(host)}MSP`;
const partiesOf = (fault: Fault): string[] => (fault.party === undefined ? nodesOf(fault).map(mspOf) : [fault.party]);
const textOf = ({ title, cause }: Diagnosis): string => `${title}. ${cause}`;
export const harmedBy = cached(({ affected }: Fault) => Object.values(affected).flat());
const shortIdsOf = cached((txIds: readonly string[]) => new Set(txIds.map(shortId)));

/** Caches a result per object, because a replay compares each incident with each fault at each step. */
function cached<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new WeakMap<Key, Value>();
  return (key) => known.get(key) ?? known.set(key, compute(key)).get(key)!;
}

export function beginsIn(diagnosis: Pick<Diagnosis, 'from'>, from: string, to = from): boolean {
  return diagnosis.from >= Date.parse(from) - TOLERANCE_MS && diagnosis.from <= Date.parse(to) + TOLERANCE_MS;
}

export function countTied(diagnoses: readonly Diagnosis[], txIds: readonly string[]): number {
  return new Set(diagnoses.flatMap((one) => Array.from(shortIdsOf(one.txIds).intersection(shortIdsOf(txIds))))).size;
}

/** The main incident of a fault comes first. It lists most of the harmed transactions. */
export function rankedBy(txIds: readonly string[], diagnoses: readonly Diagnosis[]): Diagnosis[] {
  return diagnoses.toSorted(
    (a, b) =>
      countTied([b], txIds) - countTied([a], txIds) ||
      Number(a.severity === 'warning') - Number(b.severity === 'warning') ||
      a.from - b.from,
  );
}

/** The truth of one recording, for one view. */
export class Judge {
  readonly #faults: readonly Fault[];
  readonly #noise: readonly string[];
  readonly #calls: ReadonlyMap<string, Call & { readonly state: string }>;
  readonly #hosts: readonly string[];
  readonly #mspId: string | null;

  /** @param mspId null for all logs */
  constructor(
    faults: readonly Fault[],
    expected: Pick<Expected, 'harmedWithoutFault' | 'transactions' | 'nodes'>,
    mspId: string | null,
  ) {
    this.#faults = faults;
    this.#noise = expected.harmedWithoutFault;
    this.#calls = new Map(expected.transactions.map((one) => [one.txId, one]));
    this.#hosts = expected.nodes.map(({ name }) => name);
    this.#mspId = mspId;
  }

  score(all: readonly Diagnosis[]): Score {
    const bySubject = Map.groupBy(all, (one) => this.#subjectOf(one));
    return {
      faults: this.#faults
        .filter(({ quiet }) => !quiet)
        .map((fault) => this.#scoreFault(fault, bySubject.get(fault) ?? [], all)),
      falseAlarms: bySubject.get('nothing') ?? [],
      neutral: bySubject.get('neutral') ?? [],
    };
  }

  /** An incident is matched to at most one fault, so an incident that spans two faults counts for only one of them. */
  #subjectOf(diagnosis: Diagnosis): Fault | 'neutral' | 'nothing' {
    const isDuring = ({ from, until }: Fault): boolean => beginsIn(diagnosis, from, until);
    if (diagnosis.kind === 'blind_spot' && diagnosis.severity === 'warning') {
      return this.#faults.filter((fault) => !fault.quiet || hasKindOf(diagnosis, fault)).some(isDuring)
        ? 'neutral'
        : 'nothing';
    }
    const tied = (fault: Fault): number => countTied([diagnosis], harmedBy(fault));
    const fits = (fault: Fault): number =>
      Number(hasKindOf(diagnosis, fault)) + Number(this.#isPlaced(diagnosis, fault));
    const [best] = this.#faults
      .filter((fault) => !fault.quiet && (isDuring(fault) || tied(fault) > 0))
      .toSorted((a, b) => Number(isDuring(b)) - Number(isDuring(a)) || fits(b) - fits(a) || tied(b) - tied(a));
    const isNoise = countTied([diagnosis], this.#noise) > 0;
    if (best !== undefined && (tied(best) > 0 || hasKindOf(diagnosis, best) || !isNoise)) {
      return best;
    }
    const meetsNoise = this.#callsOf(this.#noise).some(({ client }) =>
      beginsIn(diagnosis, client.proposed, client.done),
    );
    return isNoise || meetsNoise ? 'neutral' : 'nothing';
  }

  #scoreFault(fault: Fault, own: readonly Diagnosis[], all: readonly Diagnosis[]): FaultScore {
    const harmed = this.#callsOf(harmedBy(fault)).filter(
      ({ gateway }) => this.#mspId === null || this.#mspId === mspOf(gateway),
    );
    const traceable = harmed
      .map(({ txId }) => txId)
      .filter((txId) => fault.affected['no_trace']?.includes(txId) !== true);
    const diagnoses = rankedBy(traceable, own);
    const [main] = diagnoses;
    const ends = harmed.map(({ client }) => client.done ?? client.proposed);
    return {
      fault,
      counts: this.#mspId === null ? fault.harm : (fault.seenBy[this.#mspId] ?? harmed.length > 0),
      diagnoses,
      isPlaced: main !== undefined && this.#isPlaced(main, fault),
      cause: main === undefined ? 'not named' : this.#causeOf(main, fault),
      wrong: diagnoses.filter((one) => this.#isWrong(one, fault)),
      feltAt: Date.parse(ends.toSorted()[0] ?? fault.from),
      transactions: {
        traceable: traceable.length,
        tied: countTied(own, traceable),
        tiedElsewhere: countTied(
          all.filter((one) => !own.includes(one)),
          traceable,
        ),
      },
    };
  }

  #isPlaced(diagnosis: Diagnosis, fault: Fault): boolean {
    const parties = partiesOf(fault);
    if (this.#blamesOthers(diagnosis, fault)) {
      return false;
    }
    if (parties.length === 0) {
      // Go's logs do not name the function, so only a block can.
      const isInBlock = this.#callsOf(harmedBy(fault)).some(({ state }) => state === 'valid' || state === 'invalid');
      const names = [fault.function, fault.key, isInBlock && this.#mspId === null ? undefined : CHAINCODE];
      const singlesOut = diagnosis.parties.length > 0 && PEERS.some((host) => !diagnosis.parties.includes(mspOf(host)));
      return !singlesOut && names.some((name) => name !== undefined && textOf(diagnosis).includes(name));
    }
    if (this.#mspId !== null || fault.party !== undefined) {
      return parties.some((party) => diagnosis.parties.includes(party));
    }
    // Naming an organisation counts as naming its nodes only if all of them are at fault.
    const named =
      diagnosis.nodes.length > 0
        ? diagnosis.nodes
        : this.#hosts.filter((host) => diagnosis.parties.includes(mspOf(host)));
    return (
      !this.#blamesOthers({ ...diagnosis, nodes: named }, fault) && nodesOf(fault).every((node) => named.includes(node))
    );
  }

  #blamesOthers({ nodes, parties }: Diagnosis, fault: Fault): boolean {
    // A chaincode defect shows on every node. Naming only some nodes misplaces the fault, but does not make the cause wrong.
    if (partiesOf(fault).length === 0) {
      return false;
    }
    const allowed = [...nodesOf(fault), ...(fault.mayName ?? [])];
    return (
      nodes.some((node) => this.#hosts.includes(node) && !allowed.includes(node)) ||
      parties.some((party) => party !== fault.party && !allowed.map(mspOf).includes(party))
    );
  }

  #causeOf(diagnosis: Diagnosis, fault: Fault): FaultScore['cause'] {
    const isNamed =
      hasKindOf(diagnosis, fault) &&
      !this.#blamesOthers(diagnosis, fault) &&
      new RegExp(fault.words ?? '', 'i').test(textOf(diagnosis));
    if (!isNamed || diagnosis.certainty === 'unknown') {
      return 'not named';
    }
    return diagnosis.certainty === 'established' ? 'right' : 'suspected';
  }

  #isWrong(diagnosis: Diagnosis, fault: Fault): boolean {
    const isTrueOf = (one: Fault): boolean =>
      !this.#blamesOthers(diagnosis, one) && (hasKindOf(diagnosis, one) || EFFECT_KINDS.has(diagnosis.kind));
    const simultaneous = this.#faults.filter(({ from, until }) => from <= fault.until && until >= fault.from);
    return diagnosis.certainty === 'established' && !simultaneous.some(isTrueOf);
  }

  #callsOf(txIds: readonly string[]): Expected['transactions'] {
    return txIds.flatMap((txId) => this.#calls.get(txId) ?? []);
  }
}

function hasKindOf(diagnosis: Diagnosis, fault: Fault): boolean {
  const { kinds, falseTitle } = scenarioOf(fault.kind);
  return kinds.includes(diagnosis.kind) && falseTitle?.test(diagnosis.title) !== true;
}
