import { common } from '@hyperledger/fabric-protos';
import type { OrdererModules } from '#node/orderer/orderer.ts';
import type { OrdererWrappers } from '#node/start/ordererNode.ts';
import { replaceFile } from '../../replaceFile.ts';
import type { MisbehaviourPlan, MisbehaviourState } from '../misbehaviour.ts';
import { type Lie, LyingLink } from './lyingLink.ts';
import { withholding } from './withholding.ts';

/** Returns the overrides that make an honest orderer misbehave, and records this for `ftl network chaos status`. */
export function byzantineOrderer({ misbehaviour, mspIds, stateFile }: MisbehaviourPlan): OrdererWrappers {
  const note = (hasVictim: boolean): void =>
    replaceFile(stateFile, JSON.stringify({ pid: process.pid, misbehaviour, hasVictim } satisfies MisbehaviourState));
  note(false);
  if (misbehaviour === 'withhold') {
    return { wrapDeliver: (deliver) => withholding(deliver, mspIds, () => note(true)) };
  }
  return {
    wrapOrderer: (modules) => (misbehaviour === 'censor' ? censoring(modules, mspIds) : lying(modules, misbehaviour)),
  };
}

/** Configuration updates are not censored, so that the censoring orderer can be removed. */
function censoring(modules: OrdererModules, mspIds: readonly string[]): OrdererModules {
  return {
    ...modules,
    bftIntake: (_, { channelHeader, creator }) =>
      channelHeader.type !== common.HeaderType.ENDORSER_TRANSACTION || !mspIds.includes(creator?.mspId ?? ''),
  };
}

function lying(modules: OrdererModules, lie: Lie): OrdererModules {
  const { cluster, signer } = modules;
  if (cluster !== undefined) {
    const openHonest = cluster.openBft.bind(cluster);
    cluster.openBft = (...args) => new LyingLink(openHonest(...args), lie, signer);
  }
  return modules;
}
