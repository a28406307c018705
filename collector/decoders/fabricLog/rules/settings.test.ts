import { expect, test } from 'vitest';
import { settingsIn } from './settings.ts';

test('lists the settings of a peer without secrets', () => {
  const dump = `ledger:
    couchdbconfig:
        address: admin:x@couch:5984
        password: x
        username: x
        maxretries: 3
peer:
    bccsp:
        pkcs11:
            pin: 1234
    id: peer0
    hsmpin: 1234
    hook: https://host/${'a1'.repeat(16)}
    my-secrets:
        first: x
vm:
    endpoint: x`;
  expect(settingsIn(dump)).toEqual(['ledger.couchdbconfig.maxretries=3', 'peer.id=peer0']);
});

test('lists the settings of an orderer without secrets', () => {
  const dump = '\tGeneral.TLS.PrivateKey = "x"\n\tGeneral.ListenAddress = "::"\n\tKafka.SASL.Password = "x"';
  expect(settingsIn(dump)).toEqual(['General.ListenAddress=::']);
});
