import type { Question } from './clue.ts';
import { newMessages } from './newMessages.ts';

export const QUESTIONS: Readonly<Record<string, Question>> = { newMessages };
