import { existsSync, writeFileSync } from 'node:fs';
import './elasticsearchTemplates.ts';
import { evidencePage } from '#test/truth/evidencePage.ts';
import { GENERATED_PAGES } from './generatedPages.ts';
import { GRAFANA_FILES } from './grafana.ts';

/** Writes every generated page and dashboard; `npm run docs`. Tests check that the committed files are current. */
const pages: Readonly<Record<string, () => string | Promise<string>>> = {
  ...GENERATED_PAGES,
  'docs/reference/evidence-levels.md': evidencePage,
  ...GRAFANA_FILES,
};

for (const [path, make] of Object.entries(pages)) {
  const url = new URL(`../${path}`, import.meta.url);
  const fresh = !existsSync(url);
  writeFileSync(url, await make());
  process.stdout.write(`${fresh ? 'made' : 'wrote'} ${path}\n`);
}
