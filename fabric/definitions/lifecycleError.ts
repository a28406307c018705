import { CodedError } from '#base/codedError.ts';
import { textOfError } from '#base/errorText.ts';

/**
 * Why `_lifecycle` rejects a call, or why a chaincode cannot be endorsed.
 *
 * - `refused`: an invalid argument, or a definition that does not match the committed or approved one;
 * - `not_defined`: no committed definition has that name (status 404); `not_installed`: this peer does not have the package;
 * - `not_approved`: this organisation has not approved the committed definition;
 * - `changed`: the definition changed while a transaction was running on the previous one;
 * - `legacy`: defined by the lifecycle before 2.0, whose packages this peer does not run;
 * - `no_channel`: outside any channel; `access`: access denied; `install`: a package could not be stored or built;
 * - `state`: the ledger contains data that `_lifecycle` does not write.
 */
export type LifecycleErrorCode =
  | 'refused'
  | 'not_defined'
  | 'not_installed'
  | 'not_approved'
  | 'changed'
  | 'legacy'
  | 'no_channel'
  | 'access'
  | 'install'
  | 'state';

/** The error class of `_lifecycle`. The client receives its message, in Fabric's words, and `peer lifecycle` prints it. */
export class LifecycleError extends CodedError<LifecycleErrorCode> {
  override readonly name = 'LifecycleError';
}

/** Runs a step, and adds its purpose as a prefix to its error. */
export async function during<T>(what: string, work: () => Promise<T> | T): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    throw failedTo(what, cause);
  }
}

/** The error of a step, with its purpose as a prefix. */
export function failedTo(what: string, cause: unknown): LifecycleError {
  const code = cause instanceof LifecycleError ? cause.code : 'state';
  return new LifecycleError(code, `${what}: ${textOfError(cause)}`, { cause });
}

/** @throws LifecycleError `refused` */
export function refuse(message: string, cause?: unknown): never {
  throw new LifecycleError('refused', message, { cause });
}
