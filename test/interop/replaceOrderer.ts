import type { GoTools } from './goTools.ts';
import { CHANNEL, type InteropOptions, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

/** Raft options that take a snapshot every few blocks. */
export const QUICK_RAFT = {
  TickInterval: '100ms',
  ElectionTick: 20,
  HeartbeatTick: 1,
  MaxInflightBlocks: 5,
  SnapshotIntervalSize: '100 KB',
};

/** Starts `count` Go orderers and one Go peer. */
export function startGoOrderers(
  tools: GoTools,
  count: number,
  options: Partial<InteropOptions>,
): Promise<InteropNetwork> {
  const hosts = [...ordererHosts(count), 'peer0.org1.example.com'];
  const nodes = Object.fromEntries(hosts.map((host) => [host, 'go'] as const));
  return InteropNetwork.start(tools, {
    material: 'ours',
    nodes,
    organizations: { Org1: 1 },
    orderers: count,
    ...options,
  });
}

/**
 * Replaces a Go orderer as the manual says, and waits until ours has all blocks that the others had when it started. Go loses the
 * transactions that it has accepted and not yet proposed, so a caller that counts them pauses its load first.
 */
export async function replaceOrderer(
  network: InteropNetwork,
  host: string,
  signal: NodeJS.Signals = 'SIGTERM',
): Promise<void> {
  await network.replaceNode(host, 'ours', signal);
  const { orderers } = network.ordering;
  const channelOf = async (name: string): Promise<{ height?: number; status?: string }> => {
    const orderer = orderers.find((one) => one.host === name);
    return (await network.osnadmin(['list', '--channelID', CHANNEL], orderer)).answer ?? {};
  };
  const running = orderers.filter((one) => network.pidOf(one.host) !== null);
  const heights = await Promise.all(running.map(async (one) => (await channelOf(one.host)).height ?? 0));
  await until(`${host} has caught up`, async () => {
    const { height = 0, status } = await channelOf(host);
    return status === 'active' && height >= Math.max(...heights);
  });
}
