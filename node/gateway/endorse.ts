import { common, gateway } from '@hyperledger/fabric-protos';
import { interestIn } from '#fabric/client/discovery.ts';
import { transactionPayload } from '#fabric/client/transaction.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { textOfError } from '#base/errorText.ts';
import { EndorsementCollector } from './endorsementCollector.ts';
import { EndorsementSession } from './endorsementSession.ts';
import type { GatewayEndorser } from './endorsers.ts';
import { gatewayError } from './gatewayError.ts';
import type { GatewayModules, GatewayOptions } from './gatewayModules.ts';
import { NO_COMBINATION, planEndorsement, planForTransientData } from './planEndorsement.ts';
import { readProposedTransaction } from './proposedTransaction.ts';

/**
 * Collects the endorsements that a proposal needs, and assembles the transaction for the client to sign. The client may name the endorsing
 * organisations. Otherwise one peer endorses first, preferably of this organisation, and its response shows which policies apply.
 * @throws RpcError
 */
export async function endorse(
  request: gateway.EndorseRequest,
  context: CallContext,
  options: GatewayOptions,
  modules: GatewayModules,
): Promise<gateway.EndorseResponse> {
  const proposal = readProposedTransaction(request.getProposedTransaction(), context);
  const { channelId, channelHeader, signatureHeader, input, step } = proposal;
  const { channels, tracer } = modules;
  tracer.gatewayEndorse(step);
  try {
    const channel = channels.channel(channelId);
    if (channel === null) {
      const reason = `No metadata was found for chaincode ${proposal.chaincode} in channel ${channelId}`;
      throw new RpcError('FAILED_PRECONDITION', `${NO_COMBINATION}: ${reason}`);
    }
    const session = new EndorsementSession(proposal, context, options, modules);
    const organizations = request.getEndorsingOrganizationsList();
    const collector =
      organizations.length > 0
        ? ofOrganizations(organizations, channel, session, modules)
        : await afterFirst(channel, session, options, modules);
    const endorsements = await collector.collect(
      async (endorser) => (await session.endorse(endorser))?.getEndorsement() ?? null,
    );
    if (endorsements === null) {
      const message = 'failed to collect enough transaction endorsements, see attached details for more info';
      throw gatewayError('ABORTED', message, session.takeFailures());
    }
    const ledgerPayload = new WireWriter(input.length + 8).bytes(1, input).finish();
    const transaction = new common.Envelope();
    transaction.setPayload(
      transactionPayload({ channelHeader, signatureHeader, ledgerPayload }, { payload: session.payload, endorsements }),
    );
    const response = new gateway.EndorseResponse();
    response.setPreparedTransaction(transaction);
    return response;
  } catch (error) {
    tracer.gatewayEndorse(step, textOfError(error));
    throw error;
  }
}

/** Plans one endorsement from each named organisation. The client is responsible for the endorsement policy. @throws RpcError */
function ofOrganizations(
  organizations: readonly string[],
  channel: PeerChannel,
  { proposal }: EndorsementSession,
  { endorsers }: GatewayModules,
): EndorsementCollector {
  const groups = endorsers.ofChaincode(channel, proposal.chaincode);
  const missing = organizations.filter((one) => !groups.has(one));
  if (missing.length > 0) {
    throw new RpcError('UNAVAILABLE', `failed to find any endorsing peers for org(s): ${missing.join(', ')}`);
  }
  return new EndorsementCollector([new Map(organizations.map((one) => [one, 1]))], groups);
}

/** Gets a first endorsement, and uses its response to plan the remaining endorsements. @throws RpcError */
async function afterFirst(
  channel: PeerChannel,
  session: EndorsementSession,
  options: GatewayOptions,
  modules: GatewayModules,
): Promise<EndorsementCollector> {
  const { chaincode, hasTransientData } = session.proposal;
  for (const first of await firstCandidates(channel, session, options, modules)) {
    const response = await session.endorse(first);
    const endorsement = response?.getEndorsement();
    if (response === null || endorsement === undefined) {
      continue;
    }
    // Discard the failures so far. Only later failures can explain why there are too few endorsements.
    session.takeFailures();
    const told = response.getInterest();
    const interest = told === undefined || told.getChaincodesList().length === 0 ? interestIn(chaincode) : told;
    const plan = hasTransientData ? planForTransientData : planEndorsement;
    const { layouts, groups } = await plan(channel, interest, first, modules);
    const collector = new EndorsementCollector(layouts, groups);
    collector.add(first, endorsement);
    return collector;
  }
  const message = 'failed to endorse transaction, see attached details for more info';
  throw gatewayError('ABORTED', message, session.takeFailures());
}

/** Candidates for the first endorsement: this organisation's peers, or else one group that the policy needs. @throws RpcError */
async function firstCandidates(
  channel: PeerChannel,
  { proposal }: EndorsementSession,
  { mspId }: GatewayOptions,
  modules: GatewayModules,
): Promise<readonly GatewayEndorser[]> {
  const own = modules.endorsers.ofChaincode(channel, proposal.chaincode).get(mspId);
  if (own !== undefined) {
    return own;
  }
  if (proposal.hasTransientData) {
    throw new RpcError(
      'FAILED_PRECONDITION',
      "no endorsers found in the gateway's organization; retry specifying endorsing organization(s) to protect transient data",
    );
  }
  const { layouts, groups } = await planEndorsement(channel, interestIn(proposal.chaincode), null, modules);
  const [group = ''] = layouts[0]?.keys() ?? [];
  return groups.get(group) ?? [];
}
