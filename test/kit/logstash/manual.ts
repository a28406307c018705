import { readFileSync } from 'node:fs';

/** The output that the manual tells users to add to a pipeline of their own. */
export function copyOutputOfManual(): string {
  const page = readFileSync(new URL('../../../docs/operate/ship-logs.md', import.meta.url), 'utf8');
  const output = /^```\n(output \{[^`]*)```$/m.exec(page)?.[1];
  if (output === undefined) {
    throw new Error('docs/operate/ship-logs.md shows no output of Logstash');
  }
  return output;
}
