import { connect } from '#fabric/grpc/grpcClient.ts';
import { demonstrationFaults, type FaultKind } from '#localnet/chaos/demonstrationFaults.ts';
import type { FaultSwitch } from '#localnet/chaos/faultSwitch.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import { GentleMix } from '#localnet/load/gentleMix.ts';
import { runGentleTraffic } from '#localnet/load/gentleTraffic.ts';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import { upNetwork } from '#localnet/upNetwork.ts';
import { NODE_COMMANDS } from '../localnet/nodeCommands.ts';

interface LiveNetworkModules {
  /** Gets the faults that visitors can try while the network runs. */
  readonly faults: FaultSwitch<FaultKind>;
  /** Called with each progress message. */
  readonly say: (line: string) => void;
  /** Called when the peers have their channels, when the network is ready, and before it stops. */
  readonly onPhase: (reached: 'joined' | 'running' | 'stopping') => void;
}

/**
 * Starts a network and sends transactions to it until the signal aborts. Then it waits for pending transactions and stops the network.
 * @throws NetworkError, ClientError if the network does not start; its processes are stopped then
 */
export async function runLiveNetwork(
  folder: NetworkFolder,
  signal: AbortSignal,
  { faults, say, onPhase }: LiveNetworkModules,
): Promise<void> {
  const options = { folder, commands: NODE_COMMANDS, exitsWithParent: true };
  const mix = new GentleMix();
  try {
    const layout = await upNetwork(options, { connect, onProgress: say, onJoined: () => onPhase('joined') }, signal);
    faults.offer(demonstrationFaults({ ...options, layout }, { connect, mix }));
    onPhase('running');
    await runGentleTraffic({ folder, layout }, connect, signal, mix);
  } catch (error) {
    if (!signal.aborted) {
      throw error;
    }
  } finally {
    onPhase('stopping');
    await faults.close();
    await downNetwork(folder);
  }
}
