import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { NOTICE_MS } from '../checks/durations.ts';
import { certaintyOf, type Hypothesis, spanning } from '../checks/hypothesis.ts';
import type { Answer } from '../clues/clue.ts';
import { describeHarm } from '../harm/describeHarm.ts';
import { isSymptom } from '../model/explains.ts';
import { endOf, groupsOf, overlaps, byTime } from '../signals/time.ts';
import { CERTAINTIES, type Incident } from './incident.ts';
import type { Ties } from './tieTransactions.ts';
import { partsOf } from './briefCause.ts';

const TEXTS = defineTexts('incident.suspicion', { title: ['Suspected: {title}', '疑似：{title}'] });

/** A clue with this score matches both the time and the place of an incident. */
const TELLING_SCORE = 0.6;
/** With this score, the errors also name it, or the harm ended with it. */
const PROVING_SCORE = 0.9;

/** A hypothesis with its ranked clues, and its transactions. */
export interface Examined {
  readonly hypothesis: Hypothesis;
  readonly clues: readonly Answer[];
  readonly ties: Ties;
}

const leadOf = (clues: readonly Answer[]): Answer | undefined =>
  clues.find(({ score, suspicion }) => score >= TELLING_SCORE && suspicion !== undefined);

const doubtOf = ({ hypothesis }: Examined): number => CERTAINTIES.indexOf(certaintyOf(hypothesis));

/** Whether a hypothesis leads to the same suspicion as a better one of the same time. */
function sharesLead(better: Examined, other: Examined): boolean {
  const [own, its] = [leadOf(better.clues), leadOf(other.clues)];
  return (
    own !== undefined &&
    its !== undefined &&
    (doubtOf(other) > 0 || isSymptom(other.hypothesis) || (own.type === 'change' && its.score >= PROVING_SCORE)) &&
    overlaps(
      { from: better.hypothesis.from - NOTICE_MS, to: endOf(better.hypothesis) + NOTICE_MS },
      other.hypothesis,
    ) &&
    JSON.stringify(own.suspicion!.remedy) === JSON.stringify(its.suspicion!.remedy)
  );
}

/** Merges the symptoms that point to the same suspect, although no check has a hypothesis about it. */
export const withCommonLeads = (all: readonly Examined[]): Examined[] =>
  groupsOf(
    all.toSorted((a, b) => doubtOf(a) - doubtOf(b) || b.ties.harmed.length - a.ties.harmed.length),
    sharesLead,
  ).map((group) => group.reduce(joined));

const joined = ({ hypothesis, clues, ties }: Examined, other: Examined): Examined => ({
  hypothesis: spanning(hypothesis, other.hypothesis),
  clues,
  ties: {
    harmed: ties.harmed.concat(other.ties.harmed).toSorted(byTime),
    related: ties.related.concat(other.ties.related),
  },
});

/** What an incident says. Without a cause, it suspects what its best clue suggests. */
export function statementOf({
  hypothesis,
  clues,
}: Examined): Pick<Incident, 'certainty' | 'title' | 'cause' | 'remedy'> {
  const { title, cause, remedy, harm, wouldTell = null } = hypothesis;
  const certainty = certaintyOf(hypothesis);
  const lead = certainty === 'unknown' ? leadOf(clues) : undefined;
  if (lead?.suspicion === undefined) {
    return {
      certainty,
      title: certainty === 'suspected' ? TEXTS.title({ title }) : title,
      cause,
      remedy: wouldTell === null ? remedy : paragraph(wouldTell, remedy),
    };
  }
  const { suspicion, text } = lead;
  return {
    certainty: 'suspected',
    title: suspicion.title === undefined ? title : TEXTS.title({ title: suspicion.title }),
    cause: paragraph(partsOf(suspicion.cause ?? text)[0]!, harm === undefined ? cause : describeHarm(harm)),
    remedy: suspicion.remedy,
  };
}
