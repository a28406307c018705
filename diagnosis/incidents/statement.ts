import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { certaintyOf, type Hypothesis } from '../checks/hypothesis.ts';
import type { Answer } from '../clues/clue.ts';
import { isSymptom } from '../model/explains.ts';
import type { Incident } from './incident.ts';
import type { Ties } from './tieTransactions.ts';
import { partsOf, stressing } from './briefCause.ts';
import { leadOf, provedChange } from '../clues/rankClues.ts';
import { HARM } from '../harm/texts.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('incident.suspicion', { title: ['Suspected: {title}', '疑似：{title}'] });

/** A hypothesis with its ranked clues, and its transactions. */
export interface Examined {
  readonly hypothesis: Hypothesis;
  readonly clues: readonly Answer[];
  readonly ties: Ties;
}

type Statement = Pick<Incident, 'certainty' | 'title' | 'cause' | 'remedy' | 'nodes' | 'channel'>;

/** What an incident says. Without a proved cause, it suspects what its best clue suggests. */
export function statementOf({ hypothesis, clues }: Pick<Examined, 'hypothesis' | 'clues'>): Statement {
  const { title, cause, remedy, nodes, channel, wouldTell } = hypothesis;
  const certainty = certaintyOf(hypothesis);
  const lead = isSymptom(hypothesis) ? leadOf(clues) : provedChange(clues);
  // A channel without a leader is a proved fault, which only a definite suspect can improve on.
  if (lead !== undefined && (certainty !== 'established' || (isSymptom(hypothesis) && lead.suspicion?.title))) {
    return suspecting(hypothesis, lead);
  }
  return {
    certainty,
    nodes,
    channel,
    title: certainty === 'suspected' ? TEXTS.title({ title }) : title,
    cause: lead?.type === 'change' && lead.suspicion!.channel === undefined ? stressing(cause, reasonOf(lead)) : cause,
    remedy: wouldTell === undefined ? remedy : paragraph(wouldTell, remedy),
  };
}

const reasonOf = ({ suspicion, text }: Answer): Text => partsOf(suspicion?.cause ?? text)[0]!;

function suspecting(hypothesis: Hypothesis, lead: Answer): Statement {
  const { title, remedy, nodes = hypothesis.nodes, channel = hypothesis.channel } = lead.suspicion!;
  const observed = partsOf(hypothesis.cause).filter(({ id }) => id !== HARM.unknown().id);
  return {
    certainty: 'suspected',
    nodes,
    channel,
    // The title must still say that a channel cannot work.
    title: title === undefined || hypothesis.severity === 'critical' ? hypothesis.title : TEXTS.title({ title }),
    cause: paragraph(reasonOf(lead), ...observed),
    remedy,
  };
}
