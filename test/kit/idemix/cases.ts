import type { MspVersion } from '#fabric/msp/mspVersion.ts';
import { eachFieldChanged, field, join, replaced, varint, withValue } from './changes.ts';
import { MATERIAL, MESSAGE, MSP_ID, mspConfig, readVector, serialized } from './material.ts';

/** Input for an Idemix MSP. `test/vectors/idemix/verdicts.json` has Go's verdict on each, by release, group and name. */
export interface IdemixCase {
  readonly config: Uint8Array;
  readonly version: MspVersion;
  readonly idBytes: Uint8Array;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
  /** Serialised `msp.MSPPrincipal`s, by name. */
  readonly principals?: Readonly<Record<string, Uint8Array>>;
}

type Cases = Readonly<Record<string, IdemixCase>>;

const { member, admin } = MATERIAL;
const VALID: IdemixCase = { config: mspConfig(), version: '1.4.3', message: MESSAGE, ...member };

function casesOf<T>(values: Iterable<readonly [string, T]>, part: (value: T) => Partial<IdemixCase>): Cases {
  return Object.fromEntries(Array.from(values, ([name, value]) => [name, { ...VALID, ...part(value) }]));
}

const inProof = (...more: readonly Uint8Array[]) => withValue(member.idBytes, '5', (proof) => join(proof, ...more));
const withRole = (role: bigint, idBytes = member.idBytes) => withValue(idBytes, '4', () => varint(2, role));

const IDENTITIES = {
  unchanged: member.idBytes,
  'another epoch': inProof(varint(16, 5n)),
  'a negative epoch': inProof(varint(16, -1n)),
  'a schema': join(member.idBytes, field(6, 'w3c')),
  'a schema that is not UTF-8': join(member.idBytes, field(6, join([0xff]))),
  'a byte after the signature of the epoch': withValue(member.idBytes, '5.15', (value) => join(value, [0])),
  'a third number in the signature of the epoch': withValue(member.idBytes, '5.15', (value) =>
    join([0x30, (value[1] as number) + 3], value.subarray(2), [2, 1, 1]),
  ),
  'revocation algorithm 1': inProof(field(17, varint(1, 1n))),
  'revocation algorithm 2^32': inProof(field(17, varint(1, 2n ** 32n))),
  'a non-revocation proof': inProof(field(17, field(2, 'proof'))),
  'a pseudonym of the enrollment ID': inProof(field(18, join(field(1, field(1, 'x')), field(2, 's')))),
  'a malformed pseudonym of the enrollment ID': inProof(field(18, field(1, join([0xff])))),
  'a malformed pseudonym of the revocation handle': inProof(field(19, join([0xff]))),
  'a group in the proof': inProof(join([0xa3, 0x06], varint(1, 1n), [0xa4, 0x06])),
  'an open group in the proof': inProof(join([0xa3, 0x06])),
  'a scalar of 10,000 bytes': withValue(member.idBytes, '5.5', (value) => join(new Uint8Array(10_000), value)),
  ...Object.fromEntries([1n, 2n, 3n, 4n, -1n, 2n ** 32n].map((role) => [`role ${role}`, withRole(role)])),
  'a unit that is not UTF-8': withValue(member.idBytes, '3.2', () => join([0xff])),
};

const withSigner = mspConfig(undefined, member.signerConfig);
const CONFIGS = {
  'another curve': join(VALID.config, field(6, 'BLS12_381')),
  'a curve that is not UTF-8': join(VALID.config, field(6, join([0xff]))),
  'another epoch': join(VALID.config, varint(5, 3n)),
  'the default curve': join(VALID.config, field(6, 'FP256BN_AMCL')),
  'the same curve in another library': join(VALID.config, field(6, 'FP256BN_AMCL_MIRACL')),
  'an unknown curve': join(VALID.config, field(6, 'amcl.Fp256bn')),
  'a negative epoch': join(VALID.config, varint(5, -1n)),
  'a schema': join(VALID.config, field(7, 'w3c')),
  'a schema that is not UTF-8': join(VALID.config, field(7, join([0xff]))),
  'a signer with another curve': mspConfig(undefined, join(member.signerConfig, field(8, 'BN254'))),
  'a signer with a curve that is not UTF-8': mspConfig(undefined, join(member.signerConfig, field(8, join([0xff])))),
  'an administrator as signer': mspConfig(undefined, admin.signerConfig),
  'a member who claims to be an administrator': mspConfig(undefined, join(member.signerConfig, varint(4, 2n))),
  'a signer with revocation algorithm 1': withValue(withSigner, '3.6', (value) => join(value, varint(4, 1n))),
};

