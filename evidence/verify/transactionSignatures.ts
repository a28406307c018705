import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { type CheckedEndorsers, checkEndorsers } from '#fabric/validation/checkEndorsers.ts';
import { checkTransaction } from '#fabric/validation/checkSignatures.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { checkBody, checkHeaders } from '#fabric/validation/transactionForm.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { validationCodeName } from '#fabric/protos/enumNames.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type { AnonymousMember } from '#trace/record/identity.ts';
import { catching } from '#base/tryOr.ts';
import { LIMITS } from '../format.ts';
import { type Configuration, type Signer, signerOf } from './authorities.ts';
import type { Trust } from './trust.ts';

/** What the signatures of a transaction show under the configuration in this block. */
export type TransactionSignatures = { readonly configuration: number } & (
  | { readonly kind: 'unreadable'; readonly reason: string }
  | { readonly kind: 'invalid'; readonly code: string; readonly reason: string }
  | {
      /** The creator's signature is not checked. */
      readonly kind: 'anonymous';
      readonly claimed: AnonymousMember;
      readonly endorsers: readonly Signer[];
      readonly rejected: readonly string[];
    }
  | {
      readonly kind: 'signed';
      readonly creator: Signer;
      readonly endorsers: readonly Signer[];
      /** The reasons why the other endorsements are invalid. */
      readonly rejected: readonly string[];
      /** Signers whose certificate was not valid at the client's time. Fabric accepts that. */
      readonly expired: readonly string[];
    }
);

export async function checkSignatures(
  envelope: EnvelopeView,
  { block: configuration, bundle }: Configuration,
  trust: Trust,
): Promise<TransactionSignatures> {
  if (signedBytes(envelope) > LIMITS.signedBytes) {
    return { configuration, kind: 'unreadable', reason: `they cover more than ${LIMITS.signedBytes} bytes` };
  }
  let checked: Awaited<ReturnType<typeof checkTransaction>>;
  try {
    if (hasAnonymousCreator(envelope, bundle)) {
      return { configuration, ...(await checkAnonymous(envelope, bundle, trust)) };
    }
    checked = await checkTransaction(envelope, bundle);
  } catch (error) {
    if (!(error instanceof CommitError)) {
      throw error;
    }
    return { configuration, kind: 'unreadable', reason: error.message };
  }
  const { result, endorsers } = checked;
  if (result.code !== Code.VALID) {
    const code = validationCodeName(result.code);
    return { configuration, kind: 'invalid', code, reason: result.reason ?? code };
  }
  const identity = bundle.mspManager.certifiedIdentity(envelope.signatureHeader.creator);
  const creator = signerOf(identity, bundle, trust);
  if (creator === null) {
    return { configuration, kind: 'unreadable', reason: `no root CA of its organisation issued ${identity.label}` };
  }
  const { members, rejected } = validEndorsers(endorsers);
  const { timestamp } = envelope.channelHeader;
  return {
    configuration,
    kind: 'signed',
    creator,
    endorsers: members.flatMap((one) => signerOf(one, bundle, trust) ?? []),
    rejected,
    expired: [identity, ...members]
      .filter((one) => timestamp !== null && !isValidAt(one as typeof identity, timestamp.seconds * 1000))
      .map(({ label }) => label),
  };
}

/** Fabric checks the certificates of endorsers only later, with the endorsement policy. */
function validEndorsers(endorsers: CheckedEndorsers | null) {
  const rejected = [...(endorsers?.rejected ?? [])];
  const members = (endorsers?.identities ?? []).filter((one) => {
    const reason = invalidReason(one);
    rejected.push(...(reason === null ? [] : [`the endorsement of ${one.label}: ${reason}`]));
    return reason === null;
  });
  return { members, rejected };
}

/** Whether the validation result depends on a signature under an Idemix MSP. */
function hasAnonymousCreator(envelope: EnvelopeView, { channelId, mspManager }: ChannelBundle): boolean {
  return catching(
    ProtoError,
    () =>
      mspManager.idemixMspIds.includes(envelope.creator?.mspId ?? '') &&
      checkHeaders(envelope).code === Code.VALID &&
      envelope.channelHeader.channel === channelId,
    false,
  );
}

async function checkAnonymous(envelope: EnvelopeView, bundle: ChannelBundle, trust: Trust) {
  const { creator, channelHeader: header } = envelope;
  const disclosed = creator?.anonymous ?? null;
  const isEndorsed = header.typeName === 'ENDORSER_TRANSACTION' && checkBody(envelope, header).code === Code.VALID;
  if (creator === null || disclosed === null || !isEndorsed) {
    return { kind: 'unreadable', reason: 'its creator belongs to an Idemix MSP' } as const;
  }
  const { members, rejected } = validEndorsers(await checkEndorsers(envelope.transaction.action, bundle.mspManager));
  const endorsers = members.flatMap((one) => signerOf(one, bundle, trust) ?? []);
  return { kind: 'anonymous', claimed: { msp: creator.mspId, ...disclosed }, endorsers, rejected } as const;
}

/** Each endorsement covers the whole response. */
function signedBytes(envelope: EnvelopeView): number {
  const endorsedBytes = () => {
    const { endorsements, proposalResponsePayloadBytes } = envelope.transaction.action;
    return endorsements.length * proposalResponsePayloadBytes.length;
  };
  return envelope.bytes.length + catching(ProtoError, endorsedBytes, 0);
}

/** Why an identity is not a member of its organisation; null if it is one. */
export function invalidReason(identity: MspIdentity): string | null {
  try {
    identity.validate();
    return null;
  } catch (error) {
    if (error instanceof MspError) {
      return error.message;
    }
    throw error;
  }
}

function isValidAt(
  { certificate }: { readonly certificate: { readonly notBefore: Date; readonly notAfter: Date } },
  time: number,
): boolean {
  return time >= certificate.notBefore.getTime() && time <= certificate.notAfter.getTime();
}
