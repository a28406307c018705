import { discovery, gossip } from '@hyperledger/fabric-protos';
import { backoffDelay } from '#base/backoff.ts';
import { discoveryRequest } from '#fabric/client/discovery.ts';
import { joinedChannels } from '#fabric/client/systemChaincodes.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { CHANNEL_POLL_TRACEPARENT } from '#trace/record/channelPoll.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import { identityOf } from '../blocks/blockIdentity.ts';
import { printable } from '../blocks/printable.ts';

const TIMEOUT_MS = 5000;
/** The timeout grows with each retry, which needs a new connection. Through a slow tunnel, a fixed limit could end every attempt. */
const GROWING_TIMEOUT = { firstMs: TIMEOUT_MS, factor: 3, maxMs: 30_000 };
const MAX_METRICS_BYTES = 16 * 1024 * 1024;
const HEIGHT = /^ledger_blockchain_height\{[^}\n]*\bchannel="([a-z][a-z0-9.-]{0,248})"/gm;

export interface ChannelPeer {
  readonly msp: string;
  /** The common name of its certificate. */
  readonly name: string;
  /** Empty if it has no external endpoint. */
  readonly address: string;
  /** Go's peer passes on the signed alive messages of other peers, and does not sign its own. */
  readonly isUnsigned: boolean;
  readonly identity: PartialIdentity & { readonly kind: 'peer'; readonly address: string };
  /** The chaincodes that it can endorse. */
  readonly chaincodes: readonly string[];
}

/** Lists a peer's channels. Only members of the peer's organisation may ask. @throws ClientError */
export async function askChannels(
  client: GrpcClient,
  signer: Signer,
  signal?: AbortSignal,
  retry = 0,
): Promise<string[]> {
  const timeoutMs = backoffDelay(retry, GROWING_TIMEOUT);
  const metadata = { traceparent: CHANNEL_POLL_TRACEPARENT };
  return (await joinedChannels(client, signer, { metadata, timeoutMs, ...(signal && { signal }) })).toSorted();
}

/** Needs no identity. Null if the metrics cannot be read or name no channel. */
export async function channelsInMetrics(operations: string, signal: AbortSignal): Promise<string[] | null> {
  try {
    const response = await fetch(`${operations.replace(/\/$/, '')}/metrics`, {
      redirect: 'error',
      signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
    });
    let text = '';
    for await (const chunk of response.body ?? []) {
      text += Buffer.from(chunk).toString('latin1');
      if (text.length > MAX_METRICS_BYTES) {
        return null;
      }
    }
    const channels = [...text.matchAll(HEIGHT)].map(([, channel = '']) => channel);
    return channels.length === 0 ? null : channels.toSorted();
  } catch {
    return null;
  }
}

/** Lists a channel's peers. Only writers of the channel may ask. Null if the peer refuses. @throws RpcError, ProtoError */
export async function askPeers(
  client: GrpcClient,
  signer: Signer,
  channel: string,
  signal: AbortSignal,
): Promise<ChannelPeer[] | null> {
  const query = new discovery.Query();
  query.setChannel(channel);
  query.setPeerQuery(new discovery.PeerMembershipQuery());
  const request = await discoveryRequest(query, signer, client.certificateHash);
  let bytes: Uint8Array;
  try {
    bytes = await client.unary('/discovery.Discovery/Discover', request, { signal, timeoutMs: TIMEOUT_MS });
  } catch (error) {
    if (error instanceof RpcError && (error.status === 'UNIMPLEMENTED' || error.status === 'UNKNOWN')) {
      return null;
    }
    throw error;
  }
  // Use the generated decoder, because `decodeMessage` skips map fields.
  const members = discovery.Response.deserializeBinary(bytes).getResultsList()[0]?.getMembers();
  if (members === undefined) {
    return null;
  }
  const peers: ChannelPeer[] = [];
  members.getPeersByOrgMap().forEach((ofOrganization) => peers.push(...ofOrganization.getPeersList().map(peerOf)));
  return peers;
}

const messageIn = (envelope: gossip.Envelope | undefined) =>
  decodeMessage(gossip.GossipMessage, envelope?.getPayload_asU8() ?? new Uint8Array(), 'gossip.GossipMessage');

function peerOf(member: discovery.Peer): ChannelPeer {
  const view = IdentityView.fromBytes(member.getIdentity_asU8());
  const address = messageIn(member.getMembershipInfo()).getAliveMsg()?.getMembership()?.getEndpoint() ?? '';
  const isUnsigned = member.getMembershipInfo()?.getSignature_asU8().length === 0;
  const installed = messageIn(member.getStateInfo()).getStateInfo()?.getProperties()?.getChaincodesList() ?? [];
  const chaincodes = installed.map((one) => one.getName());
  const identity = { ...identityOf(view, 'peer'), kind: 'peer' as const, address: printable(address) };
  return { msp: view.mspId, name: view.commonName ?? address, address, isUnsigned, identity, chaincodes };
}
