import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { chartValueOf } from '#app/config/chartValues.ts';
import { OPTIONS, type OptionKey } from '#app/config/options.ts';
import { loadOptions } from '#app/config/loadOptions.ts';
import { readEvidenceSigner } from '#app/config/readEvidenceSigner.ts';
import { CHART, renderChart } from '#test/kit/kubernetes/renderChart.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { listOf, mapOf, read, textOf, type Yaml, type YamlMap } from '../unit/elk/elkFiles.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** Everything that can be switched on. */
const CLIENT_CA = { beatsClientCa: '/etc/ftl-beats/ca.crt' };
const ALL: YamlMap = {
  config: { retention: '30d', operations: ['/fabric/targets.json'], ...CLIENT_CA },
  tls: { certificateSecret: 'ftl-tls' },
  beats: { enabled: true, certificateSecret: 'beats-tls' },
  otlp: { enabled: true, certificateSecret: 'otlp-tls', tokenSecret: 'otlp-token' },
  elasticsearch: {
    url: 'https://elasticsearch:9200/traces',
    user: 'ftl',
    passwordSecret: { name: 'elasticsearch' },
    caSecret: { name: 'elasticsearch-ca' },
  },
  serviceMonitor: { enabled: true, labels: { release: 'prometheus' } },
  persistence: { storageClass: 'fast' },
  imagePullSecrets: [{ name: 'registry' }],
  volumes: [{ name: 'fabric', secret: { secretName: 'fabric' } }],
  volumeMounts: [{ name: 'fabric', mountPath: '/fabric' }],
  env: [{ name: 'TZ', value: 'Europe/Berlin' }],
  nodeSelector: { disk: 'ssd' },
  tolerations: [{ operator: 'Exists' }],
};

const kinds = (objects: readonly YamlMap[]) => objects.map(({ kind }) => textOf(kind)).toSorted();
const only = (objects: readonly YamlMap[], kind: string) => objects.find((object) => object['kind'] === kind) ?? {};
const name = (one: Yaml) => textOf(mapOf(one)['name']);

describe('the Helm chart', () => {
  const schema = z.fromJSONSchema(JSON.parse(readFileSync(join(CHART, 'values.schema.json'), 'utf8')));

  it('accepts the default values and all optional features in its schema', () => {
    expect(() => schema.parse(parse(readFileSync(join(CHART, 'values.yaml'), 'utf8')))).not.toThrow();
    expect(() => schema.parse(ALL)).not.toThrow();
  });

  it.each([
    ['an unknown value', { persistance: {} }],
    ['a setting that the chart makes itself', { config: { store: 'sqlite:/tmp/ftl.db' } }],
    ['an address without a scheme', { elasticsearch: { url: 'elasticsearch:9200' } }],
    ['a port that there is not', { service: { port: 0 } }],
  ])('refuses %s', (_, values) => {
    expect(schema.safeParse(values).success).toBe(false);
  });

  it("defines every Helm value that FTL's messages name in place of a command-line flag", () => {
    const values = parse(readFileSync(join(CHART, 'values.yaml'), 'utf8')) as YamlMap;
    const isValue = (key: OptionKey, path = chartValueOf(key).split('.')) =>
      path[0] === 'config'
        ? schema.safeParse({ ...values, config: { [key]: '' } }).success
        : path.reduce<Yaml | undefined>((map, part) => mapOf(map)[part], values) !== undefined;
    expect((Object.keys(OPTIONS) as OptionKey[]).filter((key) => !isValue(key))).toEqual([]);
  });

  it('has the same version as package.json', () => {
    const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { readonly version: string };
    expect(parse(readFileSync(join(CHART, 'Chart.yaml'), 'utf8'))).toMatchObject({ version, appVersion: version });
  });
});

