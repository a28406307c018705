import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ordererEndpoints } from '#node/deliver/ordererEndpoints.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { ConsensusType } from './consensus/consenter.ts';
import type { Join } from './follower/onboarding.ts';
import { checkUsable } from './messageProcessor.ts';
import { consensusOf } from './orderingChain.ts';
import { checkNewRaftChannel } from '#fabric/ordering/raftMetadata.ts';
import { OrdererError, rejecting } from '#fabric/ordering/ordererError.ts';

const MEMBERSHIP = 'failed to determine cluster membership from join-block';

/** Like `checkJoinBlock`, with the checks that a join need not pass if an older release has begun it. */
export function checkNewJoinBlock(block: BlockView, consensusTypes: ReadonlyMap<string, ConsensusType>): Join {
  const join = checkJoinBlock(block, consensusTypes);
  rejecting(MEMBERSHIP, () => checkNewRaftChannel(ChannelBundle.fromBlock(block)));
  return join;
}

/**
 * Checks whether this orderer can join a channel with a configuration block.
 * @throws OrdererError `config_rejected`, `unsupported_consensus`, `bad_join_block`
 */
export function checkJoinBlock(block: BlockView, consensusTypes: ReadonlyMap<string, ConsensusType>): Join {
  const bundle = rejecting('failed creating ledger resources', () => ChannelBundle.fromBlock(block));
  checkUsable(bundle, 'failed creating ledger resources: error checking bundle for channel');
  const type = consensusOf(bundle, consensusTypes);
  let member: boolean;
  try {
    member = type.isMember(bundle);
  } catch (error) {
    throw error instanceof OrdererError ? error.within(MEMBERSHIP) : error;
  }
  if (block.number > 0 && ordererEndpoints(bundle).length === 0) {
    throw new OrdererError(
      'bad_join_block',
      `the join block has no orderer endpoints to pull the ${block.number} blocks before it from. Add OrdererEndpoints to an ordering organisation of the channel`,
    );
  }
  return { block, relation: member ? 'consenter' : 'follower' };
}
