import { z } from 'zod';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { issueText } from './issueTexts.ts';
import { unknownText } from './unknownText.ts';

const TEXTS = defineTexts('parseInput', {
  empty: ['must not be empty', '不能为空'],
  unknown: ['is unknown', '未知'],
  unknownValue: ['“{value}” is unknown', '“{value}”未知'],
});

export interface InputIssue {
  /** The parameter, or the field of a body. */
  readonly path: string;
  readonly message: string;
  /** The message in other languages, by language tag. */
  readonly translations?: { 'zh-CN': string };
}

/** Lists whose values may contain commas, so that only repeating the parameter adds a value. */
export const REPEATED = new WeakSet<z.ZodType>();

const MAX_ISSUES = 20;
const MAX_MESSAGE = 1024;

/**
 * Parses input with a schema. For an unknown value or name, the message lists the known ones. A parameter with several values is
 * repeated or comma-separated.
 */
export function parseInput<S extends z.ZodType>(
  schema: S,
  given: object,
): { readonly data: z.output<S> } | { readonly issues: readonly InputIssue[] } {
  const input = withLists(schema, given);
  // Empty values are refused, because `block=` would be read as block 0.
  const empty = Object.entries(input).filter(([, text]) => text === '' || (Array.isArray(text) && text.includes('')));
  const issues: InputIssue[] = empty.map(([path]) => ({
    path,
    ...messageOf(TEXTS.empty()),
  }));
  const result = schema.safeParse(input, { reportInput: true });
  for (const issue of result.error?.issues ?? []) {
    for (const { path, message, translations } of describeIssue(schema, issue)) {
      if (issues.length < MAX_ISSUES && !empty.some(([other]) => other === path)) {
        issues.push({
          path: path.slice(0, 128),
          message: message.slice(0, MAX_MESSAGE),
          ...(translations && { translations: { 'zh-CN': translations['zh-CN'].slice(0, MAX_MESSAGE) } }),
        });
      }
    }
  }
  return issues.length > 0 || !result.success ? { issues } : { data: result.data };
}

function describeIssue(schema: z.ZodType, issue: z.core.$ZodIssue): InputIssue[] {
  if (issue.code === 'unrecognized_keys') {
    const known = Object.keys(fieldsOf(schema));
    return issue.keys.map((path) => ({
      path,
      ...messageOf(unknownFieldText(path, known)),
    }));
  }
  const path = issue.path.filter((part) => typeof part === 'string').join('.');
  return [{ path, ...messageOf(causeOf(issue)) }];
}

export const unknownFieldText = (name: string, known: readonly string[]): Text =>
  unknownText(TEXTS.unknown(), name, known);

/** What is wrong with a value. A custom issue can give the `known` values, or its own `text`, in its `params`. */
export function causeOf(issue: z.core.$ZodIssue): Text {
  const params: { readonly known?: unknown; readonly text?: Text } = (issue.code === 'custom' && issue.params) || {};
  const values = issue.code === 'invalid_value' ? issue.values : params.known;
  return Array.isArray(values) && typeof issue.input === 'string'
    ? unknownText(unknownValue(issue.input), issue.input, values.map(String))
    : (params.text ?? issueText(issue));
}

const unknownValue = (given: string) => TEXTS.unknownValue({ value: given.slice(0, 64) });

function withLists(schema: z.ZodType, given: object): object {
  const read = Object.entries(fieldsOf(schema)).flatMap(([name, field]) => {
    const list = listOf(field);
    const value: unknown = Object.getOwnPropertyDescriptor(given, name)?.value;
    if (list === null || value === undefined) {
      return [];
    }
    const isSplit = !REPEATED.has(list);
    return [[name, [value].flat().flatMap((one) => (isSplit && typeof one === 'string' ? one.split(',') : [one]))]];
  });
  return read.length === 0 ? given : { ...given, ...Object.fromEntries(read) };
}

function fieldsOf(schema: z.ZodType): Readonly<Record<string, unknown>> {
  return schema instanceof z.ZodObject ? schema.shape : {};
}

function listOf(field: unknown): z.ZodArray | null {
  const inner = field instanceof z.ZodOptional ? field.unwrap() : field;
  return inner instanceof z.ZodArray ? inner : null;
}
