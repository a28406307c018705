import { readFileSync } from 'node:fs';
import { loggingSpecPage } from './loggingSpecPage.ts';
import { configurationPage } from './configurationPage.ts';
import { configurationSchema } from './configurationSchema.ts';
import { nodeConfigurationPage } from './nodeConfigurationPage.ts';
import { nodeKeysFile } from './nodeKeysFile.ts';
import { metricsPage } from './metricsPage.ts';
import { openApiText } from './openApiPage.ts';
import { HEADLINE_PAGES } from '#test/perf/headline/pages.ts';
import { experimentFiles } from '#test/perf/papers/page.ts';
import { figuresPage } from './figuresPage.ts';
import { fileKindsPage } from './fileKindsPage.ts';
import { findingsPage } from './findingsPage.ts';
import { architecturePage } from './architecturePage.ts';
import { recordSchemaPage, tracePointsPage } from './recordPages.ts';
import { alertmanagerFile } from './alertmanagerFile.ts';
import { alertsPage } from './alertsPage.ts';
import { shippedRulesFile } from './shippedRulesFile.ts';
import { causesPage } from './causesPage.ts';
import { ftlMetricsPage } from './ftlMetricsPage.ts';
import { incidentKindsPage } from './incidentKindsPage.ts';
import { logFormsPage } from './logFormsPage.ts';
import { searchPage } from './searchPage.ts';
import { securityPage } from './securityPage.ts';

/** Fully or partly generated pages, by path. `evidence-levels.md` is generated separately, because its measurements take longer. */
export const GENERATED_PAGES: Readonly<Record<string, () => string>> = {
  'docs/internals/architecture.md': architecturePage,
  ...experimentFiles(),
  ...HEADLINE_PAGES,
  'docs/operate/security.md': securityPage,
  'docs/reference/alerts.md': alertsPage,
  'server/monitoring/alerts/shippedRules.ts': shippedRulesFile,
  'trace/releases/nodeKeys.ts': nodeKeysFile,
  'docs/reference/causes.md': causesPage,
  'docs/reference/configuration.md': configurationPage,
  'docs/reference/figures.md': figuresPage,
  'docs/reference/file-kinds.md': fileKindsPage,
  'docs/reference/findings.md': findingsPage,
  'docs/reference/ftl-metrics.md': ftlMetricsPage,
  'docs/reference/ftl.schema.json': configurationSchema,
  'docs/reference/incident-kinds.md': incidentKindsPage,
  'docs/reference/log-forms.md': logFormsPage,
  'docs/reference/logging-spec.md': loggingSpecPage,
  'docs/nodes/metrics.md': () =>
    metricsPage(
      JSON.parse(readFileSync(new URL('../test/vectors/fabric-metrics/metrics.json', import.meta.url), 'utf8')),
    ),
  'docs/nodes/configuration.md': nodeConfigurationPage,
  'docs/reference/openapi.json': openApiText,
  'docs/reference/record.schema.json': recordSchemaPage,
  'docs/reference/search.md': searchPage,
  'docs/reference/trace-points.md': tracePointsPage,
  ...Object.fromEntries(
    ['elk', 'grafana']
      .map((folder) => `${folder}/alertmanager/alertmanager.yml`)
      .map((path) => [path, () => alertmanagerFile(path)]),
  ),
};
