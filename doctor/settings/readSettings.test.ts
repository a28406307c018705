import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { Findings } from '../findings.ts';
import { loadNodes } from '../nodes/loadNodes.ts';
import type { NodeKind, NodeSource } from '../nodes/nodeSource.ts';
import { releaseOf } from '../nodes/release.ts';
import { parseGoYaml } from './goYaml.ts';

/** A container of an official image, or of FTL's for the tag `ftl`. Nothing but the given file is mounted. */
function read(kind: NodeKind, tag: string, environment: Record<string, string>, yaml?: string) {
  using folder = temporaryFolder();
  const [file, configFile] = [join(folder.path, 'compose.yaml'), join(folder.path, 'settings.yaml')];
  writeFileSync(configFile, yaml ?? '');
  const image = tag === 'ftl' ? 'ftl:1' : `hyperledger/fabric-${kind}:${tag}`;
  const source = {
    kind,
    certainty: 'proven',
    file,
    variables: new Map(Object.entries(environment).map(([name, value]) => [name, { value, file }])),
    configFile: yaml === undefined ? null : configFile,
    service: { name: 'node', image, networkMode: 'host', hostNames: [] as string[] } as unknown,
    release: releaseOf(image),
    isKnownImage: tag !== 'ftl',
    locate: (_path: string) => 'absent',
  } as unknown as NodeSource;
  const findings = new Findings();
  const node = loadNodes([source], findings)[0]!;
  const about = (word: string) =>
    findings.all.filter(({ problem }) => problem.includes(word)).map(({ severity }) => severity);
  return { node, about, findings };
}

describe('defaults', () => {
  it.each([
    ['1.4.12', 'provisional'],
    ['2.2', 'file'],
    ['2.5.9', 'file'],
    ['3.1', 'none'],
    ['latest', null],
  ])('gives an orderer of %s the bootstrap method %s', (tag, method) => {
    expect(read('orderer', tag, {}).node.bootstrap.method).toBe(method);
  });

  it("takes the bootstrap file from Fabric 1's key", () => {
    const { bootstrap } = read('orderer', '2.2', { ORDERER_GENERAL_GENESISFILE: '/genesis.block' }).node;
    expect(bootstrap).toMatchObject({ method: 'file', fileKey: 'General.GenesisFile', file: '/genesis.block' });
  });

  it("drops the sample's defaults if a file is mounted", () => {
    const key = 'Admin.TLS.ClientAuthRequired';
    expect(read('orderer', '2.5', {}).node.isOn(key)).toBe(true);
    expect(read('orderer', '2.5', {}, 'Admin: { TLS: {} }').node.isOn(key)).toBe(false);
  });

  it.each([
    ['2.1', []],
    ['2.2', ['error']],
    ['latest', []],
  ])("judges a leader election by the image's orgLeader in %s", (tag, expected) => {
    expect(read('peer', tag, { CORE_PEER_GOSSIP_USELEADERELECTION: 'true' }).about('orgLeader')).toEqual(expected);
  });

  it.each([
    ['2.2', []],
    ['2.3', ['error']],
    ['latest', []],
  ])("finds that the admin service's default port is taken in %s", (tag, expected) => {
    expect(read('orderer', tag, { ORDERER_OPERATIONS_LISTENADDRESS: '0.0.0.0:9443' }).about('9443')).toEqual(expected);
  });
});

