import type { Answer } from './clue.ts';

const MIN_SCORE = 0.25;
/** A clue with this score matches both the time and the place of an incident. */
const TELLING_SCORE = 0.6;
/** With this score, the errors also name it, or the harm ended with it. */
const PROVING_SCORE = 0.9;
/** A message has the value of an unusual setting, or the words of a setting that is far from usual. */
const STRIKING_SCORE = 0.85;
/** The words of an error point to a setting with this score. */
const WORDED_SCORE = 0.8;
/** A setting with this score may be the cause of a fault that has a kind of its own. */
const SUSPECT_SCORE = 0.75;
const MAX_CLUES = 8;
/** Each further answer to the same question counts less, so that one question does not crowd out the others. */
const REPETITION_WEIGHT = 0.75;

const byScore = (a: Answer, b: Answer): number => b.score - a.score || a.at - b.at;

/** The best answers to all questions, the best first. */
export function rankClues(answers: readonly Answer[]): Answer[] {
  return [...Map.groupBy(answers.toSorted(byScore), ({ type }) => type).values()]
    .flatMap((alike) => alike.map((answer, index) => ({ answer, weight: answer.score * REPETITION_WEIGHT ** index })))
    .filter(({ weight }) => weight >= MIN_SCORE)
    .toSorted((a, b) => b.weight - a.weight)
    .slice(0, MAX_CLUES)
    .map(({ answer }) => answer);
}

/** The change that most probably started the fault. */
export const provedChange = (clues: readonly Answer[]): Answer | undefined =>
  clues.find(({ type, score, suspicion }) => type === 'change' && score >= PROVING_SCORE && suspicion !== undefined);

const settingAbove = (clues: readonly Answer[], least: number): Answer | undefined =>
  clues.find(({ type, score, suspicion }) => type === 'setting' && score >= least && suspicion !== undefined);

/** The setting that the errors of the fault name. */
export const namedSetting = (clues: readonly Answer[]) => settingAbove(clues, PROVING_SCORE);

/** The setting that fits a fault so well that it is more likely than any guess about a connection. */
export const strikingSetting = (clues: readonly Answer[]) => settingAbove(clues, STRIKING_SCORE);

/** The setting that an error hints at, or in which the node at fault differs strikingly from its twins. */
export const suspectedSetting = (clues: readonly Answer[]) => settingAbove(clues, SUSPECT_SCORE);

/** The clue that an operator would follow first. A setting says more than the message that points to it. */
export const leadOf = (clues: readonly Answer[]): Answer | undefined =>
  provedChange(clues) ??
  settingAbove(clues, WORDED_SCORE) ??
  clues.find(({ score, suspicion }) => score >= TELLING_SCORE && suspicion !== undefined);
