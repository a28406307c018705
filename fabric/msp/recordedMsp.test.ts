import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { vendoredBlocks, VERSIONS } from '#test/kit/blocks/recordedBlocks.ts';
import { mspConfigOf, readMspConfig } from './mspDefinition.ts';
import { readMspFolder, readSigner } from './mspFolder.ts';
import { rolePrincipal, type PolicyRole } from '#fabric/policy/policyDsl.ts';
import { authority, issue, serialized } from '#test/kit/organization/authority.ts';
import { mspConfigs, vendoredChannel } from '#test/kit/channel/recordedChannel.ts';
import { X509Msp } from './x509Msp.ts';

const VECTORS = resolve(import.meta.dirname, '../../test/vectors/msp');
const read = (name: string) => ({ pem: new Uint8Array(readFileSync(join(VECTORS, 'identities', name))) });
const ROLES: readonly PolicyRole[] = ['member', 'admin', 'client', 'peer', 'orderer'];

const temporary = mkdtempSync(join(tmpdir(), 'msp-'));
afterAll(() => rmSync(temporary, { recursive: true }));

const rolesIn = (owner: X509Msp, name: string) => {
  const identity = owner.deserializeIdentity(serialized(read(name), owner.mspId));
  return ROLES.filter((role) => identity.satisfies(rolePrincipal(owner.mspId, role)) === null).join(' ');
};

describe('MSP folders of a real network', () => {
  const org1 = new X509Msp(readMspFolder(join(VECTORS, 'Org1MSP'), 'Org1MSP'), '1.4.3');
  const orderers = new X509Msp(readMspFolder(join(VECTORS, 'OrdererMSP'), 'OrdererMSP'), '1.4.3');

  it('gives peers, clients, admins and orderers their roles', () => {
    expect([
      rolesIn(org1, 'peer0.org1.example.com-cert.pem'),
      rolesIn(org1, 'User1@org1.example.com-cert.pem'),
      rolesIn(org1, 'Admin@org1.example.com-cert.pem'),
      rolesIn(orderers, 'orderer1.example.com-cert.pem'),
    ]).toEqual(['member peer', 'member client', 'member admin', 'member orderer']);
  });

  it('rejects TLS certificates and members of other organisations', () => {
    for (const name of [
      'peer0.org2.example.com-cert.pem',
      'peer0.org1.example.com-tls.pem',
      'orderer1.example.com-cert.pem',
    ]) {
      expect(() => rolesIn(org1, name)).toThrow(expect.objectContaining({ code: 'untrusted' }));
    }
    const peer = serialized(read('peer0.org1.example.com-cert.pem'), 'Org2MSP');
    expect(() => org1.deserializeIdentity(peer)).toThrow(expect.objectContaining({ code: 'unknown_msp' }));
  });

  it('reads the same MSP definition from the folder as from the channel configuration', () => {
    const folder = readMspFolder(join(VECTORS, 'Org1MSP'), 'Org1MSP');
    const inChannel = mspConfigs(vendoredChannel('v3.1.5').root).map(readMspConfig);
    expect(inChannel.find(({ mspId }) => mspId === 'Org1MSP')).toEqual(folder);
    expect(readMspConfig(mspConfigOf(folder))).toEqual(folder);
  });
});

describe('MSP folders', () => {
  const root = authority('root');
  const peer = issue(root, { units: ['peer'] });
  const folder = join(temporary, 'made');
  const put = (name: string, contents: string | Uint8Array) => {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), contents);
  };

  it('loads the signing key from an MSP folder', async () => {
    put('cacerts/ca.pem', root.pem);
    put('signcerts/peer.pem', peer.pem);
    expect(() => readSigner(folder, 'OrgMSP')).toThrow(expect.objectContaining({ code: 'bad_folder' }));
    put('keystore/another_sk', issue(root).privateKey.export({ type: 'pkcs8', format: 'pem' }));
    put('keystore/notes.txt', 'no key');
    expect(() => readSigner(folder, 'OrgMSP')).toThrow(expect.objectContaining({ code: 'bad_folder' }));
    put('keystore/priv_sk', peer.privateKey.export({ type: 'pkcs8', format: 'pem' }));
    const signer = readSigner(folder, 'OrgMSP');
    const definition = { ...readMspFolder(folder, 'OrgMSP'), admins: [peer.pem] };
    const identity = new X509Msp(definition, '3.0').deserializeIdentity(signer.identity);
    expect(await identity.verify(Buffer.from('m'), await signer.sign(Buffer.from('m')))).toBe(true);
  });

  it('reads organisational units and their CAs from an MSP folder', () => {
    put(
      'config.yaml',
      [
        'OrganizationalUnitIdentifiers:',
        '  - { Certificate: cacerts/ca.pem, OrganizationalUnitIdentifier: sales }',
        'NodeOUs:',
        '  Enable: true',
        '  ClientOUIdentifier: { OrganizationalUnitIdentifier: client, Certificate: cacerts/missing.pem }',
        '  PeerOUIdentifier: { OrganizationalUnitIdentifier: PEER, Certificate: cacerts/ca.pem }',
        '  AdminOUIdentifier: { Certificate: cacerts/ca.pem }',
        'SomethingElse: 1',
      ].join('\n'),
    );
    const none = new Uint8Array(0);
    const pem = new Uint8Array(root.pem);
    expect(readMspFolder(folder, 'OrgMSP')).toMatchObject({
      units: [{ name: 'sales', certificate: pem }],
      nodeUnits: {
        enable: true,
        client: { name: 'client', certificate: none },
        peer: { name: 'PEER', certificate: pem },
        admin: null,
        orderer: null,
      },
    });
  });

  it('refuses an MSP folder without root CAs or with an invalid config.yaml', () => {
    expect(() => readMspFolder(join(temporary, 'nowhere'), 'X')).toThrow(
      expect.objectContaining({ code: 'bad_folder' }),
    );
    for (const text of ['NodeOUs: 5', '[', 'OrganizationalUnitIdentifiers: [{ Certificate: nowhere.pem }]']) {
      const bad = join(temporary, 'bad');
      cpSync(join(folder, 'cacerts'), join(bad, 'cacerts'), { recursive: true });
      writeFileSync(join(bad, 'config.yaml'), text);
      expect(() => readMspFolder(bad, 'X')).toThrow(expect.objectContaining({ code: 'bad_folder' }));
    }
  });
});

describe('channels of real networks', () => {
  it.each(VERSIONS)('%s: equal identities share one object and have the expected PKI-ID', (version) => {
    const { msps } = vendoredChannel(version);
    const block = BlockView.fromBytes(vendoredBlocks(version).blocks.at(5)?.bytes as Uint8Array);
    for (const envelope of block.envelopes) {
      const bytes = envelope.signatureHeader.creator;
      const identity = msps.certifiedIdentity(bytes);
      expect(msps.certifiedIdentity(Uint8Array.from(bytes))).toBe(identity);
      expect(identity.pkiId).toBe(IdentityView.fromBytes(bytes).pkiId);
      expect(identity.id).toBe(identity.certificate.fingerprint);
      expect(identity.label).toBe(`${identity.mspId}/${identity.commonName}`);
    }
    expect(msps.msp('NobodyMSP')).toBeNull();
    expect(msps.msp('Org1MSP')?.version).toBe(version === 'v3.1.5' ? '3.0' : '1.4.3');
  });
});
