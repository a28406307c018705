import { defineTexts } from './texts/templates.ts';

/** The sources of the list "Worth a look", in the order in which they take their turns. */
export const ENTRY_SOURCES = [
  'changes',
  'rules',
  'habits',
  'participants',
  'payments',
  'transitions',
  'behaviour',
] as const;

export const SOURCE_NAMES = defineTexts('worthALookSources', {
  changes: ['Weakened rules', '被放宽的规则'],
  rules: ['Own rules', '自定义规则'],
  habits: ['Broken habits', '打破的惯例'],
  participants: ['Participants', '参与方'],
  payments: ['Patterns of payments', '转账模式'],
  transitions: ['Rare transitions', '罕见的状态变化'],
  behaviour: ['Unusual behaviour', '异常行为'],
});
