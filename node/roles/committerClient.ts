import { common } from '@hyperledger/fabric-protos';
import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { FedChain } from '#node/deliver/blockSource.ts';
import { statusName } from '#fabric/client/deliverResponse.ts';
import { seekEnvelope } from '#fabric/client/seekEnvelope.ts';
import { peerParty } from '#node/gossip/parties.ts';
import { readPrivateData } from '#node/gossip/privateData/blockPrivateData.ts';
import type { ClientStream, GrpcClient } from '#fabric/grpc/client.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { Party } from '#node/tracing/party.ts';
import { type CommitterCertificate, type CommitterIdentity, checkValidity } from './committerIdentity.ts';
import {
  BLOCKS_PATH,
  greetingBytes,
  HEIGHT_PATH,
  readBlockResponse,
  readHeightResponse,
  signedResultBytes,
} from './committerProtocol.ts';
import { RoleError } from './roleError.ts';

const QUESTION = new Uint8Array(0);

export interface CommitterClientModules {
  readonly chain: FedChain;
  readonly signer: Signer;
  readonly identity: CommitterIdentity;
  readonly connect: () => GrpcClient;
}

/** An endorser's calls of its committer for one channel. Each has its own connection, so that heights do not queue behind blocks. */
export class CommitterClient {
  readonly #address: string;
  readonly #modules: CommitterClientModules;
  #party: Party;

  constructor(address: string, modules: CommitterClientModules) {
    this.#address = address;
    this.#modules = modules;
    this.#party = peerParty(null, address);
  }

  /** The committer in trace records; with its identity once it has signed something. */
  get party(): Party {
    return this.#party;
  }

  /**
   * Yields the blocks whose codes the committer has signed, and never ends by itself.
   * @throws RoleError, RpcError, ProtoError, PrivateDataError; the signal's reason
   */
  async *blocks(from: number, signal: AbortSignal): AsyncGenerator<ReceivedBlock, never> {
    for await (const { response } of this.#call(BLOCKS_PATH, from, signal)) {
      const answer = readBlockResponse(response);
      if (typeof answer === 'number') {
        throw new RoleError('not_served', statusText(answer, from));
      }
      const { block: view, signature } = answer;
      await this.#verify(signedResultBytes(this.#modules.chain.channelId, view), signature);
      yield { view, sender: this.#party, privateData: readPrivateData(answer.privateData), isValidated: true };
    }
    throw ended();
  }

  /**
   * Yields the committer's height. Each value is asked for when the caller requests it, so it is never older than the request.
   * @throws RoleError, RpcError, ProtoError; the signal's reason
   */
  async *heights(signal: AbortSignal): AsyncGenerator<number, never> {
    let certificate: CommitterCertificate | null = null;
    for await (const { request, response, stream } of this.#call(HEIGHT_PATH, 0, signal)) {
      const { height, signature } = readHeightResponse(response);
      certificate ??= await this.#verify(greetingBytes(request), signature);
      // Orderers send no blocks to a committer whose certificate has expired or is revoked, so its height no longer proves anything.
      checkValidity(certificate, this.#modules.chain.bundle, new Date());
      yield height;
      await stream.send(QUESTION);
    }
    throw ended();
  }

  async *#call(
    path: string,
    from: number,
    signal: AbortSignal,
  ): AsyncGenerator<{ readonly request: Uint8Array; readonly response: Uint8Array; readonly stream: ClientStream }> {
    const { chain, signer, connect } = this.#modules;
    const client = connect();
    const seek = { channelId: chain.channelId, from, tlsCertHash: client.certificateHash };
    const request = await seekEnvelope(seek, signer).catch((error: unknown) => {
      client.close();
      throw error;
    });
    const stream = client.stream(path, { signal });
    try {
      await stream.send(request);
      for await (const response of stream) {
        yield { request, response, stream };
      }
      signal.throwIfAborted();
    } catch (cause) {
      signal.throwIfAborted();
      throw cause instanceof RpcError && cause.status === 'UNIMPLEMENTED'
        ? new RoleError('not_served', 'that peer is not a committer. Set ftl.role in its core.yaml')
        : cause;
    } finally {
      stream.cancel();
      client.close();
    }
  }

  async #verify(message: Uint8Array, signature: Uint8Array): Promise<CommitterCertificate> {
    const { identity, chain } = this.#modules;
    const certificate = await identity.signerOf(message, signature, chain.bundle, new Date());
    this.#party = peerParty({ bytes: certificate.bytes }, this.#address);
    return certificate;
  }
}

function ended(): RpcError {
  return new RpcError('UNAVAILABLE', 'the committer ended the call');
}

function statusText(status: number, from: number): string {
  const text = `the committer answered ${statusName(status)} to a request for the blocks from ${from} on`;
  return status === common.Status.NOT_FOUND
    ? `${text}. It has not joined the channel, is behind this peer, or joined from a later snapshot than this peer`
    : text;
}
