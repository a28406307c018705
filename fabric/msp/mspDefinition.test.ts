import { msp } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { type MspDefinition, mspConfigOf, readMspConfig } from './mspDefinition.ts';
import { MspError } from './mspError.ts';

const bytes = (text: string): Uint8Array => new Uint8Array(Buffer.from(text));
const unit = (name: string) => ({ name, certificate: bytes(`authority of ${name}`) });
const whole: MspDefinition = {
  mspId: 'OrgMSP',
  rootCerts: [bytes('root 1'), bytes('root 2')],
  intermediateCerts: [bytes('intermediate')],
  admins: [bytes('admin')],
  revocationLists: [bytes('list')],
  units: [unit('sales')],
  nodeUnits: { enable: true, client: unit('c'), peer: unit('p'), admin: unit('a'), orderer: unit('o') },
  tlsRootCerts: [bytes('tls')],
  tlsIntermediateCerts: [bytes('below tls')],
  signatureHashFamily: 'SHA3',
  identifierHash: 'SHA384',
};

describe('the definition of an MSP', () => {
  it.each<readonly [what: string, definition: MspDefinition]>([
    ['whole', whole],
    ['without node units', { ...whole, nodeUnits: null }],
    ['with node units that are turned off', { ...whole, nodeUnits: { ...whole.nodeUnits!, enable: false } }],
    [
      'with a unit of no kind',
      { ...whole, nodeUnits: { enable: true, client: null, peer: null, admin: null, orderer: null } },
    ],
  ])('round-trips through an MSP configuration: %s', (_what, definition) => {
    expect(readMspConfig(mspConfigOf(definition))).toEqual(definition);
  });

  it("encodes an MSP definition in Fabric's protobuf fields", () => {
    const config = mspConfigOf(whole);
    expect(config.getType()).toBe(0);
    const message = msp.FabricMSPConfig.deserializeBinary(config.getConfig_asU8());
    expect(message.getName()).toBe('OrgMSP');
    expect(message.getRootCertsList_asU8()).toEqual(whole.rootCerts);
    expect(message.getIntermediateCertsList_asU8()).toEqual(whole.intermediateCerts);
    expect(message.getAdminsList_asU8()).toEqual(whole.admins);
    expect(message.getRevocationListList_asU8()).toEqual(whole.revocationLists);
    expect(message.getTlsRootCertsList_asU8()).toEqual(whole.tlsRootCerts);
    expect(message.getTlsIntermediateCertsList_asU8()).toEqual(whole.tlsIntermediateCerts);
    const units = message.getFabricNodeOus()?.toObject();
    expect(units?.clientOuIdentifier?.organizationalUnitIdentifier).toBe('c');
    expect(units?.ordererOuIdentifier?.organizationalUnitIdentifier).toBe('o');
  });

  // Fabric, msp/mspimplsetup.go, `setupCrypto`.
  it('defaults to SHA2 and SHA256 if the definition names no hash functions', () => {
    const message = new msp.FabricMSPConfig();
    const read = (): readonly string[] => {
      const config = new msp.MSPConfig();
      config.setConfig(message.serializeBinary());
      const { signatureHashFamily, identifierHash } = readMspConfig(config);
      return [signatureHashFamily, identifierHash];
    };
    expect(read()).toEqual(['SHA2', 'SHA256']);
    message.setCryptoConfig(new msp.FabricCryptoConfig());
    expect(read()).toEqual(['SHA2', 'SHA256']);
  });

  it.each([
    [1, 'expected an MSP with X.509 certificates, not Idemix'],
    [2, 'unknown MSP type 2'],
  ])('refuses an MSP definition of type %i', (type, message) => {
    const config = new msp.MSPConfig();
    config.setType(type);
    expect(() => readMspConfig(config)).toThrow(
      expect.objectContaining({ code: 'unsupported_type', message: expect.stringContaining(message) as string }),
    );
  });
});

it('names the MSP in an MspError if the MSP is known', () => {
  const errors = [new MspError('untrusted', 'OrgMSP', 'a reason'), new MspError('untrusted', null, 'a reason')];
  expect(errors.map(({ message, mspId }) => [message, mspId])).toEqual([
    ['MSP OrgMSP: a reason', 'OrgMSP'],
    ['a reason', null],
  ]);
});
