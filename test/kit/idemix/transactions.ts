import { hash } from 'node:crypto';
import { peer } from '@hyperledger/fabric-protos';
import { createProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { borrowedSigner, randomScalar, signerOf } from './borrowedSigner.ts';
import { field, flipped, join, plusOrder, replaced, varint, withValue } from './changes.ts';
import { MATERIAL } from './material.ts';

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

const { member, admin } = MATERIAL;
const changed = (path: string, change: (value: Uint8Array) => Uint8Array, secret?: bigint) =>
  borrowedSigner(withValue(member.idBytes, path, change), secret);
const withSignature = (signer: Signer, change: (signature: Uint8Array) => Uint8Array) =>
  signerOf(signer.identity, async (message) => change(await signer.sign(message)));
const claimingAdmin = (secret?: bigint) => changed('4', () => varint(2, 1n), secret);

/** Creators, and whether Fabric accepts them. */
export const CREATORS: Readonly<Record<string, readonly [Signer, boolean]>> = {
  'a member': [borrowedSigner(), true],
  'an administrator': [borrowedSigner(admin.idBytes), true],
  'an unreduced scalar in the proof': [changed('5.6', plusOrder), true],
  'another epoch': [changed('5', (proof) => join(proof, varint(16, 9n))), true],
  'a padded scalar in the signature': [
    withSignature(borrowedSigner(), (signature) => withValue(signature, '1', (value) => join([0], value))),
    true,
  ],
  'a forged signature': [withSignature(borrowedSigner(), flipped), false],
  'a forged proof': [changed('5.5', flipped), false],
  'an unreduced challenge': [changed('5.4', plusOrder), false],
  'a point off the curve': [changed('5.1.2', flipped), false],
  'a coordinate that is too long': [changed('5.2.1', (value) => join([0], value)), false],
  'a claimed role': [claimingAdmin(), false],
  'a claimed unit': [changed('3.2', () => Buffer.from('audit')), false],
  'an unknown revocation algorithm': [changed('5.17', () => varint(1, 1n)), false],
  'no proof of non-revocation': [borrowedSigner(replaced(member.idBytes, '5.17', () => join())), false],
};

/** The endorsement policies, by chaincode name. */
export const POLICIES = {
  two: "AND('AnonMSP.member', 'AnonMSP.member')",
  admin: "OR('AnonMSP.admin')",
  peer: "OR('AnonMSP.peer')",
} as const;

const secret = randomScalar();
const [asMember, asAdmin] = [borrowedSigner(member.idBytes, secret), borrowedSigner(admin.idBytes, secret)];

/**
 * Endorsers, and whether they satisfy the policy. Several have the same pseudonym, so that caching a result by pseudonym would be wrong.
 */
export const ENDORSERS: Readonly<Record<string, readonly [keyof typeof POLICIES, readonly Signer[], boolean]>> = {
  'two pseudonyms': ['two', [asMember, borrowedSigner()], true],
  'one pseudonym twice': ['two', [asMember, asMember], false],
  'one pseudonym with two credentials': ['two', [asMember, asAdmin], false],
  'two pseudonyms, one with a forged proof': ['two', [asMember, changed('5.5', flipped)], false],
  'an administrator': ['admin', [asAdmin], true],
  'a member under the same pseudonym': ['admin', [asMember], false],
  'a claimed role under the same pseudonym': ['admin', [claimingAdmin(secret)], false],
  'a member before an administrator': ['admin', [asMember, asAdmin], false],
  "a member's forged signature before an administrator": ['admin', [withSignature(asMember, flipped), asAdmin], true],
  "an administrator's forged signature before a member": ['admin', [withSignature(asAdmin, flipped), asMember], false],
  'a member as a peer': ['peer', [asMember], false],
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
export function anonymousOrganization(issuerKey = MATERIAL.issuerKey): object {
  const config = {
    name: 'AnonMSP',
    ipk: Buffer.from(issuerKey).toString('base64'),
    revocation_pk: Buffer.from(MATERIAL.revocationKey).toString('base64'),
  };
  return {
    mod_policy: 'Admins',
    policies: { Readers: policy('MEMBER'), Writers: policy('CLIENT'), Admins: policy('ADMIN') },
    values: { MSP: { mod_policy: 'Admins', value: { type: 1, config } } },
  };
}
