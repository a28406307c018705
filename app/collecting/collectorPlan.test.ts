import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import type { COLLECTOR_OPTIONS } from '#app/config/options/collectorOptions.ts';
import { beginPause } from '#collector/deliver/pause.ts';
import type { Inbox } from '#store/inbox.ts';
import { writeAt } from '#test/kit/collector/profileFiles.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { storeAccess } from '../store/configuredStore.ts';
import { collectorPlan } from './collectorOptions.ts';

it('sends every option of a collector and its store to a thread without a change', () => {
  using folder = temporaryFolder();
  const file = (name: string, content: unknown): string => writeAt(join(folder.path, name), content);
  const certificate = file('cert.pem', '-----BEGIN CERTIFICATE-----');
  const key = file('key.pem', '-----BEGIN PRIVATE KEY-----');
  const token = file('token', 'a-token-for-the-tests-of-the-plan');
  // The type demands a value for each new option. Those that are left out are other spellings of a token.
  const collector: Record<Exclude<keyof typeof COLLECTOR_OPTIONS, 'otlpToken' | 'otlpLogsToken'>, unknown> = {
    logs: ['*.log'],
    blocks: ['blocks'],
    deliver: file('deliver.json', [{ address: 'peer0:7051', tlsRoots: certificate, mspId: 'Org1MSP', msp: 'msp' }]),
    docker: true,
    kubernetes: true,
    namespace: 'a,b',
    useNodeKeys: true,
    useSecrets: true,
    profile: ['profile.json'],
    wallet: 'wallet',
    identity: 'user1',
    probe: 'all',
    probeAllowAddress: '169.254.1.2',
    canary: ['mychannel/bonds/Read/1'],
    canarySubmit: ['mychannel/bonds/Touch'],
    contents: ['bonds'],
    contentsMask: ['owner'],
    contentsUnmask: ['numbers'],
    contentsProto: [
      `bonds:${file('bond.proto', 'syntax = "proto3"; enum Kind { A = 0; } message Bond { map<string, Bond> parts = 1; Kind kind = 2; }')}`,
    ],
    contentsMessage: ['bonds:write=Bond'],
    contentsLimit: 1000,
    rawLogs: 'on',
    rawLogsLimit: 1,
    beats: '127.0.0.1:0',
    beatsCertificate: certificate,
    beatsKey: key,
    beatsClientCa: certificate,
    beatsVersions: ['2'],
    inbox: true,
    otlp: ['127.0.0.1:0'],
    otlpCertificate: certificate,
    otlpKey: key,
    otlpClientCa: certificate,
    otlpTokenFile: token,
    otlpLogsTokenFile: file('logsToken', 'another-token-for-the-tests-of-the-plan'),
    allowAnonymousSenders: true,
    otlpAllowedOrigins: ['*'],
    otlpOmittedAttributes: ['user.*'],
    nodes: file('nodes.json', [{ name: 'peer0', msp: 'Org1MSP', kind: 'peer' }]),
    format: 'fabric',
    from: 'end',
    since: '90d',
    deadLetters: 'dead.ndjson',
    pollInterval: '1s',
    checkRecords: false,
  };
  const store = {
    store: 'elasticsearch:https://127.0.0.1:9200',
    elasticsearchApiKeyFile: token,
    elasticsearchCa: certificate,
    retention: '30d',
  };
  const { options } = loadOptions({ flags: { ...collector, ...store }, environment: {} });
  const sent = [collectorPlan(options, { inbox: () => ({}) as Inbox }, beginPause()), storeAccess(options)];
  // A clone refuses functions, and loses the class of an object or a Buffer.
  expect(structuredClone(sent)).toStrictEqual(sent);
});
