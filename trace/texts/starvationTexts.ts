import { defineTexts } from './templates.ts';
import type { Text, TextValue } from './text.ts';

/** What FTL says instead of blaming a node, if a request timed out while FTL itself could not run. */
export const STARVATION_TEXTS = defineTexts('starvation', {
  cannotTell: [
    'FTL’s own machine was too busy to tell the state of {nodes}',
    'FTL 自身所在的机器过于繁忙，无法判断 {nodes} 的状态',
  ],
  remedy: [
    'Check the load and the CPU limit of FTL’s machine or container, and whether FTL was paused.',
    '请检查 FTL 所在机器或容器的负载和 CPU 限制，以及 FTL 是否曾被暂停。',
  ],
  explained: ['{cannotTell}. {remedy}', '{cannotTell}。{remedy}'],
});

/** Says that the state of these nodes is unknown, and what to do. */
export const explainStarvation = (nodes: TextValue): Text =>
  STARVATION_TEXTS.explained({ cannotTell: STARVATION_TEXTS.cannotTell({ nodes }), remedy: STARVATION_TEXTS.remedy() });
