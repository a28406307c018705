import { whoReachesWhom, whomProbesReach } from './linkClues.ts';
import type { Question } from './clue.ts';
import { deviatingMetrics } from './metrics/deviatingMetrics.ts';
import { whatChanged } from './whatChanged.ts';
import { newMessages } from './newMessages.ts';
import { whichSetting } from './settings/whichSetting.ts';

export const QUESTIONS: Readonly<Record<string, Question>> = {
  whoReachesWhom,
  whomProbesReach,
  whatChanged,
  whichSetting,
  newMessages,
  deviatingMetrics,
};
