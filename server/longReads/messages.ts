import type { MessagePort } from 'node:worker_threads';
import { type CopiedError, copyError, restoreError } from '#store/copiedError.ts';
import type { LedgerIndexOptions } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { ContentsTrail } from '../access/recordContents.ts';
import type { Answer, PlainInput } from '../http/answer.ts';
import { ApiProblem, type ProblemCode, type ProblemDetails } from '../http/problems.ts';
import type { ContentsUse } from '../http/soughtContents.ts';

/** What a worker needs to open a network. */
export interface ReadSource {
  /** The path of a SQLite store of the current format. */
  readonly file: string;
  readonly ledgers: LedgerIndexOptions;
}

/** One request for a worker, with its input already validated. */
export interface ReadTask {
  readonly source: ReadSource;
  /** The URL of the module that declares the operation. */
  readonly module: string;
  readonly operationId: string;
  readonly method: string;
  readonly input: PlainInput;
  /** The worker sends `ReadMessage`s through it. The main thread answers each part with a message, and closes the port to end the work. */
  readonly port: MessagePort;
}

type CopiedProblem =
  | { readonly code: ProblemCode; readonly details: ProblemDetails; readonly cause: CopiedError | undefined }
  | { readonly error: CopiedError };

/** All go through one port, so the audit trail learns of contents before the part that holds them arrives. */
export type ReadMessage =
  | { readonly type: 'trail'; readonly method: keyof ContentsTrail; readonly use: ContentsUse }
  | { readonly type: 'status'; readonly status: number }
  | { readonly type: 'attachment'; readonly fileName: string }
  | { readonly type: 'headers'; readonly headers: Readonly<Record<string, string>> }
  | { readonly type: 'part'; readonly bytes: Uint8Array }
  | { readonly type: 'end'; readonly answer: Answer | null }
  | { readonly type: 'failure'; readonly problem: CopiedProblem };

export function copyProblem(error: unknown): CopiedProblem {
  if (!(error instanceof ApiProblem)) {
    return { error: copyError(error) };
  }
  const { cause, ...details } = error.details;
  return { code: error.code, details, cause: cause === undefined ? undefined : copyError(cause) };
}

export const restoreProblem = (copy: CopiedProblem): Error =>
  'error' in copy
    ? restoreError(copy.error)
    : new ApiProblem(copy.code, { ...copy.details, cause: copy.cause && restoreError(copy.cause) });
