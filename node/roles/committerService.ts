import type { Signer } from '#fabric/crypto/sign.ts';
import type { Chain } from '#node/deliver/chain.ts';
import { checkEnvelope, type EnvelopeRules } from '#node/deliver/checkEnvelope.ts';
import type { Delivery, DeliverService } from '#node/deliver/deliverService.ts';
import { identityOf } from '#node/deliver/sessionAccess.ts';
import { READERS } from '#node/gossip/peerCrypto.ts';
import { privateDataForPeer } from '#node/gossip/privateData/blockPrivateData.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext, GrpcService } from '#fabric/grpc/service.ts';
import type { PeerChannel, PeerChannels } from '#node/peer/peerChannel.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import {
  COMMITTER_SERVICE,
  encodeHeightResponse,
  encodeSignedBlock,
  greetingBytes,
  signedResultBytes,
} from './committerProtocol.ts';

const UNSIGNED = new Uint8Array(0);

export interface CommitterServiceOptions extends EnvelopeRules {
  readonly maxConcurrency: number;
}

export interface CommitterServiceModules {
  readonly channels: Pick<PeerChannels, 'channel'>;
  readonly deliver: Pick<DeliverService, 'handle'>;
  readonly signer: Signer;
  readonly tracer: Pick<Tracer, 'gossipSend'>;
}

/** `ftl.Committer`: gives members of this peer's organisation the committed blocks with this peer's signature, and its height. */
export function committerService(options: CommitterServiceOptions, modules: CommitterServiceModules): GrpcService {
  const { deliver, signer, tracer } = modules;
  const delivery: Delivery = {
    dataType: 'block_and_pvtdata',
    authorize: (chain, signed) => denialReason(chain, signed, signer.mspId),
    respond: (block, { channelId }, signed) => signedBlock(block, runningChannel(channelId, modules), signed, signer),
    // Record only the endorser's identity, because the connection's address is not the address at which the endorser listens.
    trace: (channelId, block, { identity }) =>
      tracer.gossipSend(channelId, block, [identity === undefined ? {} : { identity }], 'committer'),
  };
  return {
    name: COMMITTER_SERVICE,
    methods: {
      Blocks: { kind: 'stream', handle: (requests, context) => deliver.handle(delivery, requests, context) },
      Height: { kind: 'stream', handle: (requests, context) => heights(requests, context, options, modules) },
    },
    maxConcurrency: options.maxConcurrency,
  };
}

/** Applies the same access rule as gossip does for blocks. Null if access is granted. */
async function denialReason({ bundle }: Chain, signed: SignedData, mspId: string): Promise<string | null> {
  if (identityOf(signed.identity)?.mspId !== mspId) {
    return `a committer serves only its own organisation, ${mspId}`;
  }
  const { satisfied, reason } = await bundle.policies
    .policyOrReject(READERS)
    .evaluate([{ ...signed, origin: 'request' }]);
  return satisfied ? null : reason;
}

async function signedBlock(
  block: BlockView,
  channel: PeerChannel,
  { identity, ...proof }: SignedData,
  signer: Signer,
): Promise<Uint8Array> {
  // Sign on this thread, because the pool may be busy with the disk.
  const signature = await signer.signInline(signedResultBytes(channel.channelId, block));
  const privateData = await privateDataForPeer(block.number, { identity, proof }, channel);
  return encodeSignedBlock({ block, signature, privateData });
}

/** @throws RpcError */
async function* heights(
  requests: AsyncIterable<Uint8Array>,
  context: CallContext,
  rules: EnvelopeRules,
  modules: CommitterServiceModules,
): AsyncGenerator<Uint8Array, void> {
  const { signer } = modules;
  let channelId: string | null = null;
  for await (const request of requests) {
    let signature: Uint8Array = UNSIGNED;
    if (channelId === null) {
      const envelope = checkEnvelope(request, context, rules, Date.now());
      if (typeof envelope === 'string') {
        throw new RpcError('INVALID_ARGUMENT', envelope);
      }
      ({ channelId } = envelope);
      const denied = await denialReason(runningChannel(channelId, modules), envelope.signed, signer.mspId);
      if (denied !== null) {
        throw new RpcError('PERMISSION_DENIED', denied);
      }
      signature = await signer.signInline(greetingBytes(request));
    }
    // The height includes a block that is still being committed, because `qscc` already shows it to clients.
    yield encodeHeightResponse({ height: runningChannel(channelId, modules).ledger.height, signature });
  }
}

/** @throws RpcError */
function runningChannel(channelId: string, { channels }: CommitterServiceModules): PeerChannel {
  const channel = channels.channel(channelId);
  if (channel === null) {
    throw new RpcError('NOT_FOUND', 'the committer has not joined the channel');
  }
  if (channel.failure !== null) {
    throw new RpcError('FAILED_PRECONDITION', 'the committer has stopped committing the blocks of the channel');
  }
  return channel;
}
