import { plainId } from '#trace/clientIds/clientId.ts';
import { type DistinguishedName, ESCAPES, readCommaName, valuesOfType } from '#trace/clientIds/distinguishedName.ts';
import { unescapedKey } from '#trace/keys/keyParts.ts';
import type { Certificate } from '#trace/topology/certificates.ts';

/** Go writes these attributes in this order, and leaves out all others. All types in this file have OpenSSL's names. */
const GO_TYPES = ['serialNumber', 'CN', 'OU', 'O', 'postalCode', 'street', 'L', 'ST', 'C'];
const NODE_TYPES = new Map([
  ...['CN', 'C', 'L', 'ST', 'O', 'OU'].map((type) => [type, type] as const),
  ['emailAddress', 'E'],
]);
/** Java writes the other common types in capitals. */
const JAVA_TYPES = new Map([
  ['title', 'T'],
  ['SN', 'SURNAME'],
  ['GN', 'GIVENNAME'],
  ['dnQualifier', 'DNQ'],
  ['generationQualifier', 'GENERATION'],
  ['description', 'OID.2.5.4.13'],
  ['businessCategory', 'OID.2.5.4.15'],
  ['postalCode', 'OID.2.5.4.17'],
  ['pseudonym', 'OID.2.5.4.65'],
  ['organizationIdentifier', 'OID.2.5.4.97'],
]);

/** Follows `getDN` of fabric-chaincode-go, which keeps only the last common name and serial number. */
const asGo = (name: DistinguishedName): string =>
  GO_TYPES.map((type) =>
    valuesOfType(name, type)
      .slice(type === 'CN' || type === 'serialNumber' ? -1 : 0)
      .map((value) => `${type.toUpperCase()}=${ESCAPES.go(value)}`)
      .join('+'),
  )
    .filter((part) => part !== '')
    .join(',');

/** Follows fabric-shim. Its early releases used jsrsasign, which joins the attributes of one part with a plus sign. */
const asNode =
  (joint: '/' | '+') =>
  (name: DistinguishedName): string =>
    name
      .map(
        (part) =>
          `/${part.map(({ type, value }) => `${NODE_TYPES.get(type) ?? ''}=${ESCAPES.node(value)}`).join(joint)}`,
      )
      .join('');

const javaType = (type: string) => JAVA_TYPES.get(type) ?? (/^\d/.test(type) ? `OID.${type}` : type.toUpperCase());

/** Follows `getSubjectDN().getName()`, which fabric-chaincode-java calls. */
const asJava = (name: DistinguishedName): string =>
  name
    .map((part) => part.map(({ type, value }) => `${javaType(type)}=${ESCAPES.java(value)}`).join(' + '))
    .toReversed()
    .join(', ');

/**
 * The client IDs that Fabric's libraries derive from a certificate, before Base64. Callers compare whole texts, because the certificate's
 * holder cannot use an account whose attributes are in another order.
 */
export function certificateIds(certificate: Pick<Certificate, 'subject' | 'issuer'>): string[] {
  const [subject, issuer] = [certificate.subject, certificate.issuer].map((one) => readCommaName(unescapedKey(one)));
  const writers = [asGo, asNode('/'), asNode('+'), asJava];
  return subject && issuer
    ? [...new Set(writers.map((write) => plainId({ subject: write(subject), issuer: write(issuer) })))]
    : [];
}