const principal = (kind: number, ...parts: readonly Uint8Array[]) =>
  join(varint(1, BigInt(kind)), field(2, join(...parts)));
const role = (number: number, mspId = MSP_ID) => principal(0, field(1, mspId), varint(2, BigInt(number)));
const unit = (name: string, mspId = MSP_ID) => principal(1, field(1, mspId), field(2, name), field(3, 'any CA'));
const combined = (...parts: readonly Uint8Array[]) => principal(4, ...parts.map((part) => field(1, part)));
const nested = (levels: number): Uint8Array => (levels === 0 ? role(0) : combined(nested(levels - 1)));
const extended = withValue(member.idBytes, '3', (value) => join(value, varint(9, 1n)));

const PRINCIPALS = {
  member: role(0),
  admin: role(1),
  client: role(2),
  peer: role(3),
  orderer: role(4),
  foreignMember: role(0, 'Org1MSP'),
  malformedRole: principal(0, join([0xff])),
  sales: unit('sales'),
  audit: unit('audit'),
  foreignSales: unit('sales', 'Org1MSP'),
  identity: principal(2, serialized(member.idBytes)),
  paddedIdentity: principal(2, serialized(join(member.idBytes, varint(9, 1n)))),
  extendedIdentity: principal(2, serialized(extended)),
  nominal: principal(3),
  anonymous: principal(3, varint(1, 1n)),
  unknownAnonymity: principal(3, varint(1, 2n)),
  salesMember: combined(role(0), combined(unit('sales'))),
  auditAdmin: combined(role(1), unit('audit')),
  emptyCombined: combined(role(0), combined()),
  levels32: nested(32),
  levels33: nested(33),
  parts1025: combined(...Array.from({ length: 1025 }, () => role(0))),
  unknownKind: principal(5),
};

const HOLDERS: Readonly<Record<string, Partial<IdemixCase>>> = {
  ...Object.fromEntries(
    (['1.0', '1.1', '1.3', '1.4.3', '3.0'] as const).map((version) => [`MSP ${version}`, { version }]),
  ),
  administrator: admin,
  'a member who claims to be an administrator': { idBytes: withRole(1n) },
  'an administrator with role 2^32 + 1': { ...admin, idBytes: withRole(2n ** 32n + 1n, admin.idBytes) },
  'an unknown field in the identity': { idBytes: join(member.idBytes, varint(9, 1n)) },
  'an unknown field with a long tag in the unit': {
    idBytes: withValue(member.idBytes, '3', (value) => join([0xc8, 0x00, 0x01], value)),
  },
};

const PROOF_MESSAGES = ['5', '5.1', '5.2', '5.3', '5.12', '5.14', '5.17'];
const KEY_MESSAGES = ['2', '2.2', '2.3', '2.4', '2.5', '2.6', '2.7'];
const ofSigner = [...eachFieldChanged(withSigner, ['3', '3.1', '3.6'])].filter(([name]) =>
  /^3\S* (missing|as a number|flipped|with a leading zero|truncated|plus the order)$/.test(name),
);
const crafted = readVector('crafted.json') as Readonly<Record<string, Partial<IdemixCase>>>;

export const CASES = {
  identity: casesOf(
    [...Object.entries(IDENTITIES), ...eachFieldChanged(member.idBytes, ['3', '4', ...PROOF_MESSAGES])],
    (idBytes) => ({ idBytes }),
  ),
  signature: {
    ...casesOf(eachFieldChanged(member.signature, []), (signature) => ({ signature })),
    empty: { ...VALID, signature: join() },
    truncated: { ...VALID, signature: member.signature.subarray(0, -1) },
    'of another member': { ...VALID, signature: admin.signature },
    'of another message': { ...VALID, message: join(MESSAGE, [0]) },
  },
  configuration: casesOf(
    [
      ...Object.entries(CONFIGS),
      // Changes of the name are left out, because a different name makes it a different MSP.
      ...[...eachFieldChanged(VALID.config, KEY_MESSAGES)].filter(([name]) => !name.startsWith('1 ')),
      ...ofSigner,
      ['a long tag in the issuer key', replaced(VALID.config, '2.9', ({ raw }) => join([0xca, 0], raw.subarray(1)))],
    ],
    (config) => ({ config }),
  ),
  principals: casesOf(Object.entries(HOLDERS), (part) => ({ ...part, principals: PRINCIPALS })),
  crafted: casesOf(Object.entries(crafted), (part) => part),
} as const satisfies Readonly<Record<string, Cases>>;
