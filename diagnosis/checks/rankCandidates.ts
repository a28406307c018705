import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { allMembers, type Group, latestOf, membersBy } from '../observations/group.ts';
import { isSymptom, type Observation } from '../observations/observation.ts';
import { explains } from '../relations/explains.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Candidate } from './candidate.ts';

const TEXTS = defineTexts('incident.weigh', {
  rival: ['The evidence fits another explanation equally well: {title}.', '证据同样符合：{title}。'],
});

/** A candidate with the observation that it explains. */
export interface Offer {
  readonly candidate: Candidate;
  readonly observed: Observation;
}

/** What the observation would be if the candidate were its cause. */
export const assuming = ({ candidate, observed }: Offer): Observation => ({
  ...observed,
  kind: candidate.kind ?? observed.kind,
  nodes: candidate.suspects ?? observed.nodes,
  isAmbiguous: (observed.isAmbiguous === true && candidate.isDecisive !== true) || candidate.against !== undefined,
  evidence: observed.evidence.concat(candidate.evidence ?? []),
  ...(candidate.records && { records: (observed.records ?? []).concat(candidate.records) }),
  // A surge of load is the element of a harm only as long as nothing else explains the harm.
  ...(observed.type === 'harm' && { element: {} }),
});

const supportOf = ({ candidate }: Offer): number =>
  candidate.isUnranked ? -1 : Number(candidate.against === undefined);

/**
 * The possible causes of a group, the most likely first. A symptom may also have the cause of one of its harms. If two causes are
 * supported equally well, each is evidence against the other.
 */
export function rankCandidates(timeline: Timeline, group: Group, check: (observed: Group) => readonly Candidate[]) {
  const offersOf = (observed: Group) => check(observed).map((candidate): Offer => ({ candidate, observed }));
  // The cause of one node is not that of all nodes that failed together.
  const own = group.type === 'outage' && membersBy(group, 'together').length > 0 ? [] : offersOf(latestOf(group));
  const ofHarms = (isSymptom(group) ? allMembers(group) : [])
    .flatMap((member) => (member.group.type === 'harm' ? offersOf(member.group) : []))
    .filter((offer) => group.type === 'harm' || explains(timeline, assuming(offer), group) !== null);
  const all = [...own, ...ofHarms.filter((one, n) => isNewKind(one, [...own, ...ofHarms.slice(0, n)]))];
  const decisive = all.find(({ candidate }) => candidate.isDecisive === true && candidate.against === undefined);
  if (decisive !== undefined) {
    return [decisive.candidate];
  }
  const isEffect = (one: Offer) =>
    one.candidate.kind !== undefined &&
    all.some(
      (root) => root !== one && supportOf(root) >= supportOf(one) && explains(timeline, assuming(root), assuming(one)),
    );
  const ranked = all.filter((one) => !isEffect(one)).toSorted((a, b) => supportOf(b) - supportOf(a));
  const [best, next, ...others] = ranked.map(({ candidate }) => candidate);
  if (next?.name == null || supportOf(ranked[0]!) > supportOf(ranked[1]!)) {
    return ranked.map(({ candidate }) => candidate);
  }
  return [{ ...best!, against: paragraph(TEXTS.rival({ title: next.name }), best!.against ?? null) }, next, ...others];
}

/** Several harms of one fault often have the same candidate. */
const isNewKind = ({ candidate: { kind } }: Offer, earlier: readonly Offer[]): boolean =>
  kind !== undefined && earlier.every(({ candidate }) => candidate.kind !== kind);
