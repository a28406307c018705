import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { loadConfig } from './clusterAccess.ts';
import { locateConfig } from './kubeconfig.ts';

const IN_POD = { KUBERNETES_SERVICE_HOST: '127.0.0.1' };
const onlyToken = (path: string) => path.endsWith('/token');

describe('locateConfig', () => {
  it('prefers KUBECONFIG, then the home folder, then the service account', () => {
    expect(locateConfig({ KUBECONFIG: `a${delimiter}b` }, 'home', (path) => path !== 'a')).toEqual({ files: ['b'] });
    expect(locateConfig(IN_POD, 'home', () => true)).toEqual({ files: [join('home', '.kube', 'config')] });
    expect(locateConfig(IN_POD, 'home', onlyToken)).toEqual({ root: '' });
  });

  it('says what is missing instead of trying another cluster', () => {
    expect(() => locateConfig({ ...IN_POD, KUBECONFIG: 'a' }, 'home', onlyToken)).toThrow('no kubeconfig at a.');
    expect(() => locateConfig({}, 'home', () => false)).toThrow('Set KUBECONFIG');
    expect(() => locateConfig(IN_POD, 'home', () => false)).toThrow('automountServiceAccountToken');
  });
});

describe('loadConfig', () => {
  const folder = temporaryFolder();
  afterAll(folder.remove);
  function load(...texts: readonly string[]) {
    const files = texts.map((_, index) => join(folder.path, String(index)));
    files.forEach((file, index) => writeFileSync(file, texts[index]!));
    return loadConfig({ files });
  }

  it('merges files, of which the first wins', () => {
    const config = load(
      "clusters: [{ name: c, cluster: { server: 'https://first.invalid' } }]",
      "clusters: [{ name: c, cluster: { server: 'https://second.invalid' } }]\ncontexts: [{ name: x, context: { cluster: c } }]\ncurrent-context: x",
    );
    expect(config.getCurrentCluster()?.server).toBe('https://first.invalid');
  });

  it('skips empty files and broken entries of other contexts', () => {
    const config = load(
      '',
      '# nothing yet',
      "clusters: null\ncurrent-context: ''\n---\n",
      `clusters: [{ name: old, cluster: {} }, { name: c, cluster: { server: 'https://first.invalid/k8s/clusters/c-1/' } }]
contexts: [{ name: x, context: { cluster: c, namespace: '' } }]
current-context: x`,
    );
    expect(config.getCurrentCluster()?.server).toBe('https://first.invalid/k8s/clusters/c-1');
    expect(config.getContextObject('x')?.namespace).toBeUndefined();
  });

  it('accepts the same input as kubectl: yes and no, an empty extension, and a token beside a missing file', async () => {
    const config = load(`
clusters:
  - name: c
    cluster: { server: 'https://c.invalid', insecure-skip-tls-verify: yes, disable-compression: no, extensions: [{ name: e }] }
users: [{ name: u, user: { token: inline, tokenFile: missing } }]
contexts: [{ name: x, context: { cluster: c, user: u } }]
current-context: x`);
    const options = {};
    await config.applyToHTTPSOptions(options);
    expect(options).toMatchObject({ rejectUnauthorized: false, headers: { Authorization: 'Bearer inline' } });
  });

  it('names an invalid field of the selected user without its value', () => {
    const selected = `clusters: [{ name: c, cluster: { server: 'https://first.invalid' } }]
contexts: [{ name: x, context: { cluster: c, user: ann } }]
current-context: x`;
    expect(() => load(selected, 'users: [{ name: ann, user: { as-groups: hunter2 } }]')).toThrow(
      /^(?!.*hunter2).*1, the field user ann: as-groups is missing or invalid/s,
    );
  });

  it('refuses a file without a context, and refuses a broken file without quoting it', () => {
    expect(() => load('clusters: []')).toThrow('kubectl config use-context');
    expect(() => load('token: [hunter2')).toThrow(/^(?!.*hunter2).*cannot be read/s);
  });
});
