import type { Request, Response } from 'express';
import { LRUCache } from 'lru-cache';
import { type ContentsUse, contentsUses, withoutSought } from '../http/soughtContents.ts';
import { holdResponse } from '../http/transport/holdResponse.ts';
import type { Access } from './access.ts';
import { topicsOfRequest } from './requestTopics.ts';

/** An open page repeats its request at every change, so identical requests of a client are recorded once in this interval. */
const REPEATED_MS = 60_000;
const LONGEST_DETAIL = 1000;
/** When each request was last recorded, and the write if it may not have ended. */
type Recorded = LRUCache<string, { readonly at: number; readonly saved: Promise<void> | void }>;
const recent = new WeakMap<Access, Recorded>();

/** Where one request reports its uses of contents. */
export interface ContentsTrail {
  /** Writes the use to the audit trail before more of the response is sent. @throws ApiProblem `audit_trail_unavailable` */
  readonly record: (use: ContentsUse) => void;
  /** Only remembers the use, so that a later download is recorded as an export of contents. */
  readonly note: (use: ContentsUse) => void;
}

export const trailOf = (access: Access | null, request: Request): ContentsTrail => ({
  record: (use) => recordContents(access, request, use),
  note: (use) => void contentsUses(request.res as Response).add(use),
});

/**
 * Records in the audit trail, once per request, that the request is about to use contents. Reading them for a download is an export.
 * @throws ApiProblem `audit_trail_unavailable`
 */
export function recordContents(access: Access | null, request: Request, use: ContentsUse): void {
  const response = request.res as Response;
  const action = use === 'contents_viewed' && response.hasHeader('Content-Disposition') ? 'contents_exported' : use;
  const uses = contentsUses(response);
  if (access !== null && !uses.has(action)) {
    recordUnlessRepeated(access, request, action);
  }
  uses.add(action);
}

function recordUnlessRepeated(access: Access, request: Request, action: ContentsUse): void {
  const { method, originalUrl, baseUrl, path } = request;
  const actor = access.actorOf(request);
  const response = request.res as Response;
  const times: Recorded = recent.get(access) ?? new LRUCache({ max: 1000 });
  recent.set(access, times);
  const key = JSON.stringify([actor, access.signedInOf(request)?.principal.accountId, action, originalUrl]);
  const earlier = times.get(key);
  const elapsed = access.now() - (earlier?.at ?? Number.NEGATIVE_INFINITY);
  if (method === 'GET' && action !== 'contents_exported' && elapsed >= 0 && elapsed < REPEATED_MS) {
    if (earlier?.saved !== undefined) {
      holdResponse(response, earlier.saved);
    }
    return;
  }
  const call = request.res?.locals['toolCall'] as { name: string; input: object } | undefined;
  const query = withoutSought(call === undefined ? request.query : { tool: call.name, ...call.input }, true);
  const detail = Object.keys(query).length === 0 ? null : JSON.stringify(query).slice(0, LONGEST_DETAIL);
  const saved = access.recordBefore(response, {
    ...actor,
    action,
    subject: `${method} ${(baseUrl + path).slice(0, 500)}`,
    detail,
    about: topicsOfRequest(response),
  });
  times.set(key, { at: access.now(), saved });
  saved?.catch(() => times.delete(key));
}
