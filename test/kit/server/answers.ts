import { expect } from 'vitest';
import type { z } from 'zod';
import { Problem } from '#server/http/schemas.ts';
import type { ProblemCode, ProblemDocument } from '#server/http/problems.ts';

/** Expects a 200 response whose body matches the schema and has no other fields. */
export async function expectAnswer<T extends z.ZodType>(response: Response, schema: T): Promise<z.output<T>> {
  const body: unknown = await response.json();
  expect({ status: response.status, body }).toMatchObject({ status: 200 });
  expect(response.headers.get('content-type')).toBe('application/json; charset=utf-8');
  const parsed = schema.parse(body);
  // Parsing drops the fields that the schema does not name, so equality shows that the response has no undocumented field.
  expect(parsed).toEqual(body);
  return parsed;
}

/** A problem document with this status and code. */
export async function expectProblem(response: Response, status: number, code: ProblemCode): Promise<ProblemDocument> {
  const body: unknown = await response.json();
  expect({ status: response.status, body }).toMatchObject({ status, body: { status, code } });
  expect(response.headers.get('content-type')).toBe('application/problem+json; charset=utf-8');
  expect(response.headers.get('cache-control')).toBe('no-store');
  expect(response.headers.get('etag')).toBeNull();
  const problem = Problem.strict().parse(body);
  expect(problem.type).toBe(`/api/docs#${code}`);
  return problem;
}
