import { hash } from 'node:crypto';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Signals } from '../hypotheses/check.ts';
import { countEffects, listsOf, type TiedIncident } from './stored/storedIncident.ts';
import { missingTraffic } from '../hypotheses/ofHarm/describeHarm.ts';
import { errorGroupsOf } from '../harm/errorGroups.ts';
import { findHarms } from '../harm/findHarms.ts';
import { placeAt } from '../harm/place.ts';
import { weigh } from './weigh.ts';
import type { Hypothesis } from '../hypotheses/hypothesis.ts';
import { type Seen, seenAt } from '../signals/seen.ts';
import { uniqueIds } from '../basics/distinct.ts';
import type { IncidentEvidence } from '../signals/evidence.ts';
import { byTime, isoOf, laterEnd } from '../signals/time.ts';
import { Timeline } from '../signals/timeline.ts';
import type { Clue, Incident, IncidentReport, Observation } from '../basics/incident.ts';
import { CHECKS } from '../checks/checks.ts';
import type { Scene, Answer } from '../clues/clue.ts';
import { QUESTIONS } from '../clues/questions.ts';
import { rankClues } from '../clues/rankClues.ts';
import { proofOf } from '../proofs/proofOf.ts';
import { lanesOf } from './lanes.ts';
import { outagesOf } from '../outages/outages.ts';
import { withoutEarlyCalls } from '../checks/requests/deployments.ts';
import { readTransactions } from '../signals/readTransaction.ts';
import { affectedOf, type Ties, tieTransactions } from './tieTransactions.ts';
import { type Examined, statementOf } from './statement.ts';
import { briefCause, partsOf } from '../hypotheses/briefCause.ts';
import { withCommonSuspects } from './commonSuspects.ts';
import { isOnlyReported } from '../signals/troubledTransaction.ts';
import { unreachableGateways } from './unreachableGateways.ts';

const TEXTS = defineTexts('incident.remedy', {
  resubmit: ['Submit the lost transactions again.', '请重新提交丢失的交易。'],
});

/** Finds the causes of what went wrong. Pure: the order in which the records arrived does not matter. */
export function deriveIncidents(evidence: IncidentEvidence): IncidentReport {
  const failedChecks = new Map<string, unknown>();
  // A defect in one check must not hide what the others find.
  function attempt<T>(name: string, run: () => T): T | null {
    try {
      return run();
    } catch (error) {
      failedChecks.set(name, error);
      return null;
    }
  }
  const confirmed = evidence.transactions.filter((one) => !isOnlyReported(one));
  const timeline = new Timeline({ ...evidence, transactions: confirmed });
  const read = readTransactions(confirmed, timeline.names);
  const transactions = attempt('deployments', () => withoutEarlyCalls(timeline, read)) ?? read;

  const signals = {
    timeline,
    transactions,
    outages: attempt('outages', () => outagesOf(timeline)) ?? [],
    harms: attempt('harms', () => findHarms(timeline, transactions)) ?? [],
  };
  const offered = Object.entries(CHECKS).flatMap(([name, check]) => {
    const guarded = (one: Hypothesis): Hypothesis => ({ ...one, fit: (call) => attempt(name, () => one.fit(call)) });
    return attempt(name, () => check(signals).map(guarded)) ?? [];
  });
  const questions = Object.entries(QUESTIONS).map(([name, question]) => {
    const ask = attempt(name, () => question(signals));
    return (scene: Scene) => attempt(name, () => ask?.(scene)) ?? [];
  });
  const examine = (hypotheses: readonly Hypothesis[]): Examined[] =>
    [...tieTransactions(hypotheses, transactions)]
      .filter(([{ ifHarmless }, { harmed }]) => ifHarmless !== 'drop' || harmed.length > 0)
      .map(([hypothesis, ties]) => {
        const scene = sceneOf(timeline, hypothesis, ties);
        const proof = attempt('proofs', () => proofOf(signals, hypothesis));
        return { hypothesis, proof, ties, clues: rankClues(questions.flatMap((ask) => ask(scene))) };
      });
  const examined = attempt('weigh', () => withCommonSuspects(examine(weigh(signals, offered)))) ?? [];
  const found = examined.flatMap((one) => attempt(one.hypothesis.kind, () => incidentOf(signals, one)) ?? []);
  const [reported, ofNodes] = [evidence.transactions.filter(isOnlyReported), found.map(({ incident }) => incident)];
  return {
    at: isoOf(evidence.at),
    isLive: evidence.followedSince !== null,
    ...listsOf(found.concat(attempt('gateways', () => unreachableGateways(timeline, reported, ofNodes)) ?? [])),
    ...(failedChecks.size > 0 && { failedChecks }),
  };
}

/** Locates an incident. The nodes that the hypothesis names take precedence over the place of the observed harm. */
export function placeOf(timeline: Timeline, { harm, nodes, area, kind, element }: Hypothesis): Incident['place'] {
  if (element?.organization !== undefined) {
    const stage = kind === 'organization_absent' || kind === 'policy_changed' ? 'endorse' : (harm?.place.stage ?? null);
    return { ...placeAt(timeline, null, [], element.organization), stage };
  }
  // The holder of a certificate may be a client, whose name other organisations must not see.
  const named = nodes.filter(
    (id) => timeline.names.kindOf(id) !== 'client' && timeline.nodes.some((node) => node.id === id),
  );
  const isOrdering = area === 'ordering' && named.every((id) => timeline.isOrderer(id));
  const { stage = isOrdering ? 'order' : null } = harm?.place ?? {};
  // If a whole node fails, every chaincode is affected, so the incident names none.
  const isOfNode = kind.startsWith('node_') || kind.startsWith('state_database_');
  const chaincode = isOfNode ? null : (element?.chaincode ?? harm?.place.chaincode ?? null);
  // A peer that waited for the ordering service is not the place of that service's fault.
  const waited = isOrdering && harm?.place.nodes.some((id) => timeline.names.kindOf(id) === 'peer');
  return (named.length === 0 && !waited ? harm?.place : null) ?? { ...placeAt(timeline, stage, named), chaincode };
}

