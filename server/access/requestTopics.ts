import type { Response } from 'express';
import { type OperationFields, type Topics, topicsOf } from '#trace/auditTopics.ts';

/** The input of the operations that a request has called so far. An MCP tool can call several. */
export const callsOf = (response: Response): OperationFields[] =>
  (response.locals['operationFields'] ??= []) as OperationFields[];

/** What a request is about, for its entry in the audit trail. */
export function topicsOfRequest(response: Response): Topics {
  const tool = (response.locals['toolCall'] as { name: string } | undefined)?.name;
  return topicsOf([{ path: '', fields: { tool } }, ...callsOf(response)]);
}
