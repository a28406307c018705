import { common, peer } from '@hyperledger/fabric-protos';
import { FieldSet } from '#fabric/protos/fieldSet.ts';
import { WIRE } from '#fabric/protos/rawFields.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { type Config, decodeConfig } from '#fabric/channel/configGroup.ts';
import {
  type ChaincodeDefinition,
  type DefinitionMessage,
  definitionOf,
  describe,
} from '#fabric/definitions/chaincodeDefinition.ts';
import type { CallOptions, GrpcClient } from '#fabric/grpc/client.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import { evaluate } from './endorse.ts';
import { createProposal, type ProposalRequest, signProposal } from './proposal.ts';

const { lifecycle } = peer;

/** Evaluates a peer's chaincode and returns its result. @throws ClientError */
export async function evaluateRequest(
  client: GrpcClient,
  request: ProposalRequest,
  signer: Signer,
  options?: CallOptions,
): Promise<Uint8Array> {
  return evaluate(client, await signProposal(createProposal(request, signer), signer), options);
}

/** Joins a peer to a channel by its genesis block, as an administrator of the peer's organisation. @throws ClientError */
export async function joinChannel(client: GrpcClient, genesis: Uint8Array, admin: Signer): Promise<void> {
  await evaluateRequest(client, { channelId: '', chaincode: 'cscc', args: ['JoinChain', genesis] }, admin);
}

/** IDs of the channels that a peer has joined. @throws ClientError */
export async function joinedChannels(
  client: GrpcClient,
  signer: Signer,
  options?: CallOptions,
): Promise<readonly string[]> {
  const bytes = await evaluateRequest(
    client,
    { channelId: '', chaincode: 'cscc', args: ['GetChannels'] },
    signer,
    options,
  );
  const answer = decodeMessage(peer.ChannelQueryResponse, bytes, 'protos.ChannelQueryResponse');
  return answer.getChannelsList().map((one) => one.getChannelId());
}

/** Height of a channel on a peer, and the hash of the last block. @throws ClientError */
export async function chainInfo(
  client: GrpcClient,
  channelId: string,
  signer: Signer,
  options?: CallOptions,
): Promise<{ readonly height: number; readonly hash: string }> {
  const request = { channelId, chaincode: 'qscc', args: ['GetChainInfo', channelId] };
  const bytes = await evaluateRequest(client, request, signer, options);
  const info = decodeMessage(common.BlockchainInfo, bytes, 'common.BlockchainInfo');
  return { height: info.getHeight(), hash: Buffer.from(info.getCurrentblockhash_asU8()).toString('hex') };
}

/** The current configuration of a channel, as the peer has it. @throws ClientError */
export async function channelConfig(
  client: GrpcClient,
  channelId: string,
  signer: Signer,
  options?: CallOptions,
): Promise<Config> {
  const request = { channelId: '', chaincode: 'cscc', args: ['GetChannelConfig', channelId] };
  return decodeConfig(await evaluateRequest(client, request, signer, options));
}

/** Installs a chaincode package. @returns its ID @throws ClientError */
export async function installChaincode(client: GrpcClient, packageBytes: Uint8Array, admin: Signer): Promise<string> {
  const args = new lifecycle.InstallChaincodeArgs();
  args.setChaincodeInstallPackage(packageBytes);
  const bytes = await lifecycleQuery(client, '', 'InstallChaincode', args, admin);
  return decodeMessage(lifecycle.InstallChaincodeResult, bytes, 'lifecycle.InstallChaincodeResult').getPackageId();
}

/** IDs of the packages that are installed on a peer. @throws ClientError */
export async function installedChaincodes(client: GrpcClient, admin: Signer): Promise<readonly string[]> {
  const args = new lifecycle.QueryInstalledChaincodesArgs();
  const bytes = await lifecycleQuery(client, '', 'QueryInstalledChaincodes', args, admin);
  const result = decodeMessage(
    lifecycle.QueryInstalledChaincodesResult,
    bytes,
    'lifecycle.QueryInstalledChaincodesResult',
  );
  return result.getInstalledChaincodesList().map((one) => one.getPackageId());
}

/** A chaincode definition for one channel. */
export interface DefinitionRequest {
  readonly channelId: string;
  readonly name: string;
  readonly definition: ChaincodeDefinition;
}

