import { z } from 'zod';
import { identityId } from '#trace/record/identity.ts';
import { CERTIFICATE_ROLES } from '#trace/record/recordedNetwork.ts';
import type { UserStore } from '#store/traceStore.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { Certificate } from '#trace/topology/certificates.ts';
import { unescapedKey } from '#trace/keys/keyParts.ts';
import { NAME_NOTICES, noticesOf, STRICT } from '../names/nameNotices.ts';
import { jsonOperation } from '../http/operation.ts';
import { type InputIssue, REPEATED } from '../http/parseInput.ts';
import { absenceText } from '../http/unknownText.ts';

const TEXTS = defineTexts('identities', {
  noCertificate: ['no certificate belongs to {asked}', '没有证书属于 {asked}'],
});

const MAX_CERTIFICATES = 1000;
const MAX_NAMES = 20;

const CommonNames = z.array(z.string().max(256)).max(100).describe('Common name. Repeat the parameter for several');
REPEATED.add(CommonNames);

export const CertificateList = z.object({
  items: z.array(Certificate),
  total: z.int().describe('Number of matching certificates, of which `items` contains the first to expire'),
  ...NAME_NOTICES,
});
export const CertificateListQuery = z.strictObject({
  organization: z.string().max(256).describe('MSP ID').optional(),
  identity: z
    .string()
    .max(512)
    .describe(
      'ID of a participant, such as `Org1MSP/peer0.org1.example.com`. Also selects TLS certificates with this name',
    )
    .optional(),
  name: CommonNames.optional(),
  kind: z.enum(CERTIFICATE_ROLES).optional(),
  expiresBefore: z.iso.datetime({ offset: true }).optional(),
  limit: z.coerce.number().int().min(1).max(MAX_CERTIFICATES).optional(),
  ...STRICT,
});

const EXAMPLE: Certificate = {
  fingerprint: '9b1d6c2f0e8a47350b1c9d2e3f4a5b6c7d8e9f00112233445566778899aabbcc',
  msp: 'Org1MSP',
  name: 'peer0.org1.example.com',
  identity: 'Org1MSP/peer0.org1.example.com',
  role: 'peer',
  use: 'identity',
  subject: 'CN=peer0.org1.example.com,OU=peer,L=San Francisco,ST=California,C=US',
  issuer: 'CN=ca.org1.example.com,O=org1.example.com,L=San Francisco,ST=California,C=US',
  serial: '5c3a0e1f',
  organizationalUnits: ['peer'],
  notBefore: '2026-01-01T00:00:00.000Z',
  notAfter: '2027-01-01T00:00:00.000Z',
  key: 'ECDSA P-256',
  seenAt: '2026-11-21T00:20:42.885112Z',
  newer: null,
  lastUsedAt: '2026-11-21T00:24:10.114000Z',
  issued: 0,
};

export const listCertificates = jsonOperation({
  id: 'listCertificates',
  shows: 'records',
  path: '/api/v1/certificates',
  tag: 'network',
  summary: 'Certificates of clients, nodes and CAs from blocks and probes, earliest expiry first',
  description:
    'Creators and endorsers of transactions, signers of blocks, and the CAs, administrators and TLS certificates of the configuration. If a store lacks them, import its blocks again.',
  query: CertificateListQuery,
  answer: {
    name: 'CertificateList',
    schema: CertificateList,
    description: 'The certificates',
    example: { items: [EXAMPLE], total: 1 },
  },
  exampleQuery: 'organization=Org1MSP&expiresBefore=2027-03-01T00:00:00Z',
  async handle({ query }, { store }) {
    const { organization, identity, name, kind, expiresBefore, limit = MAX_CERTIFICATES } = query;
    const all = await store.certificates();
    const notices = noticesOf(unknownOrganization(store, all, organization), query.strict);
    const before = expiresBefore === undefined ? Infinity : Date.parse(expiresBefore);
    const found = all.filter(
      (one) =>
        (organization === undefined || one.msp === organization) &&
        (identity === undefined || holderOf(one) === identity) &&
        (name === undefined || name.includes(unescapedKey(one.name ?? ''))) &&
        (kind === undefined || one.role === kind) &&
        Date.parse(one.notAfter) < before,
    );
    return { body: { items: found.slice(0, limit), total: found.length, ...notices } };
  },
});

/** Returns the ID of a certificate's holder. A TLS certificate has no identity, but it has the name of its node. */
function holderOf({ role, msp, name, identity, presentedBy }: Certificate): string | null {
  return role === 'ca' || name === null ? null : (identity ?? presentedBy ?? identityId(msp, name));
}

/** Without this notice, a misspelt organisation would look like one with no expiring certificates. */
function unknownOrganization(
  store: Pick<UserStore, 'visibility'>,
  all: readonly Certificate[],
  asked: string | undefined,
): readonly InputIssue[] {
  const known = [...new Set(all.map(({ msp }) => msp))].toSorted();
  if (asked !== undefined && known.length > 0 && !known.includes(asked)) {
    const what = TEXTS.noCertificate({ asked });
    const message = absenceText(store, what, asked, known.slice(0, MAX_NAMES));
    return [{ path: 'organization', ...messageOf(message) }];
  }
  return [];
}
