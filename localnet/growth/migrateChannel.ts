import { orderer } from '@hyperledger/fabric-protos';
import { NetworkError } from '../networkError.ts';
import { requireNoOrdererChange } from '../orderers.ts';
import { type UpModules, type UpOptions, withStartContext } from '../upNetwork.ts';
import { requireRunning } from './addOrganization.ts';
import { type ConfigChange, valueChange } from './ordererConfig.ts';
import { updateOrdering } from './updateOrdering.ts';

const { STATE_MAINTENANCE, STATE_NORMAL } = orderer.ConsensusType.State;

/** Each changes nothing once the channel is past it. */
export const MIGRATION_STEPS: readonly (readonly [string, ConfigChange])[] = [
  ['entering maintenance mode', step(['kafka', STATE_NORMAL], ['kafka', STATE_MAINTENANCE])],
  ['changing from Kafka to Raft', step(['kafka', STATE_MAINTENANCE], ['etcdraft', STATE_MAINTENANCE])],
  ['leaving maintenance mode', step(['etcdraft', STATE_MAINTENANCE], ['etcdraft', STATE_NORMAL])],
];

/**
 * Migrates a channel of a running network from Kafka to Raft. After an interruption, the same call completes it.
 * @throws NetworkError `not_found`, `not_ready`, `refused`; ClientError; the signal's reason
 */
export async function migrateChannel(
  options: UpOptions & { readonly name: string },
  modules: UpModules,
  signal: AbortSignal,
): Promise<void> {
  const { folder, name } = options;
  const layout = folder.read();
  const channel = layout.channels.find((one) => one.name === name);
  if (channel === undefined) {
    const names = layout.channels.map((one) => one.name).join(', ');
    throw new NetworkError('not_found', `the network has no channel ${name}. Its channels are ${names}`);
  }
  if (channel.consensus !== 'kafka') {
    throw new NetworkError('refused', `channel ${name} is not on Kafka, so there is nothing to migrate`);
  }
  requireNoOrdererChange(layout);
  await requireRunning(folder, layout);
  await withStartContext({ ...options, layout }, modules, signal, async (context) => {
    for (const [what, change] of MIGRATION_STEPS) {
      context.onProgress(`${name}: ${what}`);
      await updateOrdering(name, change, context);
    }
  });
}

type Stage = readonly [type: string, state: typeof STATE_NORMAL | typeof STATE_MAINTENANCE];

function step(from: Stage, to: Stage): ConfigChange {
  return valueChange(['Orderer'], 'ConsensusType', (bytes) => {
    const consensus = orderer.ConsensusType.deserializeBinary(bytes);
    if (consensus.getType() !== from[0] || consensus.getState() !== from[1]) {
      return null;
    }
    consensus.setType(to[0]);
    consensus.setState(to[1]);
    return consensus.serializeBinary();
  });
}
