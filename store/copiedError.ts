import { StoreError } from './errors.ts';

/** An error as plain data, because cloning the error itself for another thread would lose its class and its code. */
export interface CopiedError {
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
  readonly code: unknown;
}

export function copyError(error: unknown): CopiedError {
  const known = error instanceof Error ? error : new Error(String(error));
  return { name: known.name, message: known.message, stack: known.stack, code: (known as { code?: unknown }).code };
}

export function restoreError({ name, message, stack, code }: CopiedError): Error {
  const error: Error = name === 'StoreError' ? new StoreError('io', message) : new Error(message);
  return Object.assign(error, { name, stack }, code === undefined ? {} : { code });
}
