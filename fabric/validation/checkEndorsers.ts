import type { IdentityDeserializer, MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { validIdentities } from '#fabric/policy/validIdentities.ts';
import type { TransactionActionView } from '#fabric/protos/transactionView.ts';

/** Endorsers as policies need them: in order, without duplicates, signatures verified. */
export interface CheckedEndorsers {
  readonly identities: readonly MspIdentity[];
  /** Identifies the set, so that policy results for it can be cached. */
  readonly key: string;
  /** Why the other endorsements do not count, as readable text. */
  readonly rejected: readonly string[];
  /** Why the endorsements satisfy no policy at all. */
  readonly refusal?: string;
}

/** Identities whose signatures were verified elsewhere. */
export function endorsersOf(identities: readonly MspIdentity[]): CheckedEndorsers {
  return { identities, key: keyOf(identities), rejected: [] };
}

function keyOf(identities: readonly MspIdentity[]): string {
  let key = '';
  for (const { mspId, id, credential } of identities) {
    key += `${mspId}/${credential?.digest ?? id}\n`;
  }
  return key;
}

/** Verifies the signatures of all endorsements in parallel. Each covers the response and the endorser's own identity. */
export async function checkEndorsers(
  action: Pick<TransactionActionView, 'endorsements' | 'proposalResponsePayloadBytes'>,
  msps: IdentityDeserializer,
): Promise<CheckedEndorsers> {
  const { endorsements, proposalResponsePayloadBytes: answer } = action;
  const { identities, rejected } = await validIdentities(
    endorsements.map(({ endorser, signature }) => {
      const data = Buffer.allocUnsafe(answer.length + endorser.length);
      data.set(answer);
      data.set(endorser, answer.length);
      return { data, identity: endorser, signature };
    }),
    msps,
  );
  return {
    identities,
    key: keyOf(identities),
    rejected: rejected.map(({ index, reason }) => `endorsement ${index}: ${reason}`),
  };
}
