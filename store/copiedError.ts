import { StoreError } from './errors.ts';

/** An error as plain data, because cloning the error itself for another thread would lose its class and its code. */
export interface CopiedError {
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
  /** The codes of FTL, Node, the system and SQLite that the error has. */
  readonly codes: Readonly<Record<string, unknown>>;
  /** The log shows the causes, which often are the only hint at the reason. */
  readonly cause?: CopiedError;
}

/** An error may be its own cause. */
const MAX_CAUSES = 8;

export const copyError = (error: unknown): CopiedError =>
  copyWithCauses(error instanceof Error ? error : new Error(String(error)), MAX_CAUSES);

function copyWithCauses(error: Error, causes: number): CopiedError {
  const { name, message, stack, cause } = error;
  const { code, errno, errcode } = error as NodeJS.ErrnoException & { readonly errcode?: number };
  return {
    name,
    message,
    stack,
    codes: Object.fromEntries(Object.entries({ code, errno, errcode }).filter(([, value]) => value !== undefined)),
    ...(cause instanceof Error && causes > 0 && { cause: copyWithCauses(cause, causes - 1) }),
  };
}

export function restoreError({ name, message, stack, codes, cause }: CopiedError): Error {
  const options = cause && { cause: restoreError(cause) };
  const error: Error = name === 'StoreError' ? new StoreError('io', message, options) : new Error(message, options);
  return Object.assign(error, { name, stack }, codes);
}
