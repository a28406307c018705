// Compares incidents with the true cause of each call.
import type { Incident, IncidentReport } from '#diagnosis/basics/incident.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { MEMBERS, peersOf } from './consortium.ts';
import type { Fault } from './faultKinds.ts';
import type { OverlapCase, TrueCall } from './simulation.ts';
import { isTrueSide } from './trueSides.ts';
import { secondOf } from '../trace/scenario.ts';

/** All sources, or the logs of one member's peers and the blocks. */
export const VIEWS = ['all', ...MEMBERS];

/** A client feels a call of this length, which is three times the usual one and 2 s more. */
const FELT_S = 4;
/** A fault is noticed, and has effects, this long after its start and its end. */
const SLACK_S = 15;

export function recordsIn({ records }: OverlapCase, view: string): StoredRecord[] {
  const own = new Set([undefined, ...peersOf(view).map(({ name }) => name)]);
  return records.filter(({ record }) => view === 'all' || own.has(record['service.node.name']));
}

/** Whether a record shows that the call was harmed: a block has its code, or its gateway's log has its failure or its wait. */
const isVisible = ({ outcome, gateway, seconds }: TrueCall, view: string): boolean =>
  outcome === 'invalid' ||
  (outcome !== 'unseen' && (view === 'all' || view === gateway.msp) && (outcome !== 'valid' || seconds >= FELT_S));

export interface Score {
  /** The calls that incidents count, and those of them that the incident's own fault harmed. */
  counted: number;
  own: number;
  /** The visible calls that faults harmed, and those of them that an incident of such a fault counts. */
  visible: number;
  kept: number;
  incidents: number;
  falsePlaces: number;
  /** Incidents that give an exact count, although their fault harmed calls that the view cannot show. */
  falseTotals: number;
  /** Incidents of a fault that say truly, or falsely, whose problem it is. The others cannot tell. */
  rightSides: number;
  wrongSides: number;
  /** A line for each mistake. */
  readonly mistakes: string[];
}

export const emptyScore = (): Score => ({
  counted: 0,
  own: 0,
  visible: 0,
  kept: 0,
  incidents: 0,
  falsePlaces: 0,
  falseTotals: 0,
  rightSides: 0,
  wrongSides: 0,
  mistakes: [],
});

/** Whether all that the incident names, and so all that the map marks, is a part of the fault. */
function isPlacedAt({ nodes, place }: Incident, fault: Fault, { faults, calls }: OverlapCase): boolean {
  const { nodes: faulty = [], organizations = faulty.map(({ msp }) => msp), chaincode, stages } = fault.place;
  // Nodes that stop together share an incident, because they may share a host.
  const together = fault.stopped === undefined ? [] : faults.flatMap(({ stopped = [] }) => stopped);
  const harmed = calls.filter(({ causes }) => causes.includes(fault));
  const isOnlyChaincode = chaincode === undefined && harmed.every((call) => call.chaincode.name === place.chaincode);
  return (
    [...nodes, ...place.nodes].every((id) =>
      [...faulty, ...together].some((one) => [one.id, one.name, one.address].includes(id)),
    ) &&
    [null, ...organizations].includes(place.organization) &&
    (place.party !== 'ordering' || organizations.includes('OrdererMSP')) &&
    (place.stage === null || stages.includes(place.stage)) &&
    (place.chaincode === null || place.chaincode === chaincode?.name || isOnlyChaincode)
  );
}

const countsOf = (names: readonly string[]): string =>
  Array.from(Map.groupBy(names, String), ([name, all]) => `${all.length} ${name}`).join(', ');

/** Adds one view of one case to the score. An incident stands for the fault that harmed most of its calls. */
export function addScore(
  score: Score,
  generated: OverlapCase,
  view: string,
  report: IncidentReport,
  label: string,
): void {
  const { faults, calls } = generated;
  const byId = new Map(calls.map((call) => [call.txId.slice(0, 8), call]));
  const kept = new Set<TrueCall>();
  const note = (text: string) =>
    score.mistakes.push(`${label} ${view} (${faults.map(({ kind }) => kind).join(' + ')}): ${text}`);
  for (const incident of report.incidents) {
    const counted = report.affected.get(incident.id)!.map(({ txId }) => byId.get(txId.slice(0, 8))!);
    const ownOf = (fault: Fault) => counted.filter(({ causes }) => causes.includes(fault));
    const [from, to] = [secondOf(incident.from)!, secondOf(incident.to) ?? Infinity];
    const [fault] = faults
      .filter((one) => ownOf(one).length > 0 || (from <= one.to + SLACK_S && to >= one.from - SLACK_S))
      .toSorted(
        (a, b) =>
          ownOf(b).length - ownOf(a).length ||
          Number(isPlacedAt(incident, b, generated)) - Number(isPlacedAt(incident, a, generated)),
      );
    const own = fault === undefined ? [] : ownOf(fault);
    const name = `${incident.kind} for ${fault?.kind ?? 'no fault'}`;
    own.forEach((call) => kept.add(call));
    Object.assign(score, {
      incidents: score.incidents + 1,
      counted: score.counted + counted.length,
      own: score.own + own.length,
    });
    if (own.length < counted.length) {
      const foreign = counted.filter((call) => !own.includes(call));
      note(
        `FOREIGN ${name} has ${own.length} and ${countsOf(foreign.map((one) => `${one.outcome} by ${one.causes[0]?.kind ?? 'nothing'}`))}`,
      );
    }
    // An incident of ordinary failures is false for its calls. Its place is false too if it marks anybody.
    const { nodes, organization, party } = incident.place;
    const isOrdinary =
      counted.length > 0 &&
      counted.every(({ causes }) => causes.length === 0) &&
      nodes.length === 0 &&
      (organization ?? party) === null;
    if (!isOrdinary && (fault === undefined || !isPlacedAt(incident, fault, generated))) {
      score.falsePlaces++;
      note(
        `PLACE ${name} is at ${Object.values(incident.place).join('|')} [${incident.nodes.join()}], not ${fault?.place.nodes?.map((one) => one.name).join() ?? '-'}`,
      );
    }
    const responsibility = incident.responsibility!;
    if (fault !== undefined && !isOrdinary) {
      const isRight = isTrueSide(
        responsibility,
        fault,
        view,
        own.map(({ gateway }) => gateway.msp),
      );
      score.rightSides += Number(isRight);
      score.wrongSides += Number(!isRight && responsibility.side !== 'unknown');
      if (!isRight) {
        note(`SIDE ${name} is ${Object.values(responsibility).join(' ')}`);
      }
    }
    const isHidden = (call: TrueCall) => call.outcome !== 'valid' && call.causes[0] === fault && !isVisible(call, view);
    if (fault !== undefined && incident.isCountPartial !== true && calls.some(isHidden)) {
      score.falseTotals++;
      note(`TOTAL ${name} is not a lower bound`);
    }
  }
  const visible = calls.filter((call) => call.causes.length > 0 && isVisible(call, view));
  const missed = visible.filter((call) => !kept.has(call));
  Object.assign(score, { visible: score.visible + visible.length, kept: score.kept + visible.length - missed.length });
  for (const [kind, some] of Map.groupBy(missed, ({ causes }) => causes.at(-1)!.kind)) {
    const all = visible.filter(({ causes }) => causes.at(-1)!.kind === kind);
    note(`MISSED ${kind}: ${countsOf(some.map(({ outcome }) => outcome))} of ${all.length}`);
  }
}
