import type { z } from 'zod';
import type {
  Accusation,
  Clue,
  ErrorGroup,
  Incident,
  Citation,
  RelatedObservation,
} from '#diagnosis/basics/incident.ts';
import { type CauseProof, PROOF_TEXTS } from '#diagnosis/basics/proofKinds.ts';
import { RELATION_TEXTS } from '#diagnosis/basics/relations.ts';
import { causeIdOf } from '#diagnosis/basics/subject.ts';
import { type Responsibility, responsibilityText } from '#diagnosis/basics/responsibility.ts';
import { largestGroups } from '#diagnosis/harm/errorGroups.ts';
import { english, messageOf, render } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Frozen } from '#base/frozen.ts';
import type * as Json from './schemas.ts';
import type { Acknowledged } from '../journal/acknowledgements.ts';
import { type FindingSubject, textOfSubject } from '../journal/subjects.ts';
import { checkCommands } from '#diagnosis/observations/ofMisbehaviour/checkCommands.ts';
import { errorGroupText } from '#diagnosis/wording/errorGroupText.ts';

export type IncidentJson = Frozen<z.infer<typeof Json.Incident>>;
export type IncidentSummaryJson = Frozen<z.infer<typeof Json.IncidentSummary>>;
export type IncidentOfTraceJson = z.infer<typeof Json.IncidentOfTrace>;
/** The keys are the subjects in the form of `textOfSubject`. */
export type Acknowledgements = ReadonlyMap<string, Acknowledged>;

type Sentences<Texts> = { [Name in keyof Texts]: null extends Texts[Name] ? string | null : string };

/** Renders texts for the API: in English, translated under `translations`, and as IDs with values under `texts`. */
export function inLanguages<Texts extends Readonly<Record<string, Text | null>>>(texts: Texts) {
  const rendered = Object.entries(texts).map(([name, text]) => [name, text && render(text)] as const);
  const sentences = (language: 'en' | 'zh') =>
    Object.fromEntries(rendered.map(([name, both]) => [name, both?.[language] ?? null])) as Sentences<Texts>;
  return { ...sentences('en'), translations: { 'zh-CN': sentences('zh') }, texts };
}

export function describeEffect(incident: Incident, effect: IncidentOfTraceJson['effect']): IncidentOfTraceJson {
  const { id, kind, from, to, title, cause, remedy } = incident;
  return { id, kind, effect, from, to, ...inLanguages({ title, cause, remedy }) };
}

function describeAccusation({ proof, ...accusation }: Accusation) {
  return { ...accusation, proof: proof && { ...proof, commands: checkCommands(proof) } };
}

function describeObservation({ at, node, text, records }: Citation) {
  return { at, node, ...messageOf(text), text, records };
}

const describeProof = (proof: CauseProof) => ({ ...proof, ...messageOf(PROOF_TEXTS[proof.kind]()) });

const describeResponsibility = (one: Responsibility) => ({ ...one, ...messageOf(responsibilityText(one)) });

const describeErrors = ({ isOfNode: _isOfNode, ...group }: ErrorGroup) => ({
  ...group,
  ...describeObservation({ ...group, text: errorGroupText(group) }),
});

/** Whether the list has no room for a further group. */
const isFull = (errors: readonly ErrorGroup[]): boolean =>
  errors.length > 0 && largestGroups([...errors, ...errors]).length === errors.length;

const describeRelated = ({ relation, ...observation }: RelatedObservation) => ({
  ...describeObservation(observation),
  relation: { kind: relation, ...messageOf(RELATION_TEXTS[relation]()) },
});

/** Leaves out the parts that the incident's own texts contain. Nobody should act on the candidates of a withdrawn incident. */
function describeCandidates({ title, cause, remedy, candidates = [], isWithdrawn }: Incident) {
  if (isWithdrawn || candidates.length === 0) {
    return [];
  }
  const stated = [title, cause, remedy].map((text) => english(text)).join('\n');
  const ifNew = (text: Text | null) => (text === null || stated.includes(english(text)) ? null : text);
  return candidates.map((one) => {
    const parts = { against: ifNew(one.against), test: ifNew(one.test), remedy: ifNew(one.remedy) };
    const isStated = [ifNew(one.text), ...Object.values(parts)].every((part) => part === null);
    return Object.assign(
      inLanguages({ cause: one.text, ...parts }),
      { isStated },
      one.isUnranked && { isUnranked: true },
    );
  });
}

const summarizeClue = (clue: Clue) => ({
  type: clue.type,
  ...(clue.block !== undefined && { block: clue.block }),
  ...describeObservation(clue),
});

function describeClue({ series, links, ...clue }: Clue) {
  return { ...summarizeClue(clue), ...(series && { series }), ...(links && { links }) };
}

export function currentAcknowledgement(acknowledgements: Acknowledgements, subject: FindingSubject) {
  const entry = acknowledgements.get(textOfSubject(subject))?.valid.at(-1);
  return entry ? { at: entry.at, by: entry.by, verified: entry.verified, note: entry.note ?? null } : null;
}

export function summarizeIncident(incident: Incident, acknowledgements: Acknowledgements): IncidentSummaryJson {
  const { id, kind, area, severity, channel, nodes, from, to, relapses, transactions, title, cause, remedy } = incident;
  const causeId = causeIdOf(incident);
  return {
    id,
    kind,
    ...(causeId !== null && { causeId }),
    area,
    severity,
    ...(incident.isNotice && { isNotice: true }),
    channel,
    nodes,
    certainty: incident.certainty,
    ...(incident.hasGuessInTitle && { hasGuessInTitle: true }),
    ...(incident.proof !== undefined && { proof: describeProof(incident.proof) }),
    place: incident.place,
    ...(incident.responsibility && { responsibility: describeResponsibility(incident.responsibility) }),
    ...(incident.accusation !== undefined && { accusation: describeAccusation(incident.accusation) }),
    from,
    to,
    relapses,
    transactions,
    ...(incident.isCountPartial && { isCountPartial: true }),
    ...inLanguages({ title, cause, remedy }),
    clues: incident.clues?.slice(0, 1).map(summarizeClue) ?? [],
    acknowledgement: currentAcknowledgement(acknowledgements, { type: 'incident', id }),
  };
}

/** Converts an incident to the JSON of the API and the command line. */
export function describeIncident(incident: Incident, acknowledgements: Acknowledgements): IncidentJson {
  const { clues = [], errors = [], observations = [], evidence, lanes, blockTimes } = incident;
  return {
    ...summarizeIncident(incident, acknowledgements),
    ...(incident.isWithdrawn && { isWithdrawn: true }),
    clues: clues.map(describeClue),
    errors: errors.map(describeErrors),
    mayHaveMoreErrors: isFull(errors),
    observations: observations.map(describeRelated),
    candidates: describeCandidates(incident),
    evidence: evidence.map(describeObservation),
    lanes,
    blockTimes,
  };
}
