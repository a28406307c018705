import { X509Certificate } from 'node:crypto';
import { discovery } from '@hyperledger/fabric-protos';
import { sha256 } from '#base/sha256.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { ClientCertificate } from '#fabric/grpc/clientCertificate.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';

export interface DiscoveryRequest {
  readonly queries: readonly discovery.Query[];
  readonly signed: SignedData;
}

/**
 * Reads a `discovery.SignedRequest` (Fabric, discovery/service.go `validateStructure`).
 * @param options.mutualTls whether the request must name the TLS certificate of its connection, so that nobody else can repeat it
 * @throws RpcError with Go's words
 */
export function readDiscoveryRequest(
  bytes: Uint8Array,
  { certificate }: Pick<CallContext, 'certificate'>,
  options: { readonly mutualTls: boolean },
): DiscoveryRequest {
  const envelope = decoded(() => decodeMessage(discovery.SignedRequest, bytes, 'discovery.SignedRequest'));
  const data = envelope.getPayload_asU8();
  const request = decoded(() => decodeMessage(discovery.Request, data, 'discovery.Request'));
  const authentication = request.getAuthentication();
  if (authentication === undefined) {
    throw refused('access denied, no authentication info in request');
  }
  const identity = authentication.getClientIdentity_asU8();
  if (identity.length === 0) {
    throw refused("access denied, client identity wasn't supplied");
  }
  if (options.mutualTls) {
    if (certificate === null) {
      throw refused("client didn't send a TLS certificate");
    }
    if (!isHashOf(certificate, authentication.getClientTlsCertHash_asU8())) {
      throw refused("client claimed TLS hash doesn't match computed TLS hash from gRPC stream");
    }
  }
  return { queries: request.getQueriesList(), signed: { data, identity, signature: envelope.getSignature_asU8() } };
}

/** Fabric's `discover` command sends the hash of the certificate's PEM file, whereas SDKs send the hash of its DER encoding. */
function isHashOf({ der, hash }: ClientCertificate, claimed: Uint8Array): boolean {
  return (
    Buffer.compare(claimed, hash) === 0 || Buffer.compare(claimed, sha256(new X509Certificate(der).toString())) === 0
  );
}

function decoded<T>(decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw refused(`failed parsing request: ${cause.message}`, { cause });
    }
    throw cause;
  }
}

/** Creates an error with the status UNKNOWN, because Go ends refused calls without a specific status. */
function refused(message: string, options?: ErrorOptions): RpcError {
  return new RpcError('UNKNOWN', message, options);
}
