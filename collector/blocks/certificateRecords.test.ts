import { readFileSync } from 'node:fs';
import { common, msp } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { CertificateView } from '#fabric/protos/serializedIdentity.ts';
import { changedBlock, realBlock } from '#test/kit/blocks/changedBlock.ts';
import { vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { authority, type HolderOptions, issue } from '#test/kit/organization/authority.ts';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';
import { certificatesOf } from '#trace/topology/certificates.ts';
import { TraceRecord } from '#trace/record/record.ts';
import { BlockSource, decodeBlock } from './blockSource.ts';
import { certificateFields } from './certificateFields.ts';

/** Made with OpenSSL 3: `openssl req -x509 -sm3` with a key on the curve SM2. */
const SM2 = `-----BEGIN CERTIFICATE-----
MIICDTCCAbOgAwIBAgIUHhr6LLP7rZpRbJ/ozBpk3WznV34wCgYIKoEcz1UBg3Uw
XDELMAkGA1UEBhMCQ04xGTAXBgNVBAoMEG9yZzEuZXhhbXBsZS5jb20xDzANBgNV
BAsMBmNsaWVudDEhMB8GA1UEAwwY55So5oi3MUBvcmcxLmV4YW1wbGUuY29tMB4X
DTI2MTIyNDAyNDgxMVoXDTM2MTIyMTAyNDgxMVowXDELMAkGA1UEBhMCQ04xGTAX
BgNVBAoMEG9yZzEuZXhhbXBsZS5jb20xDzANBgNVBAsMBmNsaWVudDEhMB8GA1UE
AwwY55So5oi3MUBvcmcxLmV4YW1wbGUuY29tMFkwEwYHKoZIzj0CAQYIKoEcz1UB
gi0DQgAEsK+kwzHpSIbztab7kHVRCOsLg0LzNQrZO5p0+Ka2BOiqmBBb6ZKL3VOG
wvSIXCSPIZ9EuhnEvD/9q+/YdCLem6NTMFEwHQYDVR0OBBYEFBeZzuaNFarv8ss+
k716ZgHgsmvUMB8GA1UdIwQYMBaAFBeZzuaNFarv8ss+k716ZgHgsmvUMA8GA1Ud
EwEB/wQFMAMBAf8wCgYIKoEcz1UBg3UDSAAwRQIgIIcIB9KQ2hdmuWef5LnX8e4q
c6csQIAWXj2JnEfLtgICIQDnRySrJLYj5pL3yeBpmRdPy7kmpn809bmNqkYTmItE
Xw==
-----END CERTIFICATE-----
`;

const place = { msp: 'Org1MSP', role: 'client', use: 'identity' } as const;
const ca = authority('ca.org1.example.com');
const fieldsOf = (options: HolderOptions) =>
  certificateFields(CertificateView.parse(issue(ca, options).pem) as CertificateView, place);
/** The extension in which Fabric CA writes attributes. */
const attributes = (json: string) => [{ oid: '1.2.3.4.5.6.7.8.1', critical: false, value: Buffer.from(json) }];

describe('certificateFields', () => {
  it('reads an SM2 certificate', () => {
    const view = CertificateView.parse(Buffer.from(SM2)) as CertificateView;
    expect(certificateFields(view, place)).toEqual({
      fingerprint: '914f7518fe3b4e565ae33bb4113cc3ece1da41acafe532fb5ccdf4e822e91385',
      msp: 'Org1MSP',
      name: '用户1@org1.example.com',
      role: 'client',
      use: 'identity',
      subject: 'CN=用户1@org1.example.com,OU=client,O=org1.example.com,C=CN',
      issuer: 'CN=用户1@org1.example.com,OU=client,O=org1.example.com,C=CN',
      serial: '1e1afa2cb3fbad9a516c9fe8cc1a64dd6ce7577e',
      units: ['client'],
      not_before: '2026-12-24T02:48:11.000Z',
      not_after: '2036-12-21T02:48:11.000Z',
      key: 'SM2',
    });
  });

  it.each([
    ['P-256', 'ECDSA P-256'],
    ['P-384', 'ECDSA P-384'],
    ['Ed25519', 'Ed25519'],
    ['RSA', 'RSA 2048'],
  ] as const)('names a key of kind %s', (algorithm, key) => {
    expect(fieldsOf({ algorithm })).toMatchObject({ key, issuer: 'CN=ca.org1.example.com' });
  });

  it('takes the role from the organisational units, then from the attributes of Fabric CA', () => {
    const ofPeer = attributes('{"attrs":{"hf.Type":"peer"}}');
    expect(fieldsOf({ units: ['org1', 'admin'], more: ofPeer })?.role).toBe('admin');
    expect(fieldsOf({ units: ['org1'], more: ofPeer })?.role).toBe('peer');
    for (const useless of ['{"attrs":{"hf.Type":"ca"}}', '{', 'null', '']) {
      expect(fieldsOf({ more: attributes(useless) })?.role).toBe('client');
    }
  });
});

/** Returns the transaction with another creator. */
function createdBy(envelope: Uint8Array, idBytes: Uint8Array): Uint8Array {
  const whole = common.Envelope.deserializeBinary(envelope);
  const payload = common.Payload.deserializeBinary(whole.getPayload_asU8());
  const header = payload.getHeader() as common.Header;
  const signatureHeader = common.SignatureHeader.deserializeBinary(header.getSignatureHeader_asU8());
  const creator = new msp.SerializedIdentity();
  creator.setMspid('Org1MSP');
  creator.setIdBytes(idBytes);
  signatureHeader.setCreator(creator.serializeBinary());
  header.setSignatureHeader(signatureHeader.serializeBinary());
  whole.setPayload(payload.serializeBinary());
  return whole.serializeBinary();
}

const records = (source: BlockSource, blocks: readonly Uint8Array[]) =>
  blocks.flatMap((bytes) => source.decode(bytes)).filter(({ record }) => record.ftl.point === 'certificate.seen');

describe('certificates in blocks', () => {
  it('reads an SM2 creator certificate, and still decodes the block if another certificate is malformed', () => {
    const creators = [Buffer.from(SM2), Buffer.from(SM2.replace('MIICDTCC', 'MIICDTAA'))];
    const all = decodeBlock(
      changedBlock(realBlock(37), { data: (list) => list.map((one, n) => createdBy(one, creators[n] as Buffer)) }),
    );
    const transactions = all.filter(({ record }) => record.ftl.point === 'block.tx').map(({ record }) => record.ftl);
    expect(transactions.map(({ sender, error }) => [sender?.name, error])).toEqual([
      ['用户1@org1.example.com', undefined],
      [undefined, undefined],
    ]);
    const keys = all.flatMap(({ record }) => record.ftl.certificate?.key ?? []);
    expect(keys.filter((key) => key === 'SM2')).toHaveLength(1);
    expect(keys).toContain('ECDSA P-256');
  });

  it.each(['v2.5.9', 'v3.1.5'] as const)('writes each certificate once, in either block order: %s', (version) => {
    const blocks = vendoredBlocks(version).blocks.map(({ bytes }) => bytes);
    const found = records(new BlockSource(), blocks);
    const certificates = found.map(({ record }) => TraceRecord.parse(record).ftl.certificate);
    const keys = certificates.map((one) => `${one?.fingerprint} ${one?.role}`);
    expect(new Set(keys).size).toBe(keys.length);
    const roles = new Set(certificates.map((one) => `${one?.role} ${one?.use}`));
    expect([...roles].toSorted()).toEqual(
      expect.arrayContaining(['ca identity', 'ca tls', 'orderer identity', 'orderer tls', 'peer identity']),
    );
    expect(
      records(new BlockSource(), blocks.toReversed())
        .map(({ id }) => id)
        .toSorted(),
    ).toEqual(found.map(({ id }) => id).toSorted());
  });
});

describe('a revocation list in a configuration', () => {
  it('marks only the certificate that the peers refused as revoked, with the block that added the revocation list', () => {
    const source = new BlockSource();
    const all = [0, 9, 107, 112].flatMap((number) =>
      source.decode(
        readFileSync(new URL(`../../test/vectors/fabric-incidents/blocks/trade_${number}.block`, import.meta.url)),
      ),
    );
    const revoked = certificatesOf(all, new Map(), buildNetwork(all)).filter((one) => one.revoked);
    expect(revoked).toMatchObject([
      {
        identity: 'Org1MSP/User2@org1.example.com',
        // The serial number is in decimal here, as in the peers' logs.
        serial: 183510323084538488604514967080565822871n.toString(16),
        revoked: { channel: 'trade', block: 107 },
      },
    ]);
  });
});
