import type { IncomingMessage } from 'node:http';
import { type LoggerLevels, LogSpecError } from './loggerLevels.ts';
import { readUpTo } from '#base/readUpTo.ts';

/** Maximum size of a request body, which is far more than any log specification needs. */
const MAX_BODY = 64 * 1024;
/** Matches the key `spec` in any case, as Go does. */
const SPEC = /^spec$/i;

/**
 * Applies the specification in a request's JSON, `{"spec": "…"}`. @returns Fabric's error message; null if the specification was applied
 */
export async function putSpec(request: IncomingMessage, levels: LoggerLevels): Promise<string | null> {
  const body = await readUpTo(request, MAX_BODY);
  if (body === null) {
    return `the request body is larger than ${MAX_BODY} bytes`;
  }
  try {
    levels.activate(specOf(body.toString()));
    return null;
  } catch (error) {
    if (error instanceof LogSpecError) {
      return error.message;
    }
    throw error;
  }
}

/** Empty if there is none, which means info. @throws LogSpecError if it is not a specification */
function specOf(body: string): string {
  let value: unknown;
  try {
    value = JSON.parse(body);
  } catch (error) {
    throw new LogSpecError(
      `the body is not valid JSON, expected for example {"spec":"info"}: ${(error as Error).message}`,
    );
  }
  const entries = Object.entries(value ?? {}) as [string, unknown][];
  const spec = entries.findLast(([key, given]) => SPEC.test(key) && given !== null)?.[1] ?? '';
  if (typeof value !== 'object' || Array.isArray(value) || typeof spec !== 'string') {
    throw new LogSpecError('the body must be a JSON object with a string "spec", for example {"spec":"info"}');
  }
  return spec;
}
