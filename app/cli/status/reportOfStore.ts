import type { Command } from 'commander';
import type { Options } from '#app/config/options.ts';
import { FTL_VERSION } from '#app/version.ts';
import { askerFor } from '#server/http/ask.ts';
import type { AnswerOf } from '#server/http/signature.ts';
import { getReport } from '#server/report/routes.ts';
import { checkFlags } from '../api/checkFlags.ts';
import { withAuditApi } from '../api/withAuditApi.ts';
import { periodFlagsOf } from '../arguments/periodFlags.ts';

/** Exits if a flag is invalid, or has a name that the store does not know. */
export function reportOfStore(command: Command, options: Options): Promise<AnswerOf<typeof getReport>> {
  const { organization, language, target, appendix, quotes } = command.opts<Record<string, unknown>>();
  const query = checkFlags(command, getReport, {
    ...periodFlagsOf(command),
    organization,
    language,
    target,
    appendix,
    quotes,
  });
  return withAuditApi(command, options, (context, principal) =>
    askerFor(principal, { ...context, options: { version: FTL_VERSION } })(getReport, query),
  );
}
