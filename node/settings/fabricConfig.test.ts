import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CLUSTER_DEFAULTS } from '#node/orderer/cluster/grpcCluster.ts';
import { inCheckout } from '#test/kit/setup/vectorPath.ts';
import { CORE_KEYS } from './coreKeys.ts';
import { FabricConfig } from './fabricConfig.ts';
import { nodeConfigurationPage } from '../../build/nodeConfigurationPage.ts';
import { ORDERER_KEYS, SNAP_DIR } from './ordererKeys.ts';
import { ordererSettings } from './ordererSettings.ts';
import { peerSettings } from './peerSettings.ts';
import { readValue } from './values.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-fabric-config-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

type Environment = Readonly<Record<string, string>>;

function core(yaml: string | null, environment: Environment = {}): FabricConfig {
  if (yaml !== null) {
    writeFileSync(join(folder, 'core.yaml'), yaml);
  }
  return FabricConfig.load({
    name: 'core',
    keys: CORE_KEYS,
    environment: { FABRIC_CFG_PATH: folder, ...environment },
    workingFolder: '/',
  });
}

function orderer(yaml: string, environment: Environment = {}): FabricConfig {
  writeFileSync(join(folder, 'orderer.yaml'), yaml);
  return FabricConfig.load({
    name: 'orderer',
    keys: ORDERER_KEYS,
    environment: { FABRIC_CFG_PATH: folder, ...environment },
    workingFolder: '/',
  });
}

const refusal = (load: () => unknown): string => {
  try {
    load();
    return 'loaded';
  } catch (error) {
    const { code, message } = error as { code: string; message: string };
    return `${code}: ${message}`;
  }
};

describe('values', () => {
  it('parses values as Go Fabric does', () => {
    const durations: [unknown, number | null][] = [
      ['30s', 30_000],
      ['1m30s', 90_000],
      ['1.5h', 5_400_000],
      ['100ms', 100],
      ['250µs', 0.25],
      ['-5s', -5000],
      ['.5s', 500],
      ['1.m', 60_000],
      ['.s', null],
      [1_000_000_000, 1000],
      ['soon', null],
      ['5', 5e-6],
      ['5 s', null],
    ];
    for (const [written, milliseconds] of durations) {
      expect([written, readValue('duration', written, '/')]).toEqual([written, milliseconds]);
    }
    const sizes: [unknown, number | null][] = [
      [104_857_600, 104_857_600],
      ['1 MB', 1_048_576],
      ['64k', 65_536],
      ['2gb', 2_147_483_648],
      ['many', null],
    ];
    for (const [written, bytes] of sizes) {
      expect([written, readValue('size', written, '/')]).toEqual([written, bytes]);
    }
    expect(['true', 'T', 1, 'FALSE', 'f', 'yes'].map((one) => readValue('switch', one, '/'))).toEqual([
      true,
      true,
      true,
      false,
      false,
      null,
    ]);
    expect(readValue('path', 'tls/ca.crt', '/etc/x')).toBe('/etc/x/tls/ca.crt');
    expect(readValue('path', '/abs/ca.crt', '/etc/x')).toBe('/abs/ca.crt');
    expect(readValue('count', '12.5', '/')).toBeNull();
  });
});

