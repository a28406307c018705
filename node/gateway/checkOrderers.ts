import { connect } from 'node:net';
import type { NodeEndpoint } from '#node/peer/connectToNode.ts';
import type { NodeProblems } from '#node/tracing/nodeProblems.ts';
import { hostOf } from '#base/address.ts';
import { connectionErrorText } from '#base/errorText.ts';
import type { NodeConnections } from './nodeConnections.ts';

const READY_MS = 2000;

/**
 * Keeps the gateway's connections to a channel's orderers open, and reports when all are down. An idle peer thus notices that it is cut
 * off, even if another peer pulls the blocks. An open connection causes no traffic.
 */
export async function checkOrderers(
  channelId: string,
  orderers: readonly NodeEndpoint[],
  { connections, problems }: { readonly connections: NodeConnections; readonly problems: NodeProblems },
): Promise<void> {
  const [first] = orderers;
  if (first === undefined) {
    return;
  }
  const key = `orderers ${channelId}`;
  const problem = (address: string) =>
    ({ event: 'orderer_unreachable', channelId, other: { kind: 'orderer', address } }) as const;
  const reached = await Promise.any(
    orderers.map(async (orderer) => {
      await connections.client(orderer).ready(READY_MS);
      return orderer.address;
    }),
  ).catch(() => null);
  if (reached !== null) {
    problems.works(key, () => problem(reached));
    return;
  }
  const reason = await reasonAt(first.address);
  problems.failed(key, problem(first.address), `no connection to ${first.address}: ${reason}`);
}

/** Finds out why an address is unreachable, because the gRPC library does not tell why it has no connection. */
function reasonAt(address: string): Promise<string> {
  const host = hostOf(address).replace(/^\[(.*)\]$/, '$1');
  const socket = connect({
    host,
    port: Number(address.slice(address.lastIndexOf(':') + 1)),
    timeout: READY_MS,
  }).unref();
  return new Promise<string>((resolve) => {
    socket.once('connect', () => resolve('its port is open, but the handshake did not succeed'));
    socket.once('timeout', () => resolve('connection timed out'));
    socket.on('error', (error) => resolve(connectionErrorText(error)));
  }).finally(() => socket.destroy());
}
