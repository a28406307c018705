import type { z } from 'zod';
import { errorGroupText } from '#diagnosis/incidents/errorGroupText.ts';
import type { Accusation, Clue, ErrorGroup, Incident, Observation } from '#diagnosis/basics/incident.ts';
import { type CauseProof, PROOF_TEXTS } from '#diagnosis/basics/proofKinds.ts';
import { checkCommands } from '#diagnosis/checks/misbehaviour/checkCommands.ts';
import { messageOf, render } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Frozen } from '#base/frozen.ts';
import type * as Json from './schemas.ts';
import type { Acknowledged } from '../journal/acknowledgements.ts';
import { type FindingSubject, textOfSubject } from '../journal/subjects.ts';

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

function describeObservation({ at, node, text, records }: Observation) {
  return { at, node, ...messageOf(text), text, records };
}

const describeProof = (proof: CauseProof) => ({ ...proof, ...messageOf(PROOF_TEXTS[proof.kind]()) });

const describeErrors = (group: ErrorGroup) => ({
  ...group,
  ...describeObservation({ ...group, text: errorGroupText(group) }),
});

const summarizeClue = (clue: Clue) => ({ type: clue.type, ...describeObservation(clue) });

function describeClue({ series, links, ...clue }: Clue) {
  return { ...summarizeClue(clue), ...(series && { series }), ...(links && { links }) };
}

export function currentAcknowledgement(acknowledgements: Acknowledgements, subject: FindingSubject) {
  const entry = acknowledgements.get(textOfSubject(subject))?.valid.at(-1);
  return entry ? { at: entry.at, by: entry.by, verified: entry.verified, note: entry.note ?? null } : null;
}

export function summarizeIncident(incident: Incident, acknowledgements: Acknowledgements): IncidentSummaryJson {
  const { id, kind, area, severity, channel, nodes, from, to, relapses, transactions, title, cause, remedy } = incident;
  return {
    id,
    kind,
    area,
    severity,
    channel,
    nodes,
    certainty: incident.certainty,
    ...(incident.proof !== undefined && { proof: describeProof(incident.proof) }),
    place: incident.place,
    ...(incident.accusation !== undefined && { accusation: describeAccusation(incident.accusation) }),
    from,
    to,
    relapses,
    transactions,
    ...inLanguages({ title, cause, remedy }),
    clues: incident.clues?.slice(0, 1).map(summarizeClue) ?? [],
    acknowledgement: currentAcknowledgement(acknowledgements, { type: 'incident', id }),
  };
}

/** Converts an incident to the JSON of the API and the command line. */
export function describeIncident(incident: Incident, acknowledgements: Acknowledgements): IncidentJson {
  const { clues = [], errors = [], evidence, lanes, blockTimes } = incident;
  return {
    ...summarizeIncident(incident, acknowledgements),
    ...(incident.isWithdrawn && { isWithdrawn: true }),
    clues: clues.map(describeClue),
    errors: errors.map(describeErrors),
    evidence: evidence.map(describeObservation),
    lanes,
    blockTimes,
  };
}
