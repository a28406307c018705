import type { CaseStep } from '#ledger/cases/answers.ts';
import { caseTexts } from './texts.ts';

export const stepKey = ({ channel, block, txIndex }: CaseStep): string => `${channel} ${block} ${txIndex}`;

export const callOf = (step: CaseStep): string => [step.chaincode, step.function].filter(Boolean).join('.');

/** Null for a valid step that did more than rewrite a list. */
export const outcomeNote = ({ code, isUnchanged }: CaseStep): string | null => {
  if (code === 'VALID') {
    return isUnchanged ? caseTexts.text('unchanged') : null;
  }
  return code === null ? caseTexts.text('unvalidated') : caseTexts.text('invalid', { code });
};
