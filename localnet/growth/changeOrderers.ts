import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { joinOrderer, ordererChannel, ordererChannels } from '#fabric/client/participation.ts';
import { channelConfig } from '#fabric/client/systemChaincodes.ts';
import { isBft } from '../bftLayout.ts';
import { consensusMetric, isLeader } from '../chaos/consensusLeader.ts';
import type { ChannelLayout, Layout, OrdererLayout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import { allOrderers, changingOrderer, consenterProfile, type NetworkOrderer, servingOrderers } from '../orderers.ts';
import { HOST } from '../ports.ts';
import { logTail, stopProcess } from '../processes.ts';
import { ASK_MS, GRACE_MS, nodePlans, type StartContext, startNodes } from '../startNodes.ts';
import { waitUntil } from '../waitUntil.ts';
import { awaitHeight } from './catchUp.ts';
import { consenterChange, endpointChange } from './ordererConfig.ts';
import { updateClientFiles, withoutJoining } from './updateClientFiles.ts';
import { askOrderers, isAwake, lastConfigBlock, updateOrdering } from './updateOrdering.ts';

const TIMEOUT_MS = 60_000;
/** How long to wait for a node to notice a change that can proceed without it. The node may be cut off. */
const NOTICE_MS = 15_000;

/** Returns the layout in which an orderer is in this state. */
export function withOrderer(layout: Layout, host: string, state: 'serving' | 'leaving' | 'removed'): Layout {
  const removed = [...layout.removedOrderers];
  const organizations = layout.organizations.map((organization) => ({
    ...organization,
    orderers: organization.orderers.flatMap((one): OrdererLayout[] => {
      if (one.host !== host) {
        return [one];
      }
      const { change: _change, ...orderer } = one;
      if (state === 'removed') {
        removed.push({ host, port: one.port });
        return [];
      }
      return [state === 'serving' ? orderer : { ...orderer, change: state }];
    }),
  }));
  return { ...layout, organizations, removedOrderers: removed };
}

/**
 * Adds or removes the orderer that the layout marks. Completed steps are skipped.
 * @returns the new layout; null if no orderer is marked
 * @throws NetworkError, ClientError; the signal's reason
 */
export async function completeOrdererChange(context: StartContext): Promise<Layout | null> {
  const changing = changingOrderer(context.layout);
  if (changing === undefined) {
    return null;
  }
  const { host, change } = changing.orderer;
  await (change === 'joining' ? admit : retire)(changing, context);
  // Read the layout again, because the user may have changed the file in the meantime.
  const current = context.folder.read();
  const after = withOrderer(current, host, change === 'joining' ? 'serving' : 'removed');
  // The client files list a new orderer only from now on, and never list an orderer that is removed before this point.
  const published = [current, withOrderer(current, host, 'removed')].map(withoutJoining);
  for (const file of updateClientFiles(context.folder, published, withoutJoining(after))) {
    context.onProgress(`${file} was edited, so the new content is in ${file}.new`);
  }
  context.folder.save(after);
  return after;
}

/** The orderer pulls the blocks before it becomes a consenter, because the quorum may depend on it from then on. */
async function admit(added: NetworkOrderer, context: StartContext): Promise<void> {
  const { folder, layout, connections, signal, onProgress } = context;
  const { organization, orderer } = added;
  const { host } = orderer;
  onProgress(`starting ${host}`);
  // The new orderer keeps running if this command fails or is interrupted, because the quorum may depend on it.
  const plans = nodePlans(context, new Map()).filter(({ process }) => process.name === host);
  await startNodes(plans, { ...context, started: [] });
  const address = connections.participation(organization, orderer);
  for (const { name } of layout.channels) {
    onProgress(`joining channel ${name}`);
    if (!(await ordererChannels(address)).includes(name)) {
      await joinOrderer(address, (await lastConfigBlock(name, context)).bytes);
    }
    const heights = await askOrderers(
      async (one) =>
        (await ordererChannel(connections.participation(one.organization, one.orderer), name, ASK_MS)).height,
      context,
    );
    const ask = () =>
      ordererChannel(address, name, ASK_MS).then(
        ({ height }) => height,
        () => null,
      );
    await awaitHeight(ask, { host, channelId: name, height: Math.max(...heights) }, context);

    onProgress(`adding ${host} to the consenters of channel ${name}`);
    const everListed = allOrderers(layout).length + layout.removedOrderers.length;
    await updateOrdering(name, consenterChange(consenterProfile(folder, added), true, everListed), context);
    await waitUntil(
      async () => {
        const { consensusRelation, status } = await ordererChannel(address, name, ASK_MS);
        if (consensusRelation !== 'consenter' || status !== 'active') {
          throw new NetworkError('not_ready', `it is ${consensusRelation} and ${status}`);
        }
      },
      { what: `${name} at ${host}`, timeoutMs: TIMEOUT_MS, signal, explain: () => logTail(folder.node(host).log) },
    );
    await updateOrdering(name, endpointChange(organization.mspId, `${HOST}:${orderer.port}`, true), context);
  }
}

/** Peers and gateways stop using the orderer first, so that it holds no transactions when it loses its vote. */
async function retire(removed: NetworkOrderer, context: StartContext): Promise<void> {
  const { folder, layout, connections, onProgress } = context;
  const { organization, orderer } = removed;
  const { host } = orderer;
  for (const channel of layout.channels) {
    const { name } = channel;
    onProgress(`removing ${host} from channel ${name}`);
    const { sequence } = await updateOrdering(
      name,
      endpointChange(organization.mspId, `${HOST}:${orderer.port}`, false),
      context,
    );
    await awaitPeers(channel, sequence, context);
    // An orderer forwards its messages in order, so the messages that it has accepted are ordered before its own removal.
    const first =
      !isBft(channel) && (await isAwake(host, context))
        ? connections.broadcasterOf(organization, orderer)
        : connections.broadcaster;
    const config = await updateOrdering(
      name,
      consenterChange(consenterProfile(folder, removed), false),
      context,
      first,
    );
    const section = ChannelBundle.fromConfig(name, config).orderer;
    await awaitRemoval(name, removed, 2 * (section?.batchTimeoutMs ?? 0), context);
    if (section?.consensusType !== 'kafka') {
      await awaitLeader(channel, context);
    }
  }
  onProgress(`stopping ${host}`);
  await stopProcess(folder.node(host).pid, GRACE_MS);
}

/** Waits until the running peers have this configuration, which names the orderers that remain. */
async function awaitPeers(channel: ChannelLayout, sequence: number, context: StartContext): Promise<void> {
  const { connections, onProgress } = context;
  const members = channel.organizations.map((name) => connections.organization(name));
  await Promise.all(
    members.flatMap((organization) =>
      organization.peers.map(async (peer) => {
        const [client, admin] = [connections.peer(organization, peer), connections.signer(organization, 'Admin')];
        const knows = async () =>
          (await channelConfig(client, channel.name, admin, { timeoutMs: ASK_MS })).sequence >= sequence;
        if (!(await notices(peer.host, knows, context))) {
          onProgress(
            `${peer.host} is behind. If it gets no more blocks, run \`ftl network chaos restart ${peer.host}\``,
          );
        }
      }),
    ),
  );
}

/** A removed orderer remains a consenter until it has passed its accepted transactions on. */
async function awaitRemoval(
  channelId: string,
  { organization, orderer }: NetworkOrderer,
  passOnMs: number,
  context: StartContext,
): Promise<void> {
  const address = context.connections.participation(organization, orderer);
  const hasLeft = async () =>
    !(await ordererChannels(address, ASK_MS)).includes(channelId) ||
    (await ordererChannel(address, channelId, ASK_MS)).consensusRelation !== 'consenter';
  await notices(orderer.host, hasLeft, context, passOnMs);
}

/** Raft changes its members after the configuration block, and may need the vote of the removed orderer for that. */
async function awaitLeader(channel: ChannelLayout, context: StartContext): Promise<void> {
  const { layout, signal } = context;
  const remaining = servingOrderers(layout).map((one) => one.orderer);
  const leadsTheRest = async (one: OrdererLayout) =>
    (await isAwake(one.host, context)) &&
    (await isLeader(one, channel)) &&
    (await consensusMetric(one, 'cluster_size', channel)) === remaining.length;
  await waitUntil(
    async () => {
      if (!(await Promise.all(remaining.map(leadsTheRest))).includes(true)) {
        throw new NetworkError('not_ready', 'the remaining orderers have no leader');
      }
    },
    { what: `channel ${channel.name}`, timeoutMs: TIMEOUT_MS, signal },
  );
}

/** Waits for a condition on a running node. @returns false after the time limit */
async function notices(
  host: string,
  holds: () => Promise<boolean>,
  context: StartContext,
  extraMs = 0,
): Promise<boolean> {
  const { signal } = context;
  const ask = async (): Promise<void> => {
    if ((await isAwake(host, context)) && !(await holds())) {
      throw new NetworkError('not_ready', 'it does not have the change yet');
    }
  };
  try {
    await waitUntil(ask, { what: host, timeoutMs: NOTICE_MS + extraMs, signal });
    return true;
  } catch {
    signal.throwIfAborted();
    return false;
  }
}
