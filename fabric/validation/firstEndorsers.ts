import { msp } from '@hyperledger/fabric-protos';
import type { IdentityDeserializer } from '#fabric/msp/mspIdentity.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import type { EndorsementView, TransactionActionView } from '#fabric/protos/transactionView.ts';
import { type CheckedEndorsers, checkEndorsers } from './checkEndorsers.ts';
import { invalidOrRethrow } from './transactionForm.ts';
import { Code } from './validationResult.ts';

/**
 * The endorsers on a channel without V1_3. Only the first endorsement of each identity counts there, even if its signature is invalid, and
 * one endorser that cannot be decoded fails every policy.
 * @throws CommitError `beyond_limits`
 */
export async function checkFirstEndorsers(
  { endorsements, proposalResponsePayloadBytes }: TransactionActionView,
  msps: IdentityDeserializer,
): Promise<CheckedEndorsers> {
  const first = new Map<string, EndorsementView>();
  for (const [index, endorsement] of endorsements.entries()) {
    let identity: msp.SerializedIdentity;
    try {
      identity = decodeMessage(msp.SerializedIdentity, endorsement.endorser, 'msp.SerializedIdentity');
    } catch (error) {
      const { reason } = invalidOrRethrow(error, Code.ENDORSEMENT_POLICY_FAILURE);
      return { identities: [], key: '', rejected: [], refusal: `endorsement ${index}: ${reason}` };
    }
    const name = Buffer.concat([Buffer.from(identity.getMspid()), identity.getIdBytes_asU8()]).toString('latin1');
    if (!first.has(name)) {
      first.set(name, endorsement);
    }
  }
  return checkEndorsers({ endorsements: [...first.values()], proposalResponsePayloadBytes }, msps);
}
