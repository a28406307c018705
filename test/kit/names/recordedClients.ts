import { readFileSync } from 'node:fs';
import { certificateFields } from '#collector/blocks/certificateFields.ts';
import { CertificateView } from '#fabric/protos/serializedIdentity.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import { vectorPath } from '../setup/vectorPath.ts';

export const ID_FORMS = ['go', 'goDecoded', 'node', 'java'] as const;

type RecordedClient = Record<'client' | 'mspId' | 'commonName' | 'pem' | (typeof ID_FORMS)[number], string>;

/** Certificates, with the IDs that Fabric's chaincode libraries derived from them. */
export const RECORDED_CLIENTS = JSON.parse(
  readFileSync(vectorPath('msp', 'clientIds.json'), 'utf8'),
) as RecordedClient[];

export const recordedClient = (name: string): RecordedClient => RECORDED_CLIENTS.find(({ client }) => client === name)!;

/** Has only the fields that names need. */
export function certificateOf({ pem, mspId: msp }: Pick<RecordedClient, 'pem' | 'mspId'>): Certificate {
  const { name, subject, issuer } = certificateFields(CertificateView.parse(Buffer.from(pem))!, {
    msp,
    role: 'client',
    use: 'identity',
  })!;
  return { name, subject, issuer, identity: `${msp}/${name}` } as Certificate;
}
