import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readPage, ROOT } from '../unit/docs/pages.ts';
import { type Example, isShownAs } from './transcripts.ts';

/** Writes what the examples of a page have printed below their commands. An output that is still right keeps its `…`. */
export function writeOutputs(path: string, examples: readonly Example[], outputs: readonly string[]): void {
  let page = readPage(path);
  // The last example comes first, so that the offsets of the others stay valid.
  for (const [n, { output, offset, line }] of [...examples.entries()].toReversed()) {
    const printed = outputs[n]!.trimEnd();
    if (!isShownAs(printed, output)) {
      page = page.slice(0, offset) + (printed === '' ? '' : `${printed}\n`) + page.slice(offset + output.length);
      writeFileSync(join(ROOT, path), page);
      process.stdout.write(`wrote ${path}:${line}\n`);
    }
  }
}
