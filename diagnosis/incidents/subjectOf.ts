import { wordsWithoutNumbers } from '#base/wordsWithoutNumbers.ts';
import { failedCollection } from '#trace/record/probe.ts';
import type { Standstill } from '../basics/standstill.ts';
import type { IncidentSubject } from '../basics/subject.ts';
import type { Cause } from '../causes/findCause.ts';
import type { FactType } from '../observations/facts.ts';
import type { Group } from '../observations/group.ts';
import { factOf } from '../observations/observation.ts';
import { clearestOf, withRelapses } from '../observations/ofErrors/errorEpisodes.ts';
import { changeBehind } from '../observations/ofErrors/settings.ts';
import { reasonOf } from '../observations/ofNodes/outageCase.ts';
import type { Judgement } from '../proofs/judge.ts';
import type { Timeline } from '../signals/timeline.ts';

type Subjects = { readonly [Type in FactType]?: (group: Group<Type>) => IncidentSubject };

/** A known error is one fault on all nodes that report it. */
const ofError = (cause: Cause | null, message: string, nodes: readonly string[]): IncidentSubject =>
  cause === null
    ? { type: 'error', cause, details: { nodes: nodes.toSorted(), message: wordsWithoutNumbers(message) } }
    : { type: 'error', cause: cause.id };

const ofCalls = (effect: string, step: string | null, nodes: readonly string[]): IncidentSubject => ({
  type: 'calls',
  effect,
  step,
  details: { nodes: nodes.toSorted() },
});

/** Of the other types of observations, the incident's kind, channel and nodes say all. */
const SUBJECTS: Subjects = {
  errors(group) {
    const { cause, report } = clearestOf(withRelapses(group).fact.errors);
    return ofError(cause, report.message, group.main.affectedNodes!);
  },
  warnings: ({ fact: { lines }, main: { error, nodes } }) =>
    error?.id === undefined ? ofError(null, lines[0]!.report.message, nodes) : { type: 'error', cause: error.id },
  counter: ({ fact, main }) => ofError(null, fact.selector, main.nodes),
  denial: ({ fact: { report } }) => ({
    type: 'error',
    cause: reasonOf(report)?.id ?? null,
    details: { nodes: [report.node] },
  }),
  harm({ fact: { harm, reason } }) {
    if (reason !== null) {
      return { type: 'error', cause: reason.id };
    }
    const calls = ofCalls(harm.effect, harm.step, harm.place.nodes);
    return harm.outcome.endsWith('READ_CONFLICT') ? { type: 'conflict', details: { ...calls.details } } : calls;
  },
  untraced: ({ fact, main }) => ofCalls(main.kind === 'transactions_slow' ? 'slow' : 'rejected', null, fact.gateways),
  conflicts: ({ fact: { namespace, key } }) => ({
    type: 'conflict',
    details: { chaincode: namespace, ...(key !== null && { key }) },
  }),
  change({ fact: { blames } }) {
    const { element, chaincode, nodes } = blames[0]!.change;
    return { type: 'change', details: { element, ...(chaincode && { chaincode }), ...(nodes && { nodes }) } };
  },
  links: ({ fact: { pattern } }) => ({
    type: 'link',
    pattern: pattern.name,
    details: { nodes: pattern.nodes.toSorted() },
  }),
  probe({ fact: { failure }, main: { nodes } }) {
    const [{ chaincode }, collection] = [failure.answer, failedCollection(failure.answer)];
    const details = { nodes: nodes.toSorted(), ...(chaincode && { chaincode }), ...(collection && { collection }) };
    return { type: 'probe', topic: failure.topic, details };
  },
};

const observedSubject = <Type extends FactType>(group: Group<Type>) => SUBJECTS[group.type]?.(group);

/** Equal symptoms are different faults if different causes are suspected. */
export function subjectOf(group: Group, { proof, lead }: Judgement): IncidentSubject | undefined {
  const subject = observedSubject(group);
  const guess = proof === null ? lead?.suspicion : undefined;
  return subject && guess?.name ? { ...subject, details: { ...subject.details, suspect: guess.id } } : subject;
}

/** The standstills that a group's fault caused, or that its main observation is. */
export function standstillsOf(group: Group): readonly Standstill[] {
  const isNeverLed = group.standstills === undefined && factOf(group, 'leaderless')?.hasNeverHadOne === true;
  return isNeverLed ? [{ channel: group.main.channel!, state: 'never_led' }] : (group.standstills ?? []);
}

/** The blocks of the changes on a channel that the calls, the errors or the leading clue point to. */
export function blamedBlocksOf(
  timeline: Timeline,
  group: Group,
  { lead }: Judgement,
  channel: string | null,
): number[] {
  const changes = [
    ...(factOf(group, 'change')?.blames.map(({ change }) => change) ?? []),
    group.type === 'errors' ? changeBehind(timeline, withRelapses(group as Group<'errors'>)) : undefined,
    lead && { channel: lead.about?.channel, block: lead.block },
  ];
  return [...new Set(changes.flatMap((one) => (one?.channel === channel ? (one.block ?? []) : [])))];
}
