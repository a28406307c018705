import type { z } from 'zod';
import { verbatim } from '#trace/texts/phrases.ts';
import { render } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';

/** Chinese translations of the schemas' messages, keyed by the English text, because a schema holds only one language. */
const OWN_MESSAGES = new Map<string, string>();

/** A message for a schema, such as `.refine(isWellFormed, issueMessage(TEXTS.unicode()))`. */
export function issueMessage(text: Text): string {
  const { en, zh } = render(text);
  OWN_MESSAGES.set(en, zh);
  return en;
}

/** Describes invalid input. The English text comes from the schema, or from Zod. */
export const issueText = (issue: z.core.$ZodIssue): Text =>
  verbatim({
    en: issue.message,
    zh: OWN_MESSAGES.get(issue.message) ?? inChinese(issue),
  });

const TYPES: Readonly<Record<string, string>> = {
  string: '文本',
  number: '数字',
  int: '整数',
  boolean: ' true 或 false',
  array: '列表',
  object: '对象',
};
/** The units of values that have a length. Numbers have no unit. */
const UNITS: Readonly<Record<string, string>> = { string: '个字符', array: '项' };

function inChinese(issue: z.core.$ZodIssue): string {
  switch (issue.code) {
    case 'invalid_type':
      return issue.input === undefined ? '缺少此项' : `必须是${TYPES[issue.expected] ?? ` ${issue.expected}`}`;
    case 'too_small': {
      const unit = UNITS[issue.origin];
      if (unit === undefined) {
        return `${issue.inclusive === false ? '必须大于' : '不能小于'} ${issue.minimum}`;
      }
      return issue.minimum === 1 ? '不能为空' : `至少需要 ${issue.minimum} ${unit}`;
    }
    case 'too_big': {
      const unit = UNITS[issue.origin];
      if (unit === undefined) {
        return `${issue.inclusive === false ? '必须小于' : '不能大于'} ${issue.maximum}`;
      }
      return `最多 ${issue.maximum} ${unit}`;
    }
    case 'invalid_value':
      return `必须是以下之一：${issue.values.map(String).join('、')}`;
    case 'invalid_format':
      return issue.format === 'datetime' ? '必须是 ISO 8601 格式的时间，例如 2026-11-21T00:20:43Z' : '格式无效';
    default:
      return '无效';
  }
}