describe('a configuration', () => {
  it("uses Fabric's defaults and warns if there is no file", () => {
    const config = core(null);
    expect(config.file).toBeNull();
    expect(config.warnings).toHaveLength(1);
    expect(config.value('peer.listenAddress', 'text')).toBe('0.0.0.0:7051');
    expect(config.value('peer.limits.concurrency.endorserService', 'count')).toBe(2500);
  });

  it('ignores the case of keys, and prefers the environment to the file and the file to defaults', () => {
    const yaml = 'PEER:\n  ListenAddress: 127.0.0.1:1\n  localmspid: Org1MSP\n  gossip:\n    bootstrap: [a:1, b:2]\n';
    const config = core(yaml, { CORE_PEER_LISTENADDRESS: '127.0.0.1:2', CORE_PEER_GOSSIP_STATE_ENABLED: 'true' });
    expect(config.value('peer.listenAddress', 'text')).toBe('127.0.0.1:2');
    expect(config.value('peer.localMspId', 'text')).toBe('Org1MSP');
    expect(config.warnings).toEqual([]);
  });

  it('warns of unknown keys in the file and the environment', () => {
    const config = core('peer:\n  listenAdress: x\n  tls:\n    enabeld: true\nnothing: 1\n', {
      CORE_PEER_LISTENADRESS: 'x',
    });
    expect(config.warnings.map((warning) => warning.replace(folder, ''))).toEqual([
      '/core.yaml: unknown key peer.listenAdress',
      '/core.yaml: unknown key peer.tls.enabeld',
      '/core.yaml: unknown key nothing',
      'unknown environment variable CORE_PEER_LISTENADRESS',
    ]);
  });

  it('lists keys that are set but have no effect', () => {
    const yaml = `peer:
  id: p
  networkId: test
  keepalive: { minInterval: 1s, client: { interval: 61s } }
  gossip: { pvtData: { transientstoreMaxBlockRetention: 5 } }
vm: { docker: { hostConfig: { Privileged: true } } }
`;
    expect(core(yaml).withoutEffect).toEqual(['vm']);
    expect(core('peer: { client: { connTimeout: 4s } }').withoutEffect).toEqual(['peer.client.connTimeout']);
  });

  it('ignores an empty environment variable, and reads plugin names from variables in lower case', () => {
    const config = core('peer:\n  id: here\n', {
      CORE_PEER_ID: '',
      CORE_PEER_HANDLERS_ENDORSERS_CUSTOM_LIBRARY: './mine.ts',
    });
    expect(config.value('peer.id', 'text')).toBe('here');
    expect(peerSettings(config, {}).endorsementPlugins).toEqual({ custom: join(folder, 'mine.ts') });
  });

  it('refuses a value of the wrong type, or one that selects an unsupported feature', () => {
    expect(refusal(() => core('peer:\n  keepalive:\n    interval: soon\n'))).toMatch(
      /^bad_value: peer.keepalive.interval is "soon", which is not a valid duration \(environment: CORE_PEER_KEEPALIVE_INTERVAL\)/,
    );
    expect(refusal(() => core('peer:\n  localMspType: idemix\n'))).toMatch(/^refused: peer.localMspType/);
    expect(refusal(() => core('peer: [1, 2'))).toMatch(/^unreadable: /);
    expect(refusal(() => core('just text'))).toMatch(/^unreadable: .*contains no keys/);
    expect(refusal(() => core(null, { FABRIC_CFG_PATH: join(folder, 'none') }))).toMatch(/^no_folder: /);
    const other = core('ledger:\n  state:\n    stateDatabase: MongoDB\n');
    expect(refusal(() => peerSettings(other, {}))).toMatch(/^bad_value: ledger.state.stateDatabase is "MongoDB"/);
    const noCertificate = core('peer:\n  tls:\n    enabled: true\n');
    expect(refusal(() => peerSettings(noCertificate, {}))).toMatch(
      /^missing_file: peer.tls.cert.file: cannot read .*tls\/server.crt/,
    );
    const half = core(`peer: { tls: { clientCert: { file: ${folder}/c.pem } } }`);
    expect(refusal(() => peerSettings(half, {}))).toMatch(/^bad_value: .* must both be set or must both be empty/);
    const admin = orderer('Admin:\n  TLS: { Enabled: true, ClientAuthRequired: false }\n');
    expect(refusal(() => ordererSettings(admin))).toMatch(/^refused: Admin.TLS.ClientAuthRequired must be set to true/);
    const address = core('peer:\n  listenAddress: everywhere\n');
    expect(refusal(() => peerSettings(address, {}))).toMatch(/^bad_value: peer.listenAddress .* not a valid host:port/);
  });
});

