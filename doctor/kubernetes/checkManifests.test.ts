import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { checkSetup } from '../checkSetup.ts';

const VARIABLES = {
  ORDERER_GENERAL_LISTENADDRESS: '0.0.0.0',
  ORDERER_GENERAL_BOOTSTRAPMETHOD: 'none',
  ORDERER_GENERAL_LOCALMSPID: 'PortMSP',
  ORDERER_GENERAL_LOCALMSPDIR: '/node/msp',
  ORDERER_GENERAL_TLS_ENABLED: 'true',
  ORDERER_GENERAL_TLS_CERTIFICATE: '/node/tls/tls.crt',
  ORDERER_GENERAL_TLS_PRIVATEKEY: '/node/tls/tls.key',
  ORDERER_GENERAL_TLS_ROOTCAS: '[/node/tls/ca.crt]',
};
const TIMEOUT = 'ORDERER_GENERAL_KEEPALIVE_SERVERTIMEOUT';

const resource = (kind: string, rest: object) => ({ apiVersion: 'v1', kind, metadata: { name: 'order' }, ...rest });
const configMap = (data: object = {}) => resource('ConfigMap', { data: { ...VARIABLES, ...data } });

function deployment(changes: object = {}) {
  const container = {
    image: 'hyperledger/fabric-orderer:3.1.6',
    envFrom: [{ configMapRef: { name: 'order' } }],
    volumeMounts: [{ name: 'node', mountPath: '/node' }],
    ...changes,
  };
  const template = { metadata: { labels: { app: 'order' } }, spec: { containers: [container, { image: 'busybox' }] } };
  return resource('Deployment', { spec: { template } });
}

function reportOn(files: Readonly<Record<string, readonly object[]>>) {
  using folder = temporaryFolder();
  for (const [name, documents] of Object.entries(files)) {
    const text = name.endsWith('.json')
      ? JSON.stringify(documents[0])
      : documents.map((one) => stringify(one)).join('---\n');
    writeFileSync(join(folder.path, name), text);
  }
  const report = checkSetup([folder.path]);
  const errors = report.findings.filter(({ severity }) => severity === 'error');
  return { ...report, errors: errors.map(({ code, file }) => `${code} ${basename(file)}`) };
}

const withEnv = (...env: readonly object[]) => ({ 'map.yaml': [configMap()], 'node.yaml': [deployment({ env })] });

describe('a node in a Kubernetes manifest', () => {
  it.each<[string, Record<string, object[]>]>([
    ['several documents', { 'node.yaml': [configMap(), deployment()] }],
    ['several files', withEnv()],
    ['a List in JSON', { 'node.json': [resource('List', { items: [deployment(), configMap()] })] }],
  ])('is read from %s, and its volumes are named as not checked', (_, files) => {
    const { checked, findings, notChecked } = reportOn(files);
    expect([checked.nodes, findings]).toEqual([1, []]);
    expect(notChecked.map(({ reason }) => reason)).toEqual([expect.stringContaining('volumes and Secrets')]);
  });

  it.each<[string, Record<string, object[]>, string]>([
    ['a bad value in env', withEnv({ name: TIMEOUT, value: '20' }), 'bad_value node.yaml'],
    [
      'a bad value in a ConfigMap',
      { ...withEnv(), 'map.yaml': [configMap({ [TIMEOUT]: '20' })] },
      'bad_value map.yaml',
    ],
    [
      'a number without quotation marks',
      withEnv({ name: 'ORDERER_GENERAL_LISTENPORT', value: 7050 }),
      'bad_value node.yaml',
    ],
    [
      'a path outside all volumes',
      withEnv({ name: 'BASE', value: '/other' }, { name: 'ORDERER_GENERAL_LOCALMSPDIR', value: '$(BASE)/msp' }),
      'path_missing node.yaml',
    ],
    [
      'a loopback address behind a Service',
      {
        ...withEnv({ name: 'ORDERER_GENERAL_LISTENADDRESS', value: '127.0.0.1' }),
        'service.yaml': [resource('Service', { spec: { selector: { app: 'order' }, ports: [{ port: 7050 }] } })],
      },
      'bad_value node.yaml',
    ],
  ])('gets an error for %s', (_, files, expected) => {
    expect(reportOn(files).errors).toEqual([expected]);
  });

  it.each<[string, Record<string, object[]>]>([
    [
      'a bad value that env overrides',
      { ...withEnv({ name: TIMEOUT, value: '20s' }), 'map.yaml': [configMap({ [TIMEOUT]: '20' })] },
    ],
    ['a value from a Secret', withEnv({ name: TIMEOUT, valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } })],
    ['a placeholder', withEnv({ name: TIMEOUT, value: '$TIMEOUT' })],
    ['a ConfigMap that is not among the files', { 'node.yaml': [deployment()] }],
    ['two ConfigMaps of one name', { ...withEnv(), 'a.yaml': [configMap({ [TIMEOUT]: '20' })] }],
    [
      'a manifest that Kustomize may patch',
      { ...withEnv({ name: TIMEOUT, value: '20' }), 'kustomization.yaml': [{ resources: ['node.yaml'] }] },
    ],
    [
      'paths that a mounted orderer.yaml may set',
      {
        'node.yaml': [
          deployment({ envFrom: [], volumeMounts: [{ mountPath: '/etc/hyperledger/fabric/orderer.yaml' }] }),
        ],
      },
    ],
  ])('gets no error for %s', (_, files) => {
    expect(reportOn(files)).toMatchObject({ errors: [], checked: { nodes: 1 } });
  });

  it('never prints the value of a Secret', () => {
    const secret = resource('Secret', { stringData: { [TIMEOUT]: 'hunter2' } });
    const envFrom = [{ configMapRef: { name: 'order' } }, { secretRef: { name: 'order' } }];
    const report = reportOn({ 'node.yaml': [configMap(), secret, deployment({ envFrom })] });
    expect(report).toMatchObject({ findings: [], checked: { nodes: 1 } });
    expect(JSON.stringify(report)).not.toContain('hunter2');
  });
});
