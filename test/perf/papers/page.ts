import { existsSync, readFileSync } from 'node:fs';
import { withGeneratedPart } from '../../../build/generatedPart.ts';
import { barChart } from './barChart.ts';
import { EXPERIMENTS } from './experiments.ts';
import { distinct, type Section, type Table } from './section.ts';

export const PAGE = 'docs/nodes/experiments.md';
const CHARTS = 'images/experiments';

/** The result of one experiment, as saved in `results/`. */
export interface Result {
  readonly machine: string;
  /** The arguments that set the size of the run. */
  readonly scale: string;
  readonly rows: unknown;
}

type Stored = Result & { readonly section: Section };

export const resultFile = (name: string): URL => new URL(`results/${name}.json`, import.meta.url);

function markdownTable([headings = [], ...rows]: Table): string {
  const alignments = headings.map((_, column) => (column === 0 ? '---' : '---:'));
  return [headings, alignments, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

function partOf(name: string, { scale, section: { charts, tables } }: Stored): string {
  const images = Object.entries(charts).map(([file, { title }]) => `![${title}](../${CHARTS}/${file}.svg)`);
  const [script] = EXPERIMENTS[name]!.command.split(' ');
  const method = `\`node test/perf/papers.ts ${name}\`, which runs \`${script}\` with \`${scale}\`.`;
  return [...images, ...tables.map(markdownTable), method].join('\n\n');
}

/** The page and its charts from the stored results, by path. */
export function experimentFiles(): Record<string, () => string> {
  const results = new Map<string, Stored>();
  for (const [name, { section }] of Object.entries(EXPERIMENTS)) {
    if (existsSync(resultFile(name))) {
      const result = JSON.parse(readFileSync(resultFile(name), 'utf8')) as Result;
      results.set(name, { ...result, section: section(result.rows as never) });
    }
  }
  const parts = Object.keys(EXPERIMENTS).map((name) => {
    const result = results.get(name);
    return [result === undefined ? `Not measured. Run \`node test/perf/papers.ts ${name}\`.` : partOf(name, result)];
  });
  const machines = distinct(Array.from(results.values(), ({ machine }) => machine)).join(', and on ');
  const charts = [...results.values()].flatMap(({ section }) => Object.entries(section.charts));
  return {
    [PAGE]: () => withGeneratedPart(PAGE, [`Measured on ${machines}.`], ...parts),
    ...Object.fromEntries(charts.map(([name, chart]) => [`docs/${CHARTS}/${name}.svg`, () => barChart(chart)])),
  };
}