describe('names', () => {
  it.each([
    ['2.2.0', []],
    ['2.5', ['warning']],
    ['latest', []],
  ])('knows a key only in its releases, for the tag %s', (tag, expected) => {
    const name = 'CORE_LEDGER_STATE_COUCHDBCONFIG_WARMINDEXESAFTERNBLOCKS';
    expect(read('peer', tag, { [name]: '5' }).about(name)).toEqual(expected);
  });

  it("refuses an orderer's file whose keys no single release has", () => {
    expect(read('orderer', 'latest', {}, 'Kafka: { Verbose: true }').about('Kafka')).toEqual(['note']);
    const mixed = 'Kafka: { Verbose: true }\nGeneral: { Throttling: { Rate: 0 } }';
    expect(read('orderer', 'latest', {}, mixed).about('Kafka')).toEqual(['error']);
  });

  it('does not judge the keys of a release that it does not know', () => {
    expect(read('orderer', '4.0', {}, 'General: { Future: 1 }').about('Future')).toEqual([]);
  });

  it("ignores an orderer's variable if its file lacks the section", () => {
    const { node, about } = read('orderer', '2.5', { ORDERER_ADMIN_LISTENADDRESS: '0.0.0.0:7053' }, 'General: {}');
    expect([node.text('Admin.ListenAddress'), about('ORDERER_ADMIN_LISTENADDRESS')]).toEqual([null, ['warning']]);
  });

  it("reads a variable in mixed case only for FTL's nodes", () => {
    const environment = { CORE_PEER_mspConfigPath: '/msp' };
    expect(read('peer', '2.5', environment).about('mspConfigPath')).toEqual(['error']);
    const own = read('peer', 'ftl', environment);
    expect([own.node.text('peer.mspConfigPath'), own.about('mspConfigPath')]).toEqual(['/msp', []]);
  });
});

it('refuses a section that contains itself', () => {
  expect(parseGoYaml(Buffer.from('peer: &a { x: *a, y: *a }'))).toMatchObject({
    content: null,
    flaw: { isProven: true },
  });
});

it("accepts a list in brackets for FTL's peer only", () => {
  const environment = { CORE_PEER_TLS_CLIENTROOTCAS_FILES: '[/a.crt,/b.crt]' };
  const own = read('peer', 'ftl', environment);
  expect([own.node.list('peer.tls.clientRootCAs.files'), own.about('ROOTCAS')]).toEqual([['/a.crt', '/b.crt'], []]);
  expect(read('peer', '2.5', environment).about('ROOTCAS')).toEqual(['warning']);
});

describe('releases', () => {
  const LIMITS = 'General: { MaxConcurrentStreams: 2500, Limits: { Concurrency: { ClusterReplication: -1 } } }';

  it.each([
    ['3.1.6', []],
    ['3.1.5', ['error']],
    ['2.5', ['error']],
    ['3.1', ['warning']],
    ['latest', ['warning']],
    ['3.1.99', []],
  ])("judges the orderer's keys of 3.1.6 for the tag %s", (tag, severities) => {
    expect(read('orderer', tag, {}, LIMITS).about('MaxConcurrentStreams')).toEqual(severities);
  });

  it('advises an upgrade for a key of a later release, and says that an older peer ignores it', () => {
    const { findings } = read('peer', '3.1.5', { CORE_LEDGER_STATE_MAXRWSETSIZE: '65536' });
    expect(findings.all.filter(({ code }) => code === 'unknown_variable')).toMatchObject([
      {
        severity: 'warning',
        problem: expect.stringContaining('from 3.1.6 on'),
        fix: expect.stringMatching(/^Upgrade/),
      },
    ]);
  });

  it.each(['3.1.99', '2.5.99', '3.9', '4.0.0'])(
    'says that %s is newer than it knows, and calls no setting fatal',
    (tag) => {
      const yaml = 'General: { Future: 1, ListenPort: port, BootstrapMethod: future }';
      const { findings, about } = read('orderer', tag, { FABRIC_LOGGING_SPEC: 'trace' }, yaml);
      expect(about('newer than FTL knows')).toEqual(['note']);
      expect(about('may have changed since')).toContain('warning');
      expect([about('Future'), findings.all.filter(({ severity }) => severity === 'error')]).toEqual([[], []]);
    },
  );

  it.each([
    ['3.1.5', ['note']],
    ['2.5', ['note']],
    ['3.1.6', []],
    ['3.1', []],
    ['ftl', []],
  ])('notes known security faults for the tag %s only if each release of it has them', (tag, severities) => {
    expect(read('peer', tag, {}).about('known security faults')).toEqual(severities);
  });
});
