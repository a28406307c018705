import { connect } from '#fabric/grpc/grpcClient.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import type { Layout } from '#localnet/layout.ts';
import { mixFor } from '#localnet/load/mix.ts';
import { networkLoad } from '#localnet/load/networkLoad.ts';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import { hasWorkload } from '#localnet/samples.ts';
import { runTokenTraffic } from '#localnet/token/tokenTraffic.ts';
import { upNetwork } from '#localnet/upNetwork.ts';
import { NODE_COMMANDS } from './localnet/nodeCommands.ts';

/** Operations per second. Enough to show activity, with little load on a laptop. */
const GENTLE_RATE = 3;
const IN_FLIGHT = 20;
const TRANSACTION_MS = 30_000;

interface LiveNetworkListeners {
  /** Called with each progress message. */
  readonly say: (line: string) => void;
  /** Called with true when the network is ready, and with false before it stops. */
  readonly onRunning: (isRunning: boolean) => void;
}

/**
 * Starts a network and sends transactions to it until the signal aborts. Then it waits for pending transactions and stops the network.
 * @throws NetworkError, ClientError if the network does not start; its processes are stopped then
 */
export async function runLiveNetwork(
  folder: NetworkFolder,
  signal: AbortSignal,
  { say, onRunning }: LiveNetworkListeners,
): Promise<void> {
  try {
    const layout = await upNetwork(
      { folder, commands: NODE_COMMANDS, exitsWithParent: true },
      { connect, onProgress: say },
      signal,
    );
    onRunning(true);
    await keepBusy(folder, layout, signal);
  } catch (error) {
    if (!signal.aborted) {
      throw error;
    }
  } finally {
    onRunning(false);
    await downNetwork(folder);
  }
}

async function keepBusy(folder: NetworkFolder, layout: Layout, signal: AbortSignal): Promise<void> {
  const channelId = layout.channels[0]?.name ?? '';
  const chaincodes = layout.chaincodes.filter(({ channels }) => channels.includes(channelId));
  const sample = chaincodes.find((one) => hasWorkload(one));
  const token = chaincodes.find((one) => one.sample === 'token');
  const connections = new NetworkConnections({ folder, layout }, { connect });
  const loadEnded = new AbortController();
  const payments =
    token &&
    runTokenTraffic({ channelId, chaincode: token.name }, connections, AbortSignal.any([signal, loadEnded.signal]));
  try {
    if (sample === undefined) {
      return await aborted(signal);
    }
    const load = await networkLoad(
      {
        channelId,
        chaincode: sample.name,
        mix: mixFor(sample),
        rate: GENTLE_RATE,
        inFlight: IN_FLIGHT,
        count: null,
        durationMs: null,
        timeoutMs: TRANSACTION_MS,
        gateway: true,
      },
      connections,
      signal,
    );
    await load.run(signal);
  } finally {
    loadEnded.abort();
    await payments;
    await connections.close();
  }
}

async function aborted(signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  signal.addEventListener('abort', () => resolve(), { once: true });
  if (!signal.aborted) {
    await promise;
  }
}
