import { expect, test } from 'vitest';
import { readDump } from './settings.ts';

test('lists the settings of a peer, with its lists and folded lines, and without secrets', () => {
  const dump = `Peer config with combined core.yaml settings and environment variable overrides:
chaincode:
    externalbuilders:
        - name: first
          propagateenvironment:
            - HOME
        - name: second
ledger:
    couchdbconfig:
        couchdbaddress: admin:x@couch:5984
        password: |-
            maxretries: 9
        username: x
        maxretries: 3
peer:
    bccsp:
        default: PKCS11
        pkcs11:
            label: x
            pin: 1234
    gossip:
        bootstrap: a:1
            b:2
    my-secrets:
        first: x
unknown:
    enabled: true
vm:
    endpoint: unix:///run/docker.sock`;
  expect(readDump(dump, 'peer').settings).toEqual([
    'chaincode.externalbuilders.name=[first second]',
    'ledger.couchdbconfig.couchdbaddress=(removed)',
    'ledger.couchdbconfig.maxretries=3',
    'peer.bccsp.default=PKCS11',
    'peer.gossip.bootstrap=a:1 b:2',
    'vm.endpoint=unix:///run/docker.sock',
  ]);
});

test('reads the other sections of a peer if one is damaged', () => {
  expect(readDump('ledger:\n  a: [1\npeer:\n  id: p\n', 'peer').settings).toEqual(['peer.id=p']);
});

test('lists the settings of an orderer without secrets', () => {
  const dump = `\tGeneral.TLS.PrivateKey = "x"
\tGeneral.ListenAddress = "::"
\tKafka.SASLPlain.Password = "x"
\tKafka.TLS.Certificate = "-----BEGIN CERTIFICATE-----
MIIC
"
\tConsensus = map[EvictionSuspicion:5m0s WALDir:/my data/wal]`;
  expect(readDump(dump, 'orderer').settings).toEqual([
    'General.ListenAddress=::',
    'Kafka.TLS.Certificate=(removed)',
    'Consensus.EvictionSuspicion=5m0s',
    'Consensus.WALDir=/my data/wal',
  ]);
});

test.each([
  ['operations:\n    listenaddress: :9443\n    tls:\n        enabled: "true"', { of: 'https', value: ':9443' }],
  ["operations:\n    listenaddress: '[::]:9443'", { of: 'http', value: '[::]:9443' }],
  ['\tOperations.ListenAddress = "o:8443"\n\tOperations.TLS.Enabled = false', { of: 'http', value: 'o:8443' }],
  ['operations:\n    listenaddress: host/path?:80', undefined],
  ['operations:\n    listenaddress: 127.0.0.1:0', undefined],
])('finds the operations service in %j', (dump, found) => {
  const { trait } = readDump(dump, dump.startsWith('\t') ? 'orderer' : 'peer');
  expect(trait).toEqual(found && { name: 'operations', ...found });
});
