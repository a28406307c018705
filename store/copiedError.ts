import { StoreError } from './errors.ts';

/** An error as plain data, because cloning the error itself for another thread would lose its class and its code. */
export interface CopiedError {
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
  readonly code: unknown;
  /** The log shows the causes, which often are the only hint at the reason. */
  readonly cause?: CopiedError;
}

/** An error may be its own cause. */
const MAX_CAUSES = 8;

export const copyError = (error: unknown): CopiedError =>
  copyWithCauses(error instanceof Error ? error : new Error(String(error)), MAX_CAUSES);

function copyWithCauses(
  { name, message, stack, code, cause }: Error & { readonly code?: unknown },
  causes: number,
): CopiedError {
  return {
    name,
    message,
    stack,
    code,
    ...(cause instanceof Error && causes > 0 && { cause: copyWithCauses(cause, causes - 1) }),
  };
}

export function restoreError({ name, message, stack, code, cause }: CopiedError): Error {
  const options = cause && { cause: restoreError(cause) };
  const error: Error = name === 'StoreError' ? new StoreError('io', message, options) : new Error(message, options);
  return Object.assign(error, { name, stack }, code === undefined ? {} : { code });
}
