import type { Command } from 'commander';
import { parseGiven } from '#server/http/ask.ts';
import type { Operation } from '#server/http/operation.ts';
import type { InputIssue } from '#server/http/parseInput.ts';
import { ApiProblem } from '#server/http/problems.ts';
import type { Exact, InputOf, QueryOf, Signature } from '#server/http/signature.ts';
import { issueText } from '../arguments/issueText.ts';

/** The type checker knows only the names of flags, because users type their values. */
export type FlagsOf<O extends Signature> = { readonly [Name in keyof InputOf<O>]: unknown };

/** A command reports invalid flags as an error of usage. A function reports them in its own way. */
type Refusal = Command | ((issues: readonly InputIssue[]) => never);

/**
 * Checks flags as the input of an operation, and ends the command if one is invalid. Call it before the store is opened, so that a mistake
 * is reported at once.
 */
export function checkFlags<O extends Operation & Signature, Given extends FlagsOf<O>>(
  refusal: Refusal,
  operation: O,
  flags: Exact<Given, FlagsOf<O>>,
): InputOf<O> {
  parseFlags<O, Given>(refusal, operation, flags);
  return flags;
}

/** Like `checkFlags`, but returns the parsed query, for a command that calls a function of the operation's handler. */
export function parseFlags<O extends Operation & Signature, Given extends FlagsOf<O>>(
  refusal: Refusal,
  operation: O,
  flags: Exact<Given, FlagsOf<O>>,
): QueryOf<O> {
  try {
    return parseGiven(operation, flags).query;
  } catch (error) {
    const issues = error instanceof ApiProblem ? error.details.issues : undefined;
    if (issues === undefined) {
      throw error;
    }
    return typeof refusal === 'function' ? refusal(issues) : refusal.error(issueText(issues));
  }
}
