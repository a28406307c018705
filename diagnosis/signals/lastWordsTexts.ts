import { wordingOf } from '#trace/texts/mapValues.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

export const LAST_WORDS_TEXTS = defineTexts('incident.lastWords', {
  seen: ['A chaincode of {node} printed: “{quote}”', '{node} 的一个链码输出了：“{quote}”'],
  reason: ['The chaincode’s last words were “{quote}”.', '链码最后的输出为“{quote}”。'],
  test: ['Read the chaincode’s output before {time}.', '请查看链码在 {time} 之前的输出。'],
});

const SEEN = wordingOf(LAST_WORDS_TEXTS.seen({ node: '', quote: '' }));

/** Whether a citation quotes a chaincode's output, and not a node. */
export const isLastWords = (text: Text): boolean => wordingOf(text) === SEEN;
