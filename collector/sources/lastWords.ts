import { errorsIn } from '#diagnosis/causes/errorsIn.ts';
import { findCause } from '#diagnosis/causes/findCause.ts';
import { excerptOf } from '#base/excerpt.ts';
import { render } from '#trace/texts/render.ts';
import { redactQuote } from '#trace/record/redactQuote.ts';
import { isCommandError, isCrash } from '../decoders/fabricLog/rules/panic.ts';

const MAX_QUOTE = 400;

export const isLastWords = (line: string): boolean => isCrash(line) || isCommandError(line);

/** Describes the error of a program that exited before it logged a timestamp. Without a time it cannot be a record. */
export function describeLastWords(line: string): string {
  const cause = findCause(line);
  const meaning = cause === null ? '' : ` ${render(cause.cause).en} ${render(cause.remedy).en}`;
  return `only an error without a timestamp: “${excerptOf(redactQuote(line.trim()), MAX_QUOTE)}”.${meaning}`;
}

/** A further sentence about a log that gives no records. Empty if the catalogue knows none of its errors. */
export function describeKnownError(lines: readonly string[]): string {
  const [error] = errorsIn(lines.join('\n')).errors;
  return error === undefined
    ? ''
    : `. It reports: ${render(error.cause.title).en}. Pipe it into \`ftl explain\` for the remedy`;
}
