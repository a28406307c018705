import { withGeneratedPart } from './generatedPart.ts';
import { PARTS } from './lint/architecture.ts';

const code = (paths: readonly string[]): string => paths.map((path) => `\`${path}\``).join(', ');

/** The page about the architecture, with the table that the lint rule enforces. */
export function architecturePage(): string {
  return withGeneratedPart('docs/internals/architecture.md', [
    '| folder | contains | imports, with all that these import |',
    '| --- | --- | --- |',
    ...Object.entries(PARTS).map(([name, { contains, imports, types }]) => {
      const all = [code(imports), ...(types === undefined ? [] : [`types of ${code(types)}`])];
      return `| ${code([name])} | ${contains} | ${all.join(', ') || 'nothing'} |`;
    }),
  ]);
}
