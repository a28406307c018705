import { common } from '@hyperledger/fabric-protos';
import { checkBftConfig } from '#fabric/channel/bftPolicy.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { encodeConfigEnvelope, signedDataOf, updateOfEnvelope } from '#fabric/channel/configUpdate.ts';
import { ConfigValidator } from '#fabric/channel/configValidator.ts';
import { BFT, checkMigratedConsenters } from '#fabric/ordering/bftConfig.ts';
import { validateConsenters } from '#fabric/ordering/consenterChecks.ts';
import { CreatorCheck } from '#fabric/ordering/creatorCheck.ts';
import { checkMaintenance } from '#fabric/ordering/maintenanceFilter.ts';
import { consentersOf, readBlockMetadata } from '#fabric/ordering/membership.ts';
import { asOrdererError, OrdererError } from '#fabric/ordering/ordererError.ts';
import { hasNegativeTick } from '#fabric/ordering/raftMetadata.ts';
import { signedByNOutOf } from '#fabric/policy/policyDsl.ts';
import { POLICY_PATHS } from '#fabric/policy/policyManager.ts';
import { SignaturePolicy } from '#fabric/policy/signaturePolicy.ts';
import { validIdentities } from '#fabric/policy/validIdentities.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { distinct, enumerate } from '#trace/findings/wording.ts';
import type { Text } from '#trace/texts/text.ts';
import { type Change, finding, type PreflightFinding } from './finding.ts';
import { allows, isSatisfiable } from './members.ts';
import type { Proposal } from './proposal.ts';
import { sizeLimitOf } from './callerHarm.ts';
import { TEXTS } from './texts.ts';

/** About what an orderer's certificate and signature add to a configuration. */
const ENVELOPE_BYTES = 1000;

/** Wraps a serialised `common.ConfigUpdateEnvelope` in an envelope without a sender. */
export function unsignedEnvelope(update: Uint8Array): Uint8Array {
  const header = new WireWriter().bytes(1, new WireWriter().number(1, common.HeaderType.CONFIG_UPDATE).finish());
  return new WireWriter().bytes(1, new WireWriter().bytes(1, header.finish()).bytes(2, update).finish()).finish();
}

/** Applies an update as if everybody had signed it, and returns the policies that it must satisfy. @throws ChannelError */
export async function applyUnsigned({ channelId, config, policies, mspManager }: ChannelBundle, envelope: Uint8Array) {
  const needed = new Set<string>();
  const policy = (path: string) => {
    needed.add(path);
    return policies.policy(path) && SignaturePolicy.fromEnvelope(signedByNOutOf(0, []), mspManager);
  };
  const proposed = await new ConfigValidator(channelId, config, { policy }).proposeConfigUpdate(envelope);
  return { config: proposed.config!, needed };
}

/** Says who has signed an update, and whose signatures are missing. */
export async function* signatures(
  bundle: ChannelBundle,
  update: Uint8Array,
  needed: Set<string>,
  proposal: Proposal,
): AsyncGenerator<PreflightFinding> {
  const { identities, rejected } = await validIdentities(signedDataOf(updateOfEnvelope(update)), bundle.mspManager);
  if (identities.length > 0) {
    yield finding('info', 'signed', TEXTS.signed({ names: { list: identities.map(({ label }) => label) } }));
  }
  yield* rejected.map(({ reason }) => finding('warning', 'signature_ignored', TEXTS.ignored({ reason })));
  const resultOf = (path: string) => bundle.policies.policyOrReject(path).evaluateIdentities(identities);
  const open = [...needed].filter((path) => !resultOf(path).satisfied);
  for (const path of open) {
    const { expression: policy, unsatisfied } = resultOf(path);
    const names = enumerate(distinct(unsatisfied.map(({ principal }) => principal)), 20);
    yield isSatisfiable(bundle, path)
      ? finding('info', 'needs_signatures', TEXTS.missing({ path, policy, names }))
      : finding('critical', 'refused', TEXTS.impossible({ path }));
  }
  if (proposal.isJson) {
    yield* open.length > 0 && rejected.length > 0 ? [finding('unknown', 'unknown', TEXTS.lossyJson())] : [];
  } else if (open.length === 0 && proposal.envelope?.signature.length) {
    // Each signer replaces the envelope's signature, so only that of a complete update matters.
    try {
      await new CreatorCheck(bundle, { checkExpiration: true }).check(proposal.envelope, Date.now());
    } catch (error) {
      yield finding('critical', 'sender_denied', TEXTS.sender({ reason: asOrdererError(error).message }));
    }
  }
}

/**
 * Names the releases that would not refuse an update; null if all refuse it.
 * @param next null if the update gives no valid configuration
 */
export function differingReleases(refusal: unknown, next: ChannelBundle | null): Text | null {
  if (refusal instanceof ChannelError && refusal.isNewRule) {
    return TEXTS.newRule();
  }
  return next !== null && hasNegativeTick(next) ? TEXTS.negativeTick() : null;
}

/**
 * The checks that Go's orderer applies to the result of an update.
 * @param down the addresses of the consenters that do not run
 * @throws OrdererError, ChannelError, ProtoError
 */
export function checkAsOrderer({ before, after, orderers }: Change, update: Uint8Array, down: readonly string[]): void {
  const [now, next] = [before.bundle, after.bundle];
  const [from, to] = [now, next].map(({ orderer }) => orderer!.consensusType);
  next.requireSupported('orderer');
  // Fabric 2 also migrates from Kafka and Solo to Raft.
  checkMaintenance({ now, next, update }, new Set(from === BFT ? [] : [BFT, 'etcdraft']));
  if (from === BFT) {
    checkBftConfig(next.config.channelGroup!);
  } else if (to === BFT) {
    checkMigratedConsenters(now, next);
  } else if (from === 'etcdraft' && next.orderer!.consensusMetadata.length > 0) {
    const { membership } = readBlockMetadata(new Uint8Array(), consentersOf(now)!);
    const activeNodes = membership.members.filter(({ endpoint }) => !down.includes(endpoint)).map(({ id }) => id);
    validateConsenters(next, { membership, activeNodes, cluster: { missingSetting: null } });
  }
  // The orderer signs the new configuration, and checks it like any other message.
  const size = encodeConfigEnvelope({ config: next.config, lastUpdate: update }).length + ENVELOPE_BYTES;
  if (size > sizeLimitOf(before)) {
    throw new OrdererError('too_large', `about ${size} bytes exceed the allowed ${sizeLimitOf(before)} bytes`);
  }
  if (!orderers.some((one) => allows(now, POLICY_PATHS.channelWriters, one))) {
    throw new OrdererError('permission_denied', `no orderer satisfies ${POLICY_PATHS.channelWriters}`);
  }
}
