import { isBound } from '#trace/visibility.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Principal } from './principal.ts';
import { ApiProblem, type ProblemCode } from './problems.ts';

const TEXTS = defineTexts('limitedProblem', {
  hidden: ['Either it is hidden from you, or FTL has no record of it.', '该内容对您隐藏，或者 FTL 没有它的记录。'],
  notMonitored: [
    'FTL monitors no node with this name that you may see. It is hidden from you, or not listed in the --operations file.',
    'FTL 监控的节点中，没有您可查看的同名节点。它对您隐藏，或者不在通过 --operations 传给 FTL 的文件中。',
  ],
});

const NONE = TEXTS.hidden();

/** Problems that say that something does not exist, although it may only be hidden. */
const ABSENCES: Partial<Readonly<Record<ProblemCode, Text>>> = {
  trace_not_found: NONE,
  node_not_found: NONE,
  finding_not_found: NONE,
  incident_not_found: NONE,
  channel_not_found: NONE,
  block_not_found: NONE,
  key_not_found: NONE,
  chaincode_not_found: NONE,
  assets_not_found: NONE,
  node_not_monitored: TEXTS.notMonitored(),
};

/** The error as the user may see it. Hidden and nonexistent things give the same error. */
export function errorSeenBy({ visibility }: Pick<Principal, 'visibility'>, error: unknown): unknown {
  if (!(error instanceof ApiProblem) || !isBound(visibility) || error.details.isAboutVisibility === true) {
    return error;
  }
  const detail = ABSENCES[error.code];
  return detail === undefined ? error : new ApiProblem(error.code, { ...error.details, detail });
}
