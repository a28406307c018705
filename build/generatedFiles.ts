import { templateFiles } from '#store/elasticsearch/database/templateFiles.ts';
import { evidencePage } from '#test/truth/evidencePage.ts';
import { GENERATED_PAGES } from './generatedPages.ts';
import { GRAFANA_FILES } from './grafana.ts';
import { pageRoutes } from './pageRoutes.ts';

/** All files that `npm run docs` writes, fully or in part, by path. */
export const GENERATED_FILES: Readonly<Record<string, () => string | Promise<string>>> = {
  ...Object.fromEntries(Array.from(templateFiles(), ([path, text]) => [path, () => text])),
  ...GENERATED_PAGES,
  'docs/reference/evidence-levels.md': evidencePage,
  ...GRAFANA_FILES,
  'web/src/shared/api/routes.ts': pageRoutes,
};