describe('the Helm chart, rendered', () => {
  let folder: string;
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'ftl-helm-'));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  /** Loads FTL's options from the chart's file and from the variables of the image and the pod, which override the file. */
  function optionsIn(objects: readonly YamlMap[]) {
    const file = join(folder, 'ftl.yaml');
    writeFileSync(file, textOf(mapOf(only(objects, 'ConfigMap')['data'])['ftl.yaml']));
    const { spec } = mapOf(mapOf(only(objects, 'StatefulSet')['spec'])['template']);
    const ofPod = listOf(mapOf(listOf(mapOf(spec)['containers'])[0])['env']).map((one) => [
      name(one),
      textOf(mapOf(one)['value']),
    ]);
    const ofImage = [...read('../deploy/Dockerfile').matchAll(/ (FTL_\w+)=(\S+)/g)].map(([, key, value]) => [
      key,
      value,
    ]);
    return loadOptions({ flags: {}, environment: Object.fromEntries([...ofImage, ...ofPod]), configFile: file })
      .options;
  }

  it('makes FTL name the value of the chart that is invalid', () => {
    expect(() => optionsIn(renderChart({ config: { logLevel: 'loud' } }))).toThrow(/^config\.logLevel is "loud"/);
  });

  it('makes FTL name Helm values instead of flags when it refuses to start', async () => {
    const environment = { FTL_FROM_CHART: 'true', FTL_LOGS: 'none.log', FTL_INBOX: 'true', FTL_PORT: '0' };
    // Use an empty folder, because FTL would otherwise read the ftl.yaml that other tests write.
    const cwd = mkdtempSync(join(folder, 'empty-'));
    const { stderr } = await runFtl(['start', '--no-open'], { cwd, environment });
    expect(stderr).toContain('config.inbox=true needs a store in Elasticsearch');
  });

  it('runs FTL with SQLite on a volume by default', () => {
    const objects = renderChart({});
    expect(kinds(objects)).toEqual([
      'ConfigMap',
      'NetworkPolicy',
      'Role',
      'RoleBinding',
      'Secret',
      'Service',
      'ServiceAccount',
      'StatefulSet',
    ]);
    expect(optionsIn(objects)).toMatchObject({ store: 'sqlite:/data/ftl.db', host: '0.0.0.0', port: 3850, beats: '' });
    expect(optionsIn(objects)).toMatchObject({
      signIn: 'required',
      accounts: '/data/accounts.db',
      metricsTokenFile: '/etc/ftl-metrics/token',
    });
    const claims = listOf(mapOf(only(objects, 'StatefulSet')['spec'])['volumeClaimTemplates']);
    expect(claims).toMatchObject([{ metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'] } }]);
  });

  it.each<[string, YamlMap, string]>([
    ['its own namespace by default', {}, 'tracing'],
    ['its own namespace with the reused values of an earlier chart', { kubernetes: null }, 'tracing'],
    ['the namespace that is named, beside other sources', { ...ALL, kubernetes: { namespace: 'fabric' } }, 'fabric'],
  ])('reads the pods of %s', (_, values, namespace) => {
    const objects = renderChart(values);
    expect(optionsIn(objects)).toMatchObject({ kubernetes: true, namespace, useSecrets: false });
    expect(only(objects, 'Role')).toMatchObject({ metadata: { namespace } });
    expect(only(objects, 'StatefulSet')).toMatchObject({
      spec: { template: { spec: { serviceAccountName: 'ftl', automountServiceAccountToken: true } } },
    });
  });

  it('binds one account to a Role in each of several namespaces', () => {
    const objects = renderChart({ kubernetes: { namespace: 'org1-net,org2-net' } });
    expect(optionsIn(objects).namespace).toBe('org1-net,org2-net');
    expect(only(objects, 'ServiceAccount')).toMatchObject({ metadata: { namespace: 'tracing' } });
    for (const kind of ['Role', 'RoleBinding']) {
      expect(objects.filter((one) => one.kind === kind)).toMatchObject([
        { metadata: { namespace: 'org1-net' } },
        { metadata: { namespace: 'org2-net' } },
      ]);
    }
  });

  it.each<[string, YamlMap]>([
    ['reading pods is switched off', { kubernetes: { enabled: false } }],
    ['logs come from files', { config: { logs: ['/logs'] } }],
  ])('has no Role and no token if %s', (_, values) => {
    const objects = renderChart(values);
    expect(optionsIn(objects).kubernetes).toBe(false);
    expect(kinds(objects)).not.toContain('Role');
    expect(only(objects, 'StatefulSet')).toMatchObject({
      spec: { template: { spec: { automountServiceAccountToken: false } } },
    });
  });

  it('follows config.signIn, although the image sets FTL_SIGN_IN', () => {
    expect(optionsIn(renderChart({ config: { signIn: 'auto' } })).signIn).toBe('auto');
  });

  it('configures Elasticsearch, Beats, OTLP and a ServiceMonitor when they are enabled', () => {
    const objects = renderChart(ALL);
    expect(kinds(objects)).toEqual([
      'ConfigMap',
      'NetworkPolicy',
      'Secret',
      'Service',
      'ServiceMonitor',
      'StatefulSet',
    ]);
    expect(optionsIn(objects)).toMatchObject({
      store: 'elasticsearch:https://elasticsearch:9200/traces',
      elasticsearchUser: 'ftl',
      elasticsearchCa: '/etc/ftl-elasticsearch/ca.crt',
      beats: '0.0.0.0:5044',
      beatsCertificate: '/etc/ftl-beats/tls.crt',
      otlp: ['0.0.0.0:4318'],
      otlpCertificate: '/etc/ftl-otlp/tls.crt',
      retention: '30d',
      tlsCertificate: '/etc/ftl-tls/tls.crt',
    });
    const [endpoint] = listOf(mapOf(only(objects, 'ServiceMonitor')['spec'])['endpoints']);
    expect(endpoint).toMatchObject({
      scheme: 'https',
      authorization: { credentials: { name: name(only(objects, 'Secret')['metadata'] ?? null), key: 'token' } },
    });
    expect(mapOf(only(objects, 'ServiceMonitor')['metadata'])['labels']).toMatchObject({ release: 'prometheus' });
    const open = { enabled: true, plainText: true };
    const plain = { beats: 'tcp://0.0.0.0:5044', otlp: ['http://0.0.0.0:4318'] };
    expect(optionsIn(renderChart({ beats: open, otlp: open, config: { allowAnonymousSenders: true } }))).toMatchObject(
      plain,
    );
    expect(() => renderChart({ beats: open })).toThrow('config.beatsClientCa, or set config.allowAnonymousSenders');
    expect(() => renderChart({ otlp: open })).toThrow('otlp.tokenSecret, or set config.allowAnonymousSenders');
    expect(() => renderChart({ beats: { enabled: true } })).toThrow('needs beats.certificateSecret');
    expect(() => renderChart({ otlp: { enabled: true } })).toThrow('needs otlp.certificateSecret');
  });

  it.each([
    ['by default', {}],
    ['with all that there is', ALL],
    ['with two replicas', { ...ALL, replicas: 2 }],
    ['without a persistent volume', { persistence: { enabled: false } }],
  ])('renders matching selectors, volume mounts and service ports %s', (_, values: YamlMap) => {
    const objects = renderChart(values);
    const { selector, template, volumeClaimTemplates } = mapOf(only(objects, 'StatefulSet')['spec']);
    const { metadata, spec } = mapOf(template);
    const pod = mapOf(spec);
    const [container] = listOf(pod['containers']).map(mapOf);
    const labels = mapOf(mapOf(metadata)['labels']);
    expect(labels).toMatchObject(mapOf(mapOf(selector)['matchLabels']));
    const service = mapOf(only(objects, 'Service')['spec']);
    expect(labels).toMatchObject(mapOf(service['selector']));
    const volumes = [
      ...listOf(pod['volumes']).map(name),
      ...listOf(volumeClaimTemplates).map((claim) => name(mapOf(claim)['metadata'] ?? null)),
    ];
    expect(listOf(container?.['volumeMounts']).map(name).toSorted()).toEqual(volumes.toSorted());
    const ports = listOf(container?.['ports']).map(name);
    expect(listOf(service['ports']).map((port) => mapOf(port)['targetPort'])).toEqual(ports);
    expect(pod).toMatchObject({ enableServiceLinks: false, securityContext: { runAsNonRoot: true, runAsUser: 1000 } });
    expect(container).toMatchObject({ securityContext: { readOnlyRootFilesystem: true } });
  });

  it('runs two replicas with one evidence key, on different nodes, and drains one at a time', () => {
    const objects = renderChart({ ...ALL, replicas: 2 });
    const selector = mapOf(only(objects, 'StatefulSet')['spec'])['selector'];
    const preferred = [{ podAffinityTerm: { topologyKey: 'kubernetes.io/hostname', labelSelector: selector } }];
    expect(only(objects, 'StatefulSet')['spec']).toMatchObject({
      replicas: 2,
      template: {
        spec: { affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferred } } },
      },
    });
    expect(only(objects, 'PodDisruptionBudget')['spec']).toEqual({ maxUnavailable: 1, selector });
    const options = optionsIn(objects);
    expect(options).toMatchObject({ evidenceKeyFile: '/etc/ftl-evidence/key.pem', accountsIn: 'elasticsearch' });
    const secret = objects.find(({ metadata }) => name(metadata ?? null) === 'ftl-evidence');
    const evidenceKey = Buffer.from(textOf(mapOf(secret?.['data'])['key.pem']), 'base64').toString();
    expect(readEvidenceSigner({ ...options, evidenceKey, evidenceKeyFile: '' })).toHaveProperty('key.type', 'private');
  });

  it('makes no evidence key if a secret or an HSM has one', () => {
    const named = JSON.stringify(renderChart({ ...ALL, replicas: 2, evidenceKeySecret: 'our-key' }));
    expect(named).toContain('"secretName":"our-key"');
    expect(named).not.toContain('"key.pem":');
    const withHsm = renderChart({ ...ALL, replicas: 2, config: { ...CLIENT_CA, evidenceHsmLibrary: '/hsm.so' } });
    expect(JSON.stringify(withHsm)).not.toContain('ftl-evidence');
  });

  it('refuses two replicas that would not share their records or accounts', () => {
    expect(() => renderChart({ replicas: 2 })).toThrow(/needs Elasticsearch.*Set elasticsearch\.url, or replicas: 1/);
    expect(() => renderChart({ ...ALL, replicas: 2, config: { ...CLIENT_CA, accountsIn: 'file' } })).toThrow(
      'Remove config.accountsIn',
    );
  });

  it('fails to render with values that the schema refuses', () => {
    expect(() => renderChart({ config: { store: 'sqlite:/tmp/ftl.db' } })).toThrow(/config.*store/);
  });
});
