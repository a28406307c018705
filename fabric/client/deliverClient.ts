import { common, type peer } from '@hyperledger/fabric-protos';
import { CodedError } from '#base/codedError.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { type DeliverAnswer, readResponse, statusName } from './deliverResponse.ts';
import { seekEnvelope, type SeekRequest } from './seekEnvelope.ts';

const PATHS = {
  orderer: '/orderer.AtomicBroadcast/Deliver',
  peer: '/protos.Deliver/Deliver',
} as const;

/**
 * `status`: the service returned a status other than SUCCESS; `malformed`: invalid response; `ended`: the stream ended without a status.
 */
export type DeliverErrorCode = 'status' | 'malformed' | 'ended';

/** Why a delivery ended, other than a connection error, which is an RpcError. */
export class DeliverError extends CodedError<DeliverErrorCode> {
  override readonly name = 'DeliverError';
  /** Name of a `common.Status`, such as `FORBIDDEN`; null without a status. */
  readonly status: string | null;

  constructor(code: DeliverErrorCode, message: string, status: string | null, options?: ErrorOptions) {
    super(code, message, options);
    this.status = status;
  }
}

export interface FilteredBlocksRequest extends SeekRequest {
  readonly client: GrpcClient;
  readonly signer: Signer;
  readonly signal?: AbortSignal;
}

export interface DeliverBlocksRequest extends FilteredBlocksRequest {
  /** Which of the two services the server offers. */
  readonly service: keyof typeof PATHS;
}

/**
 * Yields blocks from any Deliver service, FTL's or Go's. It only decodes each block. The caller has to check numbers, hashes and
 * signatures. It reads the next block when the caller requests it, and ends after the last requested block.
 *
 * @throws DeliverError; RpcError if the connection fails; the signal's reason
 */
export async function* deliverBlocks(request: DeliverBlocksRequest): AsyncGenerator<BlockView, void> {
  for await (const answer of answers(PATHS[request.service], request)) {
    if (answer.kind !== 'block') {
      throw unexpected(request, 'block');
    }
    yield answer.block;
  }
}

/** Yields filtered blocks from a peer: the result of each transaction, without its contents. @throws as `deliverBlocks` */
export async function* deliverFilteredBlocks(request: FilteredBlocksRequest): AsyncGenerator<peer.FilteredBlock, void> {
  for await (const answer of answers('/protos.Deliver/DeliverFiltered', request)) {
    if (answer.kind !== 'filtered') {
      throw unexpected(request, 'filtered block');
    }
    yield answer.block;
  }
}

async function* answers(path: string, request: FilteredBlocksRequest): AsyncGenerator<DeliverAnswer, void> {
  const { client, signer, signal } = request;
  signal?.throwIfAborted();
  const envelope = await seekEnvelope(request, signer);
  const stream = client.stream(path, signal === undefined ? {} : { signal });
  let isComplete = false;
  try {
    await stream.send(envelope);
    for await (const bytes of stream) {
      const answer = decoded(bytes, client.address);
      if (answer.kind === 'status') {
        if (answer.status === common.Status.SUCCESS) {
          stream.end();
          isComplete = true;
          return;
        }
        const status = statusName(answer.status);
        throw new DeliverError(
          'status',
          `${client.address} answered ${status} for channel ${request.channelId}`,
          status,
        );
      }
      yield answer;
    }
    signal?.throwIfAborted();
    throw new DeliverError('ended', `${client.address} hung up without sending status`, null);
  } catch (error) {
    signal?.throwIfAborted();
    throw error;
  } finally {
    // Go logs a warning if a cancellation overtakes the end of the stream.
    if (!isComplete) {
      stream.cancel();
    }
  }
}

function decoded(bytes: Uint8Array, address: string): DeliverAnswer {
  try {
    return readResponse(bytes);
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw new DeliverError('malformed', `${address} sent an invalid response: ${cause.message}`, null, { cause });
    }
    throw cause;
  }
}

function unexpected({ client }: FilteredBlocksRequest, wanted: string): DeliverError {
  return new DeliverError('malformed', `${client.address} sent an unexpected response instead of a ${wanted}`, null);
}
