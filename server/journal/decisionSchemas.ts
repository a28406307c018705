import { z } from 'zod';
import type { Decided } from '#store/journal.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { hasRole, type Principal } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';

const TEXTS = defineTexts('decisionSchemas', {
  decidedMeanwhile: [
    'The latest entry is by {by}. Read it in the history, then decide again.',
    '最新一条记录由 {by} 作出。请先查看历史记录，再作决定。',
  ],
});

export const LONGEST_NAME = 100;
export const LONGEST_NOTE = 2000;

/** The fields of a request body that records a decision. */
export const By = z.string().trim().min(1).max(LONGEST_NAME).optional().meta({
  description:
    'The name of the person who decides. Required unless the server authenticates its users, whose names take precedence',
  example: 'Ann Meyer',
});
export const Note = z.string().trim().max(LONGEST_NOTE).optional().meta({ description: 'The reason for the decision' });

export const Seen = z.string().nullable().optional().meta({
  description:
    '`at` of the latest entry in the history that the person has seen; null for none. If a later entry exists, nothing is recorded, and the response is `decided_meanwhile`. Default: do not check',
});

/** @throws ApiProblem `decided_meanwhile` if the person has not seen the latest entry */
export function requireSeen(history: readonly Decided[] | undefined, seen: string | null | undefined): void {
  const latest = history?.at(-1);
  if (seen !== undefined && latest !== undefined && latest.at !== seen) {
    throw new ApiProblem('decided_meanwhile', {
      detail: TEXTS.decidedMeanwhile({ by: latest.by }),
    });
  }
}

/** Who decided something, and when. */
export const DecidedBy = {
  at: z.iso.datetime(),
  by: z.string(),
  verified: z.boolean().meta({
    description: 'Whether the server authenticated the person. Otherwise, `by` is the name that somebody typed',
  }),
};

/** Whether this client may record decisions, and under which name. */
export const Decider = z.object({
  mayDecide: z.boolean().meta({ description: 'Whether this client may record decisions' }),
  name: z.string().nullable().meta({
    description: 'The authenticated name under which its decisions are recorded; null if `by` has to name the person',
  }),
});

export function deciderOf({ role, name, isAnonymous }: Principal): z.infer<typeof Decider> {
  return { mayDecide: hasRole(role, 'operator'), name: isAnonymous === true ? null : name };
}
