import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { type Hypothesis, namesCause } from '../hypotheses/hypothesis.ts';
import type { Answer } from '../clues/clue.ts';
import { leadOf, provedChange } from '../clues/rankClues.ts';
import { HARM } from '../hypotheses/ofHarm/texts.ts';
import { isSymptom } from '../hypotheses/explains.ts';
import type { CauseProof } from '../basics/proofKinds.ts';
import { partsOf, stressing } from '../hypotheses/briefCause.ts';
import type { Incident } from '../basics/incident.ts';
import type { Ties } from './tieTransactions.ts';

const TEXTS = defineTexts('incident.suspicion', {
  afterObservation: ['{observed}. Most likely: {guess}', '{observed}。最可能的原因：{guess}'],
  alone: ['Most likely: {guess}', '最可能的原因：{guess}'],
  unproved: ['No record proves this cause.', '没有记录能证实这一原因。'],
});

/** A hypothesis with its proof, its ranked clues, and its transactions. */
export interface Examined {
  readonly hypothesis: Hypothesis;
  readonly proof: CauseProof | null;
  readonly clues: readonly Answer[];
  readonly ties: Ties;
}

type Case = Omit<Examined, 'ties'>;
type Statement = Pick<Incident, 'certainty' | 'title' | 'cause' | 'remedy' | 'nodes' | 'channel'>;

/** Whether the title of the hypothesis names a cause, and does not just say what was seen. */
const isGuess = (hypothesis: Hypothesis): boolean => namesCause(hypothesis) && hypothesis.observed !== 'title';

/** An error that FTL does not know suggests no cause. Other observations do, as refused connections suggest that a node is down. */
const suggestsCause = (hypothesis: Hypothesis): boolean =>
  !isSymptom(hypothesis) && hypothesis.kind !== 'repeated_error';

/** What an incident says. Only a proved cause is its title. Otherwise the title is the observation, and the best guess follows it. */
export function statementOf({ hypothesis, proof, clues }: Case): Statement {
  const { title, cause, remedy, nodes, channel, wouldTell } = hypothesis;
  if (proof !== null) {
    const change = provedChange(clues);
    const isAdded = change !== undefined && change.suspicion!.channel === undefined;
    const told = isAdded ? stressing(cause, reasonOf(change)) : cause;
    return { certainty: 'established', nodes, channel, title, cause: told, remedy };
  }
  // A check that has named the kind of fault gives way only to a change, because a new log message may belong to another fault.
  const lead = isSymptom(hypothesis) ? leadOf(clues) : provedChange(clues);
  // A standstill is explained only by a definite suspect, because every outage of ordering makes nodes log ambiguous errors.
  if (lead !== undefined && (hypothesis.kind !== 'no_leader' || lead.suspicion!.title !== undefined)) {
    return suspecting(hypothesis, lead);
  }
  const test = wouldTell ?? (isGuess(hypothesis) ? TEXTS.unproved() : undefined);
  return {
    certainty: test !== undefined || suggestsCause(hypothesis) ? 'suspected' : 'unknown',
    nodes,
    channel,
    title: titleOf(hypothesis),
    cause,
    remedy: test === undefined ? remedy : paragraph(test, remedy),
  };
}

/** @param suspect replaces the guess of the hypothesis */
function titleOf(hypothesis: Hypothesis, suspect?: Text): Text {
  const { title, observed } = hypothesis;
  if (!isGuess(hypothesis)) {
    return suspect === undefined ? title : TEXTS.afterObservation({ observed: title, guess: suspect });
  }
  const guess = suspect ?? title;
  return typeof observed === 'object'
    ? TEXTS.afterObservation({ observed: observed.title, guess })
    : TEXTS.alone({ guess });
}

const reasonOf = ({ suspicion, text }: Answer): Text => partsOf(suspicion?.cause ?? text)[0]!;

function suspecting(hypothesis: Hypothesis, lead: Answer): Statement {
  const { title, remedy, nodes = hypothesis.nodes, channel = hypothesis.channel } = lead.suspicion!;
  const observed = partsOf(hypothesis.cause).filter(({ id }) => id !== HARM.unknown().id);
  return {
    certainty: 'suspected',
    nodes,
    channel,
    title: titleOf(hypothesis, title),
    cause: paragraph(reasonOf(lead), ...observed),
    remedy,
  };
}
