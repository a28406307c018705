import { z } from 'zod';
import { isObject } from '#base/json.ts';
import { Question } from '#ledger/questions/question.ts';
import { parseDecimal } from '#ledger/tables/decimal.ts';
import { scalarsOf } from '#trace/contents/flatten.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { issueMessage } from '../http/issueTexts.ts';
import { causeOf, unknownFieldText } from '../http/parseInput.ts';
import { invalidInput } from '../http/problems.ts';

const TEXTS = defineTexts('questionParameter', {
  json: [
    'is not valid JSON: {reason}. Use straight double quotes, and no comments',
    '不是有效的 JSON：{reason}。请使用英文直双引号，且不要写注释',
  ],
  rounded: [
    'has more digits than a number in JSON keeps. Put it in quotes',
    '位数超出了 JSON 数字的精度。请为其加上引号',
  ],
  long: ['must have at most {max} characters as JSON', '写成 JSON 后不得超过 {max} 个字符'],
  longer: [
    'must have at most {max} characters as JSON, together with the selectors of its tables',
    '连同各表的选择条件写成 JSON 后不得超过 {max} 个字符',
  ],
  missing: ['is missing', '缺少此项'],
});

/** A question must fit in an address, so that it can be bookmarked. */
const MAX_QUESTION_LENGTH = 8000;
/** The size of a request's body with a question, whose characters may have three bytes each. */
export const QUESTION_BODY_BYTES = 32 << 10;

interface Mistake {
  /** Such as `where[0].is`. Empty for the whole question. */
  readonly place: string;
  readonly text: Text;
}

/** The alternative that the author has most likely meant: the object with the most given fields, or else the one of the value's type. */
function likeliest(options: readonly z.core.$ZodType[], value: unknown): z.core.$ZodType {
  const likeness = (option: z.core.$ZodType) =>
    option instanceof z.ZodObject && isObject(value)
      ? Object.keys(value).filter((name) => Object.hasOwn(option.shape, name)).length
      : Number(
          z
            .safeParse(option, value)
            .error?.issues.every(({ code, path }) => code !== 'invalid_type' || path.length > 0),
        );
  return options.toSorted((a, b) => likeness(b) - likeness(a))[0]!;
}

/** Follows a schema down to each mistake. Zod itself calls a whole alternative invalid, and does not list the fields of a nested object. */
function mistakesIn(schema: z.core.$ZodType, value: unknown, place = ''): Mistake[] {
  const { error } = z.safeParse(schema, value, { reportInput: true });
  if (error === undefined) {
    return [];
  }
  if (value === undefined) {
    return [{ place, text: TEXTS.missing() }];
  }
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodUnion) {
    return mistakesIn(schema instanceof z.ZodUnion ? likeliest(schema.options, value) : schema.unwrap(), value, place);
  }
  if (schema instanceof z.ZodObject && isObject(value)) {
    const known = Object.keys(schema.shape);
    return [...new Set([...Object.keys(value), ...known])].flatMap((name) => {
      const inner = place === '' ? name : `${place}.${name}`;
      return known.includes(name)
        ? mistakesIn(schema.shape[name], value[name], inner)
        : [{ place: inner, text: unknownFieldText(name, known) }];
    });
  }
  const ofElements =
    schema instanceof z.ZodArray && Array.isArray(value)
      ? value.flatMap((one, n) => mistakesIn(schema.element, one, `${place}[${n}]`))
      : [];
  return ofElements.length > 0 ? ofElements : [{ place, text: causeOf(error.issues[0]!) }];
}

function readJson(json: string): { readonly value?: unknown; readonly mistakes: readonly Mistake[] } {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch (error) {
    return { mistakes: [{ place: '', text: TEXTS.json({ reason: (error as SyntaxError).message }) }] };
  }
  const rounded = scalarsOf(json)
    .filter(({ start, text }) => json[start] !== '"' && parseDecimal(text) !== parseDecimal(String(Number(text))))
    .map(({ place }) => ({ place, text: TEXTS.rounded() }));
  return { value, mistakes: rounded.length > 0 ? rounded : mistakesIn(Question, value) };
}

/** A question that FTL stores. It must fit in an address too, because pages link to it. */
export const KeptQuestion = Question.refine(
  (question) => JSON.stringify(question).length <= MAX_QUESTION_LENGTH,
  issueMessage(TEXTS.long({ max: MAX_QUESTION_LENGTH })),
);

/** A settled question has grown by its selectors, and the journal could not read one that is too long. @throws ApiProblem */
export function keptQuestion(settled: Question): Question {
  const { data } = KeptQuestion.safeParse(settled);
  if (data === undefined) {
    throw invalidInput([{ path: 'question', ...messageOf(TEXTS.longer({ max: MAX_QUESTION_LENGTH })) }], 'body');
  }
  return data;
}

/** A question in a parameter. Each of its issues names the place and the cause. */
export const QuestionParameter = z
  .string()
  .max(MAX_QUESTION_LENGTH)
  .transform((json, context): unknown => {
    const { value, mistakes } = readJson(json);
    for (const { place, text } of mistakes) {
      context.addIssue({ code: 'custom', path: place === '' ? [] : [place], params: { text } });
    }
    return value;
  })
  .pipe(Question)
  .describe('The question as JSON');
