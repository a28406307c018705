import { plainId } from '#trace/clientIds/clientId.ts';
import {
  type DistinguishedName,
  ESCAPES,
  type NameAttribute,
  readCommaName,
  valuesOfType,
} from '#trace/clientIds/distinguishedName.ts';
import { unescapedKey } from '#trace/keys/keyParts.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import { objectIdentifier } from './attributeTypes.ts';

/** Go writes these attributes in this order, and leaves out all others. All types in this file have OpenSSL's names. */
const GO_TYPES = ['serialNumber', 'CN', 'OU', 'O', 'postalCode', 'street', 'L', 'ST', 'C'];
const NODE_TYPES = new Map([
  ...['CN', 'C', 'L', 'ST', 'O', 'OU'].map((type) => [type, type] as const),
  ['emailAddress', 'E'],
]);
/** Java has a name only for these types, and writes the object identifier of any other. */
const JAVA_TYPES = new Map([
  ...['CN', 'C', 'L', 'ST', 'O', 'OU', 'DC', 'UID', 'street', 'serialNumber', 'initials', 'emailAddress'].map(
    (type) => [type, type.toUpperCase()] as const,
  ),
  ['title', 'T'],
  ['SN', 'SURNAME'],
  ['GN', 'GIVENNAME'],
  ['dnQualifier', 'DNQ'],
  ['generationQualifier', 'GENERATION'],
  ['1.3.6.1.4.1.42.2.11.2.1', 'IP'],
]);
/** The standards of these types ask for a NumericString, but some authorities write an ordinary string. */
const NUMERIC_TYPES: ReadonlySet<string> = new Set([
  'INN',
  'OGRN',
  'OGRNIP',
  'SNILS',
  '1.2.643.100.4',
  'n3',
  'x121Address',
  'internationaliSDNNumber',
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

/** Java writes a NumericString as its DER encoding in hex. */
const asNumericString = ({ type, value }: NameAttribute): string =>
  NUMERIC_TYPES.has(type) && /^[\d ]{1,127}$/.test(value)
    ? `#12${[value.length, ...new TextEncoder().encode(value)].map((byte) => byte.toString(16).padStart(2, '0')).join('')}`
    : ESCAPES.java(value);

const javaType = (type: string) => JAVA_TYPES.get(type) ?? `OID.${objectIdentifier(type)}`;

/** Follows `getSubjectDN().getName()`, which fabric-chaincode-java calls. */
const asJava =
  (writeValue: (attribute: NameAttribute) => string) =>
  (name: DistinguishedName): string =>
    name
      .map((part) => part.map((one) => `${javaType(one.type)}=${writeValue(one)}`).join(' + '))
      .toReversed()
      .join(', ');

const WRITERS = [asGo, asNode('/'), asNode('+'), asJava(({ value }) => ESCAPES.java(value)), asJava(asNumericString)];

/**
 * The client IDs that Fabric's libraries derive from a certificate, before Base64. Callers compare whole texts, because the certificate's
 * holder cannot use an account whose attributes are in another order.
 */
export function certificateIds(certificate: Pick<Certificate, 'subject' | 'issuer'>): string[] {
  const [subject, issuer] = [certificate.subject, certificate.issuer].map((one) => readCommaName(unescapedKey(one)));
  return subject && issuer
    ? [...new Set(WRITERS.map((write) => plainId({ subject: write(subject), issuer: write(issuer) })))]
    : [];
}