const asObserved = (hypothesis: Hypothesis): Hypothesis =>
  typeof hypothesis.observed === 'object' ? { ...hypothesis, nodes: hypothesis.observed.nodes } : hypothesis;

function sceneOf(timeline: Timeline, hypothesis: Hypothesis, { harmed }: Ties): Scene {
  const { from, to, channel, nodes, affectedNodes = [], evidence } = hypothesis;
  const place = placeOf(timeline, hypothesis);
  const failing = harmed.flatMap(({ errors }) => errors.flatMap(({ by, called }) => [by, called]));
  const involved = [nodes, place.nodes, affectedNodes, evidence.map(({ node }) => node), failing];
  return { from, to, channel, place, involved: new Set(uniqueIds(involved.flat())), transactions: harmed };
}

const clueOf = ({ score: _score, suspicion: _suspicion, ...clue }: Answer): Clue => ({ ...clue, at: isoOf(clue.at) });

function incidentOf({ timeline, outages }: Signals, examined: Examined): TiedIncident {
  const { hypothesis, proof, ties, clues } = examined;
  const { harmed, related } = ties;
  const { kind, area, severity, channel, nodes, accusation, from, waitingSince, relapses = 0 } = hypothesis;
  const to = hypothesis.openUntil === undefined ? hypothesis.to : laterEnd(hypothesis.to, hypothesis.openUntil);
  const statement = statementOf(examined);
  const missing = missingTraffic(timeline, hypothesis);
  const isPlanned = hypothesis.ifHarmless === 'warn' && harmed.length === 0;
  const isOpenError = to === null && !isPlanned && severity === 'error';
  const { cause, details } = briefCause(paragraph(statement.cause, missing));
  const affected = affectedOf(ties);
  const transactions = countEffects(affected);
  const errors = errorGroupsOf(harmed);
  // Later evidence may change the diagnosis of a node's outage. The ID must stay the same, so it depends only on the node.
  const subject = hypothesis.subject ?? ('outage' in hypothesis ? nodes[0] : `${kind} ${channel} ${nodes[0]}`);
  // A clue has its own limits of visibility, so its words must not become evidence.
  const ownDetails = details.filter((text) => !clues.some((clue) => partsOf(clue.text).includes(text)));
  const incident: Incident = {
    id: hash('sha256', `${subject}\0${from}`).slice(0, 12),
    kind,
    area,
    severity: isPlanned ? 'warning' : severity,
    ...(accusation !== undefined && { accusation }),
    from: isoOf(waitingSince === undefined ? from : Math.min(from, waitingSince, harmed[0]?.at ?? from)),
    to: to === null ? null : isoOf(Math.max(from, to)),
    relapses,
    ...statement,
    ...(proof !== null && { proof }),
    place: placeOf(timeline, proof === null ? asObserved(hypothesis) : hypothesis),
    cause,
    ...(transactions.lost > 0 && { remedy: paragraph(statement.remedy, TEXTS.resubmit()) }),
    transactions,
    ...(isOpenError && (missing !== null || hypothesis.harm !== undefined) && { hasUncountedHarm: true }),
    ...(errors.length > 0 && { errors }),
    evidence: selectEvidence(hypothesis, ownDetails),
    clues: rankClues(clues).map(clueOf),
    ...lanesOf(timeline, hypothesis, outages),
  };
  return { incident, affected, related };
}

const MAX_EVIDENCE = 20;
/** How many observations of one node with the same wording are kept as evidence. */
const MAX_REPEATS = 2;

/** Drops repeated observations, and keeps only the beginning and the end of a long list. @param evidence sorted by time */
export function withoutRepetitions<T extends Pick<Seen, 'node' | 'text'>>(evidence: readonly T[]): T[] {
  const counts = new Map<string, number>();
  const distinct = evidence.filter(({ node, text }) => {
    const key = `${node} ${JSON.stringify(text).replace(/\d+/g, '').slice(0, 300)}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return counts.get(key)! <= MAX_REPEATS;
  });
  return distinct.length <= MAX_EVIDENCE ? distinct : [...distinct.slice(0, MAX_EVIDENCE - 6), ...distinct.slice(-6)];
}

function selectEvidence({ evidence, from }: Hypothesis, details: readonly Text[]): Observation[] {
  // Remove duplicates, which occur when one record is evidence of both an incident and its consequence.
  const distinct = new Map(evidence.map((one) => [JSON.stringify([one.at, one.node, one.records, one.text]), one]));
  return withoutRepetitions([...distinct.values()].toSorted(byTime))
    .concat(details.map((text) => seenAt(from, null, text)))
    .toSorted(byTime)
    .map(({ at, node, text, records, about }) =>
      Object.assign({ at: isoOf(at), node, text, records }, about && { about }),
    );
}
