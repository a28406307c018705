import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { parseAllDocuments, stringify } from 'yaml';
import { mapOf, type Yaml, type YamlMap } from '../../unit/elk/elkFiles.ts';
import { TOOLS_FOLDER } from '../processes/program.ts';
import { requireProgram } from '../setup/needs.ts';
import { temporaryFolder } from '../temporaryFolder.ts';

export const CHART = fileURLToPath(new URL('../../../deploy/helm/ftl', import.meta.url));

/** `.ci/install` puts Helm 4 here, even if PATH has an earlier release. */
const INSTALLED_HELM = join(TOOLS_FOLDER, 'bin/helm');

/** Renders the chart as the release `ftl`, and returns its objects. */
export function renderChart(values: YamlMap, namespace = 'tracing'): readonly YamlMap[] {
  using folder = temporaryFolder();
  const { path } = folder;
  const rendered = execFileSync(
    existsSync(INSTALLED_HELM) ? INSTALLED_HELM : requireProgram('helm'),
    ['template', 'ftl', CHART, '--namespace', namespace, '--values', '-'],
    {
      input: stringify(values),
      encoding: 'utf8',
      stdio: 'pipe',
      env: {
        ...process.env,
        HELM_CACHE_HOME: path,
        HELM_CONFIG_HOME: path,
        HELM_DATA_HOME: path,
        KUBECONFIG: `${path}/none`,
      },
    },
  );
  return parseAllDocuments(rendered, { uniqueKeys: true }).map((document) => {
    expect(document.errors).toEqual([]);
    return mapOf(document.toJS() as Yaml);
  });
}
