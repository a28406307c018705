import { templateRules } from '#trace/texts/templateRules.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ListValue, Text, TextValue } from '#trace/texts/text.ts';
import type { Citation } from '../basics/incident.ts';
import { type Cause, hasSeveralCauses } from '../causes/findCause.ts';
import { innermostError } from './innermostError.ts';
import type { Report } from './reports.ts';

/** A citation with its time as a number. */
export interface Seen extends Omit<Citation, 'at'> {
  readonly at: number;
}

const TEXTS = defineTexts('incident.evidence', {
  reported: ['{node} reported: “{quote}”', '{node} 报告：“{quote}”'],
  probed: ['A health check of {node} failed: “{quote}”', '对 {node} 的健康检查失败：“{quote}”'],
  quote: ['{node} reported: “{quote}”.', '{node} 报告：“{quote}”。'],
  meaning: ['{node} reported “{quote}”, which can mean: {meaning}', '{node} 报告“{quote}”，其可能的含义是：{meaning}'],
  others: ['{count} others', '另外 {count} 个'],
});

type Quoted = Pick<Report, 'at' | 'node' | 'message' | 'record' | 'source' | 'kind' | 'channel' | 'starter'>;

export function seenIn({ at, node, message, record, source, kind, channel, starter }: Quoted): Seen {
  const values = { node: { node }, quote: { quote: message === '' ? kind : message, by: node } };
  const text = source === 'probe' ? TEXTS.probed(values) : TEXTS.reported(values);
  return { at, node, text, records: [record], about: { channel, starter } };
}

/**
 * The catalogue's explanation, or the quoted message if the catalogue does not know it. Of an ambiguous error only the words are a fact, so
 * they come first.
 */
export function explained(cause: Cause | null, { node, message }: Pick<Report, 'node' | 'message'>): Text {
  const quoted = (quote: string) => ({ node: { node }, quote: { quote, by: node } });
  if (cause === null) {
    return TEXTS.quote(quoted(message));
  }
  return hasSeveralCauses(cause)
    ? TEXTS.meaning({ ...quoted(innermostError(message)), meaning: cause.cause })
    : cause.cause;
}

const meaningIn = templateRules({ meaning: TEXTS.meaning }, { meaning: ({ meaning }) => meaning });

/** The catalogue's words in an explanation, without the quote before them. Any other text stays as it is. */
export const meaningOf = (text: Text): TextValue => meaningIn(text) ?? text;

const MAX_NAMES = 5;

export function nodeList(ids: readonly string[]): ListValue {
  const nodes = ids.map((node) => ({ node }));
  const count = nodes.length - MAX_NAMES + 1;
  return { list: count > 1 ? [...nodes.slice(0, MAX_NAMES - 1), TEXTS.others({ count })] : nodes };
}

export const seenAt = (at: number, node: string | null, text: Text, ...records: string[]): Seen => ({
  at,
  node,
  text,
  records,
});
