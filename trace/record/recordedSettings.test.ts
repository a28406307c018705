import { expect, test } from 'vitest';
import { redact } from '#base/redaction.ts';
import { goSettingsOf } from '../releases/goSettings.ts';
import { NEWEST_PATCHES } from '../releases/release.ts';
import { isKeptByFirstRules, recordedSettings } from './recordedSettings.ts';

test.each([
  ['General.Limits.Concurrency.ClusterReplication', '-1'],
  ['General.Cluster.CertExpirationWarningThreshold', '168h0m0s'],
  ['ChannelParticipation.MaxRequestBodySize', '1 MB'],
  ['Admin.TLS.ClientAuthRequired', 'true'],
  ['peer.deliveryclient.blockcensorshiptimeoutkey', '30s'],
  ['peer.aLimitOfALaterRelease', '7'],
  ['peer.tls.key.file', '/数据/tls/server.key'],
  ['chaincode.node.runtime', `registry:5000/nodeenv@sha256:${'ab'.repeat(32)}`],
  ['chaincode.logging.format', '%{level:.4s} -> %{message}'],
])('keeps %s, and the store does not redact it', (name, value) => {
  expect(recordedSettings([[name, value]]).map(redact)).toEqual([`${name}=${value}`]);
});

test.each([
  'peer.hsmpin',
  'peer.hsm.unlockcode',
  'peer.bccsp.pkcs11.altid',
  'ftl.archive.accessKeyId',
  'Kafka.SASLPlain.User',
  'vm.docker.hostconfig.logconfig.config.splunk-token',
  'chaincode.externalbuilders.environment.port',
  'home',
])('leaves out %s, even if it is a number', (name) => {
  expect(recordedSettings([[name, '1234']])).toEqual([]);
});

test.each([
  ['peer.magicword', 'hunter2'],
  ['vm.docker.hostconfig.logconfig.config.loki-url', 'https://host/push/hunter2'],
  ['vm.endpoint', 'tcp://admin:hunter2@host:2376'],
  ['ftl.archive.endpoint', 'https://host/?sig=hunter2'],
  ['ftl.archive.endpoint', `https://host/${'a1'.repeat(16)}`],
  ['Kafka.TLS.Certificate', '-----BEGIN\nhunter2'],
])('withholds the value of %s=%j', (name, value) => {
  expect(recordedSettings([[name, value]])).toEqual([`${name}=(removed)`]);
});

test.each([
  ['peer.gossip.pullinterval', '4s', true],
  ['General.TLS.RootCAs', '[a b]', true],
  ['vm.endpoint', 'unix:///x', false],
  ['Consensus.WALDir', '/wal', false],
  ['peer.tls.clientrootcas.files', '[a]', false],
  ['peer.deliveryclient.addressoverrides.from', 'a:1', false],
  ['peer.magicword', 'x', false],
])('says whether records of both rules agree on %s=%s', (name, value, isKept) => {
  expect(isKeptByFirstRules(name, value)).toBe(isKept);
});

const exampleOf = (name: string, kind: string) =>
  /format$/i.test(name) ? '%{message}' : /^(?:text|path)$/.test(kind) && !name.startsWith('Consensus') ? 'word' : '1';

test('keeps every setting of every Go release, except for its secrets', () => {
  const known = NEWEST_PATCHES.flatMap((release) =>
    (['peer', 'orderer'] as const).flatMap((role) => goSettingsOf(role, release).values().toArray()),
  );
  const lost = known.filter(({ name, kind, sample = exampleOf(name, kind) }) =>
    recordedSettings([[name, sample]]).every((line) => line.endsWith('=(removed)')),
  );
  const lastParts = new Set(lost.map(({ name }) => name.replace(/^.*\.(?:Client|Server)?/, '')));
  expect([...lastParts].toSorted()).toEqual(['AltID', 'Label', 'Pin', 'PrivateKey', 'password', 'username']);
});
