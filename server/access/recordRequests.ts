import type { Request, RequestHandler, Response } from 'express';
import { MCP_PATH } from '../http/mcpPath.ts';
import { contentsUses, exportedParameters } from '../http/soughtContents.ts';
import { gateResponse } from '../http/transport/holdResponse.ts';
import type { Access } from './access.ts';
import type { AuditAction, ExportedEntries } from './auditTrail.ts';
import { recordContents } from './recordContents.ts';
import { topicsOfRequest } from './requestTopics.ts';
import { TOKEN_PREFIX } from './tokens.ts';

const READING = new Set(['GET', 'HEAD', 'OPTIONS']);
const LONGEST_INPUT = 1000;
/** Statuses of requests that cannot have changed anything. */
const UNCHANGED = new Set([401, 404, 405]);

/**
 * Records requests in the audit trail: exports before their first byte, refused requests and changes before their answer. A server
 * that is killed has therefore recorded every request that it answered.
 *
 * @param selfRecorded routes of the operations that record their own changes, with more details
 */
export function recordRequests(access: Access, selfRecorded: ReadonlySet<string>): RequestHandler {
  return (request, response, next) => {
    // The path is captured now, because the router rewrites it.
    const subject = `${request.method.slice(0, 16)} ${request.path.slice(0, 500)}`;
    const common = () => ({ ...access.actorOf(request), subject, about: topicsOfRequest(response) });
    const isMcp = MCP_PATH.test(request.path);
    beforeDownload(response, () => {
      const uses = contentsUses(response);
      const query = exportedParameters(request, response);
      // Export operations reject unknown parameters, so the recorded parameters contain no secrets.
      const detail = detailOf(response, Object.keys(query).length === 0 ? undefined : query);
      const exported = response.locals['exportedEntries'] as ExportedEntries | undefined;
      // The response waits for the entry, and reports its failure.
      void access.recordBefore(response, { ...common(), action: 'export', detail, exported });
      if (uses.has('contents_viewed')) {
        recordContents(access, request, 'contents_exported');
      }
    });
    let isRecorded = false;
    const recordOutcome = (): Promise<void> | void => {
      const action = isRecorded ? null : actionOf(request, response, selfRecorded);
      if (action === 'refused' || (action !== null && !isMcp)) {
        // Contains no secrets, because operations with passwords record themselves. A search in contents is left out.
        const hasBody = action === 'change' && !contentsUses(response).has('contents_searched');
        const detail = detailOf(response, hasBody ? response.locals['body'] : undefined);
        isRecorded = true;
        return access.record({ ...common(), action, detail });
      }
    };
    gateResponse(response, { beforeSending: recordOutcome });
    // The client may leave before the answer.
    response.once('close', () => void recordOutcome());
    next();
  };
}

/**
 * Calls `record` when a handler declares its response a file, which it must do before it sends anything. Routes therefore need no code for
 * the audit trail, and cannot forget it. If `record` throws, the handler fails while a problem document can still be sent.
 */
function beforeDownload(response: Response, record: () => void): void {
  // Wrapping `setHeader` is enough, because `attachment`, `set`, `append` and `writeHead` all call it.
  const setHeader = response.setHeader.bind(response);
  response.setHeader = (name, value) => {
    if (name.toLowerCase() === 'content-disposition' && !response.hasHeader(name)) {
      record();
    }
    return setHeader(name, value);
  };
}

/** The refusal of an MCP tool is sent with status 200. */
const statusOf = ({ locals, statusCode }: Response): number => (locals['problem'] === 'forbidden' ? 403 : statusCode);

/** @param input what was changed or exported */
function detailOf(response: Response, input: unknown): string {
  return `status ${statusOf(response)}${input === undefined ? '' : `, ${JSON.stringify(input).slice(0, LONGEST_INPUT)}`}`;
}

function actionOf(request: Request, response: Response, selfRecorded: ReadonlySet<string>): AuditAction | null {
  const status = statusOf(response);
  if (status === 403 || (status === 401 && sentToken(request))) {
    return 'refused';
  }
  const isUnchanged = READING.has(request.method) || UNCHANGED.has(status);
  return isUnchanged || selfRecorded.has(response.locals['route'] as string) ? null : 'change';
}

function sentToken(request: Request): boolean {
  return (request.get('Authorization') ?? '').toLowerCase().startsWith(`bearer ${TOKEN_PREFIX}`);
}
