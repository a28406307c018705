import { z } from 'zod';
import { excerptOf } from '#base/excerpt.ts';
import { ParameterIssue } from '../http/schemas.ts';
import { invalidInput } from '../http/problems.ts';
import type { InputIssue } from '../http/parseInput.ts';
import type { Download } from '../http/sendExport.ts';

/** The parameter of every operation that takes a name that depends on the data, such as a channel or a chaincode. */
export const STRICT = {
  strict: z
    .enum(['true', 'false'])
    .describe(
      'Whether a name that no record contains, such as a misspelt channel, is an error (400) instead of a notice',
    )
    .transform((value) => value === 'true')
    .optional(),
};

/** The field of the responses of these operations. */
export const NAME_NOTICES = {
  notices: z
    .array(ParameterIssue)
    .describe(
      'Present if a parameter has a name that no record contains: it is misspelt, or not used yet. `path` is the parameter, and `message` lists the known names',
    )
    .optional(),
};

/**
 * A name may be queried before its first use, so an unknown name is an error only with `strict`.
 * @returns the field `notices` of a response, if there are any
 * @throws ApiProblem `invalid_request` if `strict`
 */
export function noticesOf(
  unknown: readonly InputIssue[],
  strict: boolean | undefined,
): { readonly notices?: readonly InputIssue[] } {
  if (unknown.length > 0 && strict === true) {
    throw invalidInput(unknown, 'query');
  }
  return unknown.length === 0 ? {} : { notices: unknown };
}

const HEADER = 'FTL-Notice';
/** The text is cut, because nginx accepts 4 kB of headers by default, and an encoded character takes up to 9 bytes. */
const MAX_HEADER_TEXT = 300;

/** For the descriptions of files and streams, whose formats have no place for a notice. */
export const NOTICE_HEADER_DESCRIPTION = `If a parameter has a name that no record contains, the header \`${HEADER}\` of the response reports the first such name, and lists the known names. Non-ASCII characters and \`%\` are percent-encoded.`;

/** Like `noticesOf`, for files and streams. @throws ApiProblem `invalid_request` if `strict` */
export function setNoticeHeader(response: Download, unknown: readonly InputIssue[], strict: boolean | undefined): void {
  const [first] = noticesOf(unknown, strict).notices ?? [];
  if (first !== undefined) {
    const text = excerptOf(`${first.path}: ${first.message}`, MAX_HEADER_TEXT).toWellFormed();
    response.set({ [HEADER]: text.replaceAll(/[^ -$&-~]+/g, encodeURIComponent) });
  }
}
