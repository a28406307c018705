import type { Question } from './clue.ts';

export const QUESTIONS: Readonly<Record<string, Question>> = {};
