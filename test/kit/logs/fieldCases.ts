import { readFileSync } from 'node:fs';

/** Returns the lines of a small log of the kind that users provide (test/vectors/field-cases). */
export function fieldCase(path: string): string[] {
  const text = readFileSync(new URL(`../../../test/vectors/field-cases/${path}`, import.meta.url), 'utf8');
  return text.split('\n').slice(0, -1);
}
