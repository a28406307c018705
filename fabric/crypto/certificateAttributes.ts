import type { Certificate } from './certificate.ts';
import type { CertificateExtension } from './certificateBuilder.ts';
import { OID } from './certificateExtensions.ts';

/** What chaincode reads with `getAttributeValue`, by name. */
export type Attributes = Readonly<Record<string, string>>;

/** Fabric CA's extension, whose value is JSON instead of DER. */
export function attributesExtension(attributes: Attributes): CertificateExtension {
  return { oid: OID.attributes, critical: false, value: Buffer.from(JSON.stringify({ attrs: attributes })) };
}

/** Empty if the certificate has no attributes, or they cannot be read. */
export function attributesOf({ extensions }: Certificate): Attributes {
  try {
    const { attrs } = JSON.parse(Buffer.from(extensions.rawAttributes ?? []).toString()) as { attrs: object };
    return Object.fromEntries(Object.entries(attrs).map(([name, value]) => [name, String(value)]));
  } catch {
    return {};
  }
}
