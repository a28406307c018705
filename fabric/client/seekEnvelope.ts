import { common, orderer } from '@hyperledger/fabric-protos';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { channelHeader } from './channelHeader.ts';
import { encodePayload, encodeSignatureHeader, signPayload } from './envelope.ts';

const { SeekBehavior, SeekErrorResponse, SeekContentType } = orderer.SeekInfo;

/** A client's request to a Deliver service. */
export interface SeekRequest {
  readonly channelId: string;
  /** First block, by number or relative to the chain's current state. */
  readonly from: number | 'oldest' | 'newest' | 'next_commit';
  /** Last block; absent: delivery never ends. */
  readonly to?: number | 'newest';
  /** Requests only header and metadata of blocks that are not configuration blocks. */
  readonly headersOnly?: boolean;
  /** Returns NOT_FOUND instead of waiting. */
  readonly failIfNotReady?: boolean;
  /** Also delivers the blocks of a failed chain. */
  readonly bestEffort?: boolean;
  /** SHA-256 of the client's TLS certificate: binds the request to the connection. */
  readonly tlsCertHash?: Uint8Array | undefined;
  /** Default: now. */
  readonly at?: Date;
}

/** 2^64 - 1: a number that no chain reaches, and that the generated classes cannot encode. */
const FOR_EVER = 0xffff_ffff_ffff_ffffn;

/** A signed `common.Envelope` of type DELIVER_SEEK_INFO. */
export async function seekEnvelope(request: SeekRequest, signer: Signer): Promise<Uint8Array> {
  const { channelId, at: now = new Date(), tlsCertHash: tlsCertificateHash } = request;
  const header = channelHeader({ type: common.HeaderType.DELIVER_SEEK_INFO, channelId, now, tlsCertificateHash });
  return signPayload(encodePayload(header, encodeSignatureHeader(signer.identity), seekInfo(request)), signer);
}

function seekInfo({ from, to, failIfNotReady, bestEffort, headersOnly }: SeekRequest): Uint8Array {
  return new WireWriter()
    .element(1, position(from))
    .element(2, position(to ?? FOR_EVER))
    .number(3, failIfNotReady === true ? SeekBehavior.FAIL_IF_NOT_READY : SeekBehavior.BLOCK_UNTIL_READY)
    .number(4, bestEffort === true ? SeekErrorResponse.BEST_EFFORT : SeekErrorResponse.STRICT)
    .number(5, headersOnly === true ? SeekContentType.HEADER_WITH_SIG : SeekContentType.BLOCK)
    .finish();
}

/** An `orderer.SeekPosition`. */
function position(at: SeekRequest['from'] | bigint): Uint8Array {
  const NOTHING = new Uint8Array(0);
  switch (at) {
    case 'newest':
      return new WireWriter().element(1, NOTHING).finish();
    case 'oldest':
      return new WireWriter().element(2, NOTHING).finish();
    case 'next_commit':
      return new WireWriter().element(4, NOTHING).finish();
    default:
      return new WireWriter().element(3, new WireWriter().number(1, at).finish()).finish();
  }
}
