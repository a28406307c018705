import { z } from 'zod';
import { methodOf, type Operation } from '#server/http/operation.ts';

export interface Call {
  readonly operation: string;
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
}

export interface Values {
  /** For each parameter name, a value that exists on the server. It replaces the example's value. */
  readonly known: Readonly<Record<string, string>>;
  /** For each parameter name, values that are each tried in a separate call. */
  readonly tried?: Readonly<Record<string, readonly string[]>>;
  /** Further fields of a body with the nth tried value. */
  readonly bodyFor?: (n: number) => object;
}

export const shapeOf = (schema: z.ZodType): Readonly<Record<string, z.ZodType>> =>
  schema instanceof z.ZodObject ? schema.shape : {};

export const requiredIn = (schema: z.ZodType): string[] =>
  Object.entries(shapeOf(schema)).flatMap(([name, field]) => (field.safeParse(undefined).success ? [] : name));

/**
 * Generates calls of an operation from its own schemas and examples, so that a new operation is covered automatically. The first call has
 * only the required parameters.
 */
export function callsOf(operation: Operation, { known, tried = {}, bodyFor }: Values): Call[] {
  const shape = shapeOf(operation.query);
  const example = Object.fromEntries(new URLSearchParams(operation.exampleQuery));
  // Optional parameters would narrow the response, so they are omitted. One of them may be needed, so the example is called too.
  const required = requiredIn(operation.query);
  const queryWith = (names: string[]) =>
    Object.fromEntries(names.map((name) => [name, known[name] ?? example[name] ?? '']));
  const [least, whole] = [queryWith(required), queryWith([...required, ...Object.keys(example)])];
  const path = operation.path.replaceAll(/\{(\w+)\}/g, (_match, name: string) =>
    encodeURIComponent(known[name] ?? operation.exampleParams?.[name] ?? name),
  );
  const body = (operation.kind === 'json' ? operation.body?.example : undefined) as Record<string, unknown> | undefined;
  const call = (query: Record<string, string>, sent = body): Call => ({
    operation: operation.id,
    method: methodOf(operation).toUpperCase(),
    path: `${path}?${new URLSearchParams(query).toString()}`,
    body: sent,
  });
  const counted = { ...least, ...('count' in shape && { count: 'true' }) };
  const calls = [call(least), call(whole)];
  for (const [name, values] of Object.entries(tried)) {
    for (const [n, value] of values.entries()) {
      if (name in shape) {
        calls.push(call({ ...counted, [name]: value }));
      }
      if (body !== undefined && name in body) {
        calls.push(call(least, { ...body, ...bodyFor?.(n), [name]: value }));
      }
    }
  }
  return [...new Map(calls.map((one) => [JSON.stringify(one), one])).values()];
}