/** The proposal by which an organisation approves a definition. Its own peers endorse it, and then it is submitted. */
export function approveRequest(request: DefinitionRequest, packageId: string): ProposalRequest {
  const local = new lifecycle.ChaincodeSource.Local();
  local.setPackageId(packageId);
  const source = new lifecycle.ChaincodeSource();
  source.setLocalPackage(local);
  const args = described(new lifecycle.ApproveChaincodeDefinitionForMyOrgArgs(), request);
  args.setSource(source);
  return lifecycleRequest(request.channelId, 'ApproveChaincodeDefinitionForMyOrg', args);
}

/** The proposal that commits a definition which enough organisations have approved. */
export function commitRequest(request: DefinitionRequest): ProposalRequest {
  const args = described(new lifecycle.CommitChaincodeDefinitionArgs(), request);
  return lifecycleRequest(request.channelId, 'CommitChaincodeDefinition', args);
}

/** Which organisations have approved a definition, by MSP. @throws ClientError */
export async function commitReadiness(
  client: GrpcClient,
  request: DefinitionRequest,
  signer: Signer,
): Promise<ReadonlyMap<string, boolean>> {
  const args = described(new lifecycle.CheckCommitReadinessArgs(), request);
  const bytes = await lifecycleQuery(client, request.channelId, 'CheckCommitReadiness', args, signer);
  return approvalsOf(bytes, 1, 'lifecycle.CheckCommitReadinessResult');
}

/** The field `approvals` of a result, a map, which `decodeMessage` skips. */
function approvalsOf(bytes: Uint8Array, field: number, what: string): ReadonlyMap<string, boolean> {
  const entries = new FieldSet(bytes, what, { [field]: WIRE.bytes }).list(field);
  return new Map(
    entries.map((entry) => {
      const fields = new FieldSet(entry, `${what} (approvals)`, { 1: WIRE.bytes, 2: WIRE.varint });
      return [fields.text(1), fields.number(2) !== 0];
    }),
  );
}

/** Names and sequences of the chaincodes that are committed on a channel. @throws ClientError */
export async function committedChaincodes(
  client: GrpcClient,
  channelId: string,
  signer: Signer,
  options?: CallOptions,
): Promise<ReadonlyMap<string, { readonly sequence: number; readonly version: string }>> {
  const args = new lifecycle.QueryChaincodeDefinitionsArgs();
  const bytes = await lifecycleQuery(client, channelId, 'QueryChaincodeDefinitions', args, signer, options);
  const result = decodeMessage(
    lifecycle.QueryChaincodeDefinitionsResult,
    bytes,
    'lifecycle.QueryChaincodeDefinitionsResult',
  );
  return new Map(
    result
      .getChaincodeDefinitionsList()
      .map((one) => [one.getName(), { sequence: one.getSequence(), version: one.getVersion() }]),
  );
}

export interface CommittedDefinition extends DefinitionRequest {
  /** MSPs of the organisations that have approved it. */
  readonly approvals: ReadonlySet<string>;
}

/** The committed definition of a chaincode. @throws ClientError, also if there is none */
export async function committedDefinition(
  client: GrpcClient,
  { channelId, name }: { readonly channelId: string; readonly name: string },
  signer: Signer,
): Promise<CommittedDefinition> {
  const args = new lifecycle.QueryChaincodeDefinitionArgs();
  args.setName(name);
  const bytes = await lifecycleQuery(client, channelId, 'QueryChaincodeDefinition', args, signer);
  const what = 'lifecycle.QueryChaincodeDefinitionResult';
  const result = decodeMessage(lifecycle.QueryChaincodeDefinitionResult, bytes, what);
  const approvals = [...approvalsOf(bytes, 8, what)];
  return {
    channelId,
    name,
    definition: definitionOf(result),
    approvals: new Set(approvals.flatMap(([mspId, isApproved]) => (isApproved ? mspId : []))),
  };
}

function described<M extends DefinitionMessage & { setName(name: string): void }>(
  message: M,
  { name, definition }: DefinitionRequest,
): M {
  describe(message, definition).setName(name);
  if (definition.collections.list.length === 0) {
    message.setCollections(undefined);
  }
  return message;
}

function lifecycleRequest(channelId: string, name: string, args: { serializeBinary(): Uint8Array }): ProposalRequest {
  return { channelId, chaincode: LIFECYCLE_NAMESPACE, args: [name, args.serializeBinary()] };
}

function lifecycleQuery(
  client: GrpcClient,
  channelId: string,
  name: string,
  args: { serializeBinary(): Uint8Array },
  signer: Signer,
  options?: CallOptions,
): Promise<Uint8Array> {
  return evaluateRequest(client, lifecycleRequest(channelId, name, args), signer, options);
}