describe('settings', () => {
  it('reads the files that peer settings name, and makes paths absolute', () => {
    mkdirSync(join(folder, 'tls'));
    for (const name of ['server.crt', 'server.key', 'ca.crt', 'o.crt']) {
      writeFileSync(join(folder, 'tls', name), name);
    }
    const yaml = `
peer:
  fileSystemPath: data
  tls: { enabled: true, clientAuthRequired: true }
  discovery: { orgMembersAllowedAccess: true }
  deliveryclient:
    addressOverrides:
      - { from: 'orderer:7050', to: '127.0.0.1:1', caCertsFile: tls/o.crt }
  handlers:
    endorsers:
      escc: { name: DefaultEndorsement, library: '' }
      custom: { name: Mine, library: ./mine.ts }
chaincode:
  mode: dev
  externalBuilders:
    - { name: b, path: /b, propagateEnvironment: [HOME] }
ledger: { state: { stateDatabase: memory } }
ftl: { tracing: { file: records.ndjson, maxFileSize: 1 MB } }
`;
    const settings = peerSettings(core(yaml), { HOME: '/root' });
    expect(settings.fileSystemPath).toBe(join(folder, 'data'));
    expect(Buffer.from(settings.tls?.key ?? []).toString()).toBe('server.key');
    expect(settings.tls?.clientRoots).toHaveLength(2);
    expect(settings.discovery).toEqual({
      enabled: true,
      authCache: { enabled: true, maxSize: 1000, purgeRetentionRatio: 0.75 },
      orgMembersAllowedAccess: true,
    });
    expect(settings.delivery.overrides).toEqual([{ from: 'orderer:7050', to: '127.0.0.1:1', tlsRoots: 'o.crt' }]);
    expect(settings.endorsementPlugins).toEqual({ custom: join(folder, 'mine.ts') });
    expect(settings.chaincode.devMode).toBe(true);
    expect(settings.chaincode.externalBuilders).toEqual([{ name: 'b', path: '/b', propagateEnvironment: ['HOME'] }]);
    expect(settings.state).toBe('memory');
    expect(settings.tracing).toEqual({
      enabled: true,
      file: { path: join(folder, 'records.ndjson'), maxBytes: 1_048_576, maxFiles: 5 },
      seal: true,
    });
  });

  it('replaces a wildcard or auto-detected peer address with the IP address of the machine', () => {
    const at = (yaml: string): string => peerSettings(core(yaml), {}, '10.1.2.3').address;
    expect(at('peer: { address: peer0:7051 }')).toBe('peer0:7051');
    expect(at('peer: { address: 0.0.0.0:8051 }')).toBe('10.1.2.3:8051');
    expect(at('peer: { address: peer0:7051, addressAutoDetect: true }')).toBe('10.1.2.3:7051');
    expect(peerSettings(core(''), {}, null).address).toBe('127.0.0.1:7051');
  });

  it('uses the default for a value of 0, as Fabric does', () => {
    expect(peerSettings(core('peer: { authentication: { timewindow: 0s }, connectiontimeout: 0 }'), {})).toMatchObject({
      timeWindowMs: 900_000,
      connectionTimeoutMs: 5000,
    });
    const yaml = 'General: { MaxRecvMsgSize: 0, Authentication: { TimeWindow: 0s } }';
    expect(ordererSettings(orderer(yaml))).toMatchObject({
      maxReceiveBytes: 104_857_600,
      timeWindowMs: 900_000,
      connectionTimeoutMs: 120_000,
    });
  });

  it('replaces chaincode and delivery timeouts that are too short, as Fabric does', () => {
    const chaincode = (yaml: string) => peerSettings(core(`chaincode: { ${yaml} }`), {}).chaincode;
    expect(chaincode('executetimeout: 999ms, startuptimeout: 1s, installTimeout: 0s')).toMatchObject({
      executeTimeoutMs: 30_000,
      startupTimeoutMs: 5000,
      installTimeoutMs: 30_000,
    });
    expect(chaincode('executetimeout: 1s, startuptimeout: 6s, installTimeout: 2s')).toMatchObject({
      executeTimeoutMs: 1000,
      startupTimeoutMs: 6000,
      installTimeoutMs: 2000,
    });
    const zeros = 'connTimeout: 0, reconnectTotalTimeThreshold: 0, reConnectBackoffThreshold: 0';
    expect(peerSettings(core(`peer: { deliveryclient: { ${zeros} } }`), {}).delivery).toMatchObject({
      connectionTimeoutMs: 3000,
      reconnectTotalTimeThresholdMs: 3_600_000,
      reconnectBackoffThresholdMs: 3_600_000,
    });
  });

  const FOR_GO = 'chaincode: { system: { _lifecycle: enable, cscc: enable, qscc: enable } }';
  const BOTH_KEYS =
    'peer: { deliveryclient: { blockGossipEnabled: false }, gossip: { pvtData: { pullRetryThreshold: 7s } } }';
  it.for([
    ["the sample's defaults without a file", null, false, 60_000],
    ["the sample's defaults in the short file of a local network", 'peer: { id: local }', false, 60_000],
    ["Go's built-in defaults in a file for Go", FOR_GO, true, 0],
    ['the values of a file for Go that has them', `${FOR_GO}\n${BOTH_KEYS}`, false, 7000],
  ] as const)(
    'configures block dissemination and private data pulls from %s',
    ([, yaml, spreadBlocks, pullRetryMs]) => {
      expect(peerSettings(core(yaml), {})).toMatchObject({ gossip: { spreadBlocks }, privateData: { pullRetryMs } });
    },
  );

  it('reads the operations and metrics settings of core.yaml and orderer.yaml', () => {
    for (const name of ['ops.crt', 'ops.key', 'ops-ca.crt']) {
      writeFileSync(join(folder, name), name);
    }
    const yaml = `
operations:
  listenAddress: '[::1]:9555'
  tls:
    enabled: true
    cert: { file: ops.crt }
    key: { file: ops.key }
    clientRootCAs: { files: [ops-ca.crt] }
metrics:
  provider: statsd
  statsd: { network: tcp, address: 10.0.0.1:8126, writeInterval: 2s, prefix: org1 }
`;
    const { operations } = peerSettings(core(yaml), {});
    expect(operations).toMatchObject({ host: '::1', port: 9555, unknownProvider: null });
    expect(operations.tls?.clientAuthRequired).toBe(false);
    expect(operations.tls?.clientRoots.map((root) => Buffer.from(root).toString())).toEqual(['ops-ca.crt']);
    expect(operations.metrics).toEqual({
      provider: 'statsd',
      statsd: { network: 'tcp', host: '10.0.0.1', port: 8126, writeIntervalMs: 2000, prefix: 'org1' },
    });
    const ordering = ordererSettings(orderer('Metrics: { Provider: prometheus }')).operations;
    expect(ordering).toEqual({
      host: '127.0.0.1',
      port: 8443,
      tls: null,
      metrics: { provider: 'prometheus' },
      unknownProvider: null,
    });
    // Fabric warns and runs without metrics.
    expect(peerSettings(core('metrics: { provider: graphite }'), {}).operations).toMatchObject({
      metrics: { provider: 'disabled' },
      unknownProvider: 'graphite',
    });
    const refused = (file: string): string => refusal(() => peerSettings(core(file), {}));
    expect(refused('operations: { tls: { enabled: true } }')).toMatch(/^bad_value: operations.tls.cert.file/);
    expect(refused('metrics: { provider: statsd, statsd: { network: ipx } }')).toMatch(/^bad_value: metrics.statsd/);
    expect(refused('operations: { listenAddress: here }')).toMatch(/^bad_value: operations.listenAddress/);
  });

  it('reads orderer settings, and refuses to bootstrap from a genesis file', () => {
    const settings = ordererSettings(
      orderer('General:\n  ListenPort: 7055\n  Throttling: { Rate: 10 }\nFileLedger: { Location: ledger }\n', {
        ORDERER_GENERAL_LISTENADDRESS: '127.0.0.2',
        ORDERER_ADMIN_LISTENADDRESS: '127.0.0.1:9000',
      }),
    );
    expect(settings.listenAddress).toBe('127.0.0.2:7055');
    expect(settings.ledgerPath).toBe(join(folder, 'ledger'));
    expect(settings.throttling).toEqual({ rate: 10, inactivityTimeoutMs: 5000 });
    expect(settings.admin).toEqual({ host: '127.0.0.1', port: 9000, tls: null });
    expect(settings.maxRequestBodySize).toBe(1_048_576);
    expect(refusal(() => orderer('General:\n  BootstrapMethod: file\n'))).toMatch(/^refused: General.BootstrapMethod/);
    expect(refusal(() => orderer('General:\n  BootstrapMethod: none\n'))).toBe('loaded');
    // Containers of Fabric 1.4 set these variables.
    const old = { ORDERER_GENERAL_GENESISMETHOD: 'file', ORDERER_GENERAL_GENESISFILE: '/genesis.block' };
    expect(refusal(() => orderer('', old))).toMatch(/^refused: General.GenesisMethod.*Fabric 1\.4/);
  });
});

