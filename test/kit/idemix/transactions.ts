import { hash } from 'node:crypto';
import { peer } from '@hyperledger/fabric-protos';
import { createProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { rawFields } from '#fabric/protos/rawFields.ts';
import { field, flipped, join, plusOrder, replaced, varint, withValue } from './changes.ts';
import { credentialSigner, impostorOf, signerOf } from './credentialSigner.ts';
import { MATERIAL, serialized } from './material.ts';

/** A transaction that writes one key, endorsed without a chaincode. */
export async function endorsedWrite(
  chaincode: string,
  creator: Signer,
  endorsers: readonly Signer[],
): Promise<{ readonly txId: string; readonly envelope: Uint8Array }> {
  const proposal = createProposal({ channelId: 'mychannel', chaincode, args: ['put'] }, creator);
  const { txId, channelHeader, signatureHeader, ledgerPayload } = proposal;
  const results = field(2, join(field(1, chaincode), field(2, field(3, join(field(1, txId), field(3, 'value'))))));
  const action = join(
    field(1, results),
    field(3, varint(1, 200n)),
    field(4, join(field(2, chaincode), field(3, '1.0'))),
  );
  const payload = join(
    field(1, hash('sha256', join(channelHeader, signatureHeader, ledgerPayload), 'buffer')),
    field(2, action),
  );
  const endorsements = await Promise.all(
    endorsers.map(async (endorser) => {
      const endorsement = new peer.Endorsement();
      endorsement.setEndorser(endorser.identity);
      endorsement.setSignature(await endorser.sign(join(payload, endorser.identity)));
      return endorsement;
    }),
  );
  return { txId, envelope: await assembleTransaction(proposal, { payload, endorsements }, creator) };
}

/** Whether Fabric accepts something. `formerly` means up to 3.1.5, and in 2.5. */
export type Accepted = boolean | 'formerly';

const [member, admin] = [credentialSigner(), credentialSigner(MATERIAL.admin)];
const changed = (path: string, change: (value: Uint8Array) => Uint8Array) =>
  member.presenting(withValue(member.idBytes, path, change));
const withSignature = (signer: Signer, change: (signature: Uint8Array) => Uint8Array) =>
  signerOf(signer.identity, async (message) => change(await signer.sign(message)));
const claimingAdmin = changed('4', () => varint(2, 1n));

/** The same 64 bytes of the pseudonym, but 31 of them as x and 33 as y. */
function unevenPseudonym(): Signer {
  const nym = join(
    ...rawFields(member.idBytes, 'identity')
      .slice(0, 2)
      .map(({ bytes }) => bytes),
  );
  const idBytes = join(member.idBytes, field(1, nym.subarray(0, 31)), field(2, nym.subarray(31)));
  return signerOf(serialized(idBytes), (message) => member.sign(message));
}

export const CREATORS: Readonly<Record<string, readonly [Signer, Accepted]>> = {
  'a member': [member, true],
  'an administrator': [admin, true],
  'a copied proof': [impostorOf(member.idBytes), 'formerly'],
  "an administrator's copied proof": [impostorOf(admin.idBytes), 'formerly'],
  'an unreduced scalar in the proof': [changed('5.6', plusOrder), 'formerly'],
  'another epoch': [changed('5', (proof) => join(proof, varint(16, 9n))), 'formerly'],
  'a forged signature of the epoch': [changed('5.15', flipped), 'formerly'],
  'a padded scalar in the signature': [
    withSignature(member, (signature) => withValue(signature, '1', (value) => join([0], value))),
    'formerly',
  ],
  'a pseudonym with coordinates of 31 and 33 bytes': [unevenPseudonym(), 'formerly'],
  "an orderer's role": [changed('4', () => varint(2, 4n)), 'formerly'],
  'a forged signature': [withSignature(member, flipped), false],
  'a forged proof': [changed('5.5', flipped), false],
  'an unreduced challenge': [changed('5.4', plusOrder), false],
  'a point off the curve': [changed('5.1.2', flipped), false],
  'a coordinate that is too long': [changed('5.2.1', (value) => join([0], value)), false],
  'a claimed role': [claimingAdmin, false],
  'a claimed unit': [changed('3.2', () => Buffer.from('audit')), false],
  'an unknown revocation algorithm': [changed('5.17', () => varint(1, 1n)), false],
  'no proof of non-revocation': [member.presenting(replaced(member.idBytes, '5.17', () => join())), false],
};

/** The endorsement policies, by chaincode name. */
export const POLICIES = {
  two: "AND('AnonMSP.member', 'AnonMSP.member')",
  admin: "OR('AnonMSP.admin')",
  peer: "OR('AnonMSP.peer')",
} as const;

const other = credentialSigner();
const adminAsMember = admin.presenting(member.idBytes);

/**
 * Endorsers, and whether they satisfy the policy. Several have the same pseudonym, so that caching a result by pseudonym would be wrong.
 */
export const ENDORSERS: Readonly<Record<string, readonly [keyof typeof POLICIES, readonly Signer[], Accepted]>> = {
  'two pseudonyms': ['two', [member, other], true],
  'one pseudonym twice': ['two', [member, member], false],
  'one pseudonym with two proofs': ['two', [admin, adminAsMember], false],
  'two pseudonyms, one with a forged proof': ['two', [other, changed('5.5', flipped)], false],
  'two pseudonyms with one proof': ['two', [member, impostorOf(member.idBytes)], 'formerly'],
  'an administrator': ['admin', [admin], true],
  "a member with an administrator's proof": ['admin', [member.presenting(admin.idBytes)], 'formerly'],
  "a member's proof under the administrator's pseudonym": ['admin', [adminAsMember], false],
  'a claimed role': ['admin', [claimingAdmin], false],
  "a member's proof before the administrator's": ['admin', [adminAsMember, admin], false],
  "a member's forged signature before an administrator": [
    'admin',
    [withSignature(adminAsMember, flipped), admin],
    true,
  ],
  "an administrator's forged signature before a member": [
    'admin',
    [withSignature(admin, flipped), adminAsMember],
    false,
  ],
  'a member as a peer': ['peer', [member], false],
};

const policy = (role: string) => ({
  mod_policy: 'Admins',
  policy: {
    type: 1,
    value: {
      identities: [{ principal_classification: 'ROLE', principal: { msp_identifier: 'AnonMSP', role } }],
      rule: { signed_by: 0 },
    },
  },
});

/** The organisation in a channel's configuration, as JSON of `common.ConfigGroup`. */
export function anonymousOrganization({
  issuerKey = MATERIAL.issuerKey,
  revocationKey = MATERIAL.revocationKey,
  epoch = 0,
} = {}): object {
  const config = {
    name: 'AnonMSP',
    ipk: Buffer.from(issuerKey).toString('base64'),
    revocation_pk: Buffer.from(revocationKey).toString('base64'),
    epoch: String(epoch),
  };
  return {
    mod_policy: 'Admins',
    policies: { Readers: policy('MEMBER'), Writers: policy('CLIENT'), Admins: policy('ADMIN') },
    values: { MSP: { mod_policy: 'Admins', value: { type: 1, config } } },
  };
}