const pair = (name: string) => ({
  certificate: Buffer.from(name),
  key: Buffer.from(name),
  files: { certificate: join(folder, name), key: join(folder, name) },
});
const snapshots = (keys: string) => ordererSettings(orderer(`Consensus: { ${keys} }`)).snapshotPath;

describe('cluster settings', () => {
  const TLS = {
    ORDERER_GENERAL_TLS_ENABLED: 'true',
    ORDERER_GENERAL_TLS_CERTIFICATE: 'general',
    ORDERER_GENERAL_TLS_PRIVATEKEY: 'general',
  };
  const cluster = (keys: string, environment: Environment = TLS) => {
    ['general', 'client', 'server', 'ca'].forEach((name) => writeFileSync(join(folder, name), name));
    return ordererSettings(orderer(`General: { Cluster: { ${keys} } }`, environment)).cluster;
  };

  it("uses the general listener and its certificate by default, and Fabric's defaults for 0", () => {
    const { maxReceiveBytes: _receive, maxSendBytes: _send, timeWindowMs: _window, ...defaults } = CLUSTER_DEFAULTS;
    const expected = { ...defaults, listener: null, tls: true, clientCertificate: pair('general') };
    expect(cluster('')).toEqual(expected);
    expect(cluster('RPCTimeout: 0s, SendBufferSize: 0, ListenPort: 0, ListenAddress: , ClientCertificate: ')).toEqual(
      expected,
    );
    expect(refusal(() => cluster('RPCTimeout: -1s'))).toMatch(/General.Cluster.RPCTimeout must not be negative/);
  });

  it('reads no cluster certificates without TLS', () => {
    const settings = cluster('ClientCertificate: absent, ClientPrivateKey: absent, RootCAs: [absent]', {});
    expect(settings).toMatchObject({ tls: false, clientCertificate: null, rootCas: [] });
  });

  it('gives a separate cluster listener mutual TLS, and requires all four of its keys', () => {
    const listener = 'ListenAddress: "::1", ListenPort: 7051, ServerCertificate: server, ServerPrivateKey: server';
    expect(cluster(`${listener}, RootCAs: [ca], ClientCertificate: client, ClientPrivateKey: client`)).toMatchObject({
      listener: {
        address: '[::1]:7051',
        tls: { ...pair('server'), clientRoots: [Buffer.from('ca')], clientAuthRequired: true },
      },
      clientCertificate: pair('client'),
    });
    expect(cluster(listener).clientCertificate).toBeNull();
    expect(refusal(() => cluster('ListenAddress: a, ListenPort: 1, ServerCertificate: server'))).toMatch(
      /also needs General.Cluster.ServerPrivateKey\./,
    );
  });

  it("uses the TLS time shift of the cluster's listener for outgoing calls to other orderers", () => {
    const listener = 'ListenAddress: a, ListenPort: 7051, ServerCertificate: server, ServerPrivateKey: server';
    const general = { ...TLS, ORDERER_GENERAL_TLS_TLSHANDSHAKETIMESHIFT: '1s' };
    expect(cluster('TLSHandshakeTimeShift: 2s', general).timeShiftMs).toBe(1000);
    expect(cluster(`${listener}, TLSHandshakeTimeShift: 2s`, general)).toMatchObject({
      timeShiftMs: 2000,
      listener: { tls: { timeShiftMs: 2000 } },
    });
  });

  it('keeps snapshots with the log if only Consensus.WALDir is set', () => {
    expect(['', 'WALDir: /wal', 'WALDir: /wal, SnapDir: /snap'].map(snapshots)).toEqual([SNAP_DIR, null, '/snap']);
  });
});

describe('the reference of node configuration keys', () => {
  it('keeps docs/nodes/configuration.md up to date', () => {
    expect(readFileSync(inCheckout('docs/nodes/configuration.md'), 'utf8')).toBe(nodeConfigurationPage());
  });
});

describe('the recorded settings', () => {
  it('are the effective values without secrets', () => {
    const recorded = core('peer:\n  id: p\nledger:\n  state:\n    couchDBConfig:\n      password: 1234', {
      CORE_LEDGER_STATE_TOTALQUERYLIMIT: '5',
    }).recorded();
    expect(recorded).toEqual(
      expect.arrayContaining(['peer.id=p', 'ledger.state.totalQueryLimit=5', 'peer.gossip.bootstrap=[127.0.0.1:7051]']),
    );
    expect(recorded.join()).not.toMatch(/password|peer\.gateway\.dialTimeout/);
  });

  it('withhold no default of a peer or an orderer', () => {
    const all = [...core(null).recorded(), ...orderer('General: {}').recorded()];
    expect(all.filter((one) => one.endsWith('=(removed)'))).toEqual([]);
  });
});
