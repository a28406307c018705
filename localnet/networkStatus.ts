import { ordererChannel, ordererChannels } from '#fabric/client/participation.ts';
import { chainInfo, committedChaincodes, joinedChannels } from '#fabric/client/systemChaincodes.ts';
import { textOfError } from '#base/errorText.ts';
import { leaderClaim, type OrdererClaim, supportedLeader } from './chaos/consensusLeader.ts';
import { type Connect, NetworkConnections } from './connections.ts';
import { isOnKafka } from './kafkaChannels.ts';
import type { OrdererLayout, OrganizationLayout, PeerLayout } from './layout.ts';
import type { NetworkFolder } from './networkFolder.ts';
import { nodeHealth } from './nodeHealth.ts';
import { accepts, HOST } from './ports.ts';
import { isPaused } from './processIdentity.ts';
import { runningProcess } from './processes.ts';
import { ASK_MS } from './startNodes.ts';

export interface ChannelStatus {
  readonly name: string;
  /** Number of blocks; null if it is not available. */
  readonly height: number | null;
  /** Hash of the last block in hexadecimal. */
  readonly hash: string | null;
  /** `name:version`. */
  readonly chaincodes: readonly string[];
  /** For an orderer, the relation and status that its participation API reports, such as `consenter` and `active`. */
  readonly consensusRelation?: string;
  readonly status?: string;
  /** Whether an orderer is the Raft or BFT leader. False if it claims to lead but the other orderers disagree. */
  readonly leader?: boolean;
  /** Whether an orderer accepts transactions. Set only for a consenter of a channel on Kafka. */
  readonly kafka?: boolean;
  /** The error if the channel's status is not available. */
  readonly error: string | null;
}

export interface NodeStatus {
  readonly name: string;
  readonly kind: 'orderer' | 'peer' | 'chaincode';
  readonly mspId: string | null;
  readonly address: string;
  readonly operations: string | null;
  readonly pid: number | null;
  /** `answers`: ready; `silent`: running, but not responding; `stopped`: not running. */
  readonly state: 'answers' | 'silent' | 'stopped';
  /** Failed health checks; null if the health is not available. */
  readonly health: readonly string[] | null;
  /** The reason why the node is not ready. */
  readonly error: string | null;
  readonly channels: readonly ChannelStatus[];
}

/**
 * Returns the status of all processes of a network.
 * @throws NetworkError `not_found`
 */
export async function networkStatus(
  folder: NetworkFolder,
  modules: { readonly connect: Connect },
): Promise<readonly NodeStatus[]> {
  const layout = folder.read();
  const connections = new NetworkConnections({ folder, layout }, modules);
  const claims: OrdererClaim[] = [];
  try {
    const nodes = layout.organizations.flatMap((organization) => [
      ...organization.orderers.map((orderer) => ordererStatus(folder, organization, orderer, connections, claims)),
      ...organization.peers.map((peer) => peerStatus(folder, organization, peer, connections)),
    ]);
    const services = layout.chaincodes
      .filter(({ port }) => port !== null)
      .map(({ name, port }) =>
        asked(folder.chaincode(name).pid, () => accepts(port as number).then(() => []), {
          name: `chaincode ${name}`,
          kind: 'chaincode',
          mspId: null,
          address: `${HOST}:${port}`,
          operations: null,
        }),
      );
    return (await Promise.all([...nodes, ...services])).map((node) => withLeaders(node, claims));
  } finally {
    await connections.close();
  }
}

function withLeaders(node: NodeStatus, claims: readonly OrdererClaim[]): NodeStatus {
  const leads = (name: string): boolean =>
    supportedLeader(claims.filter(({ channelId }) => channelId === name))?.host === node.name;
  const channels = node.channels.map((one) => (one.leader === true ? { ...one, leader: leads(one.name) } : one));
  return { ...node, channels };
}

/** @param claims receives what the orderer says about the leader of each channel */
function ordererStatus(
  folder: NetworkFolder,
  organization: OrganizationLayout,
  orderer: OrdererLayout,
  connections: NetworkConnections,
  claims: OrdererClaim[],
): Promise<NodeStatus> {
  const ask = async (): Promise<readonly ChannelStatus[]> => {
    const address = connections.participation(organization, orderer);
    const channelStatus = async (name: string): Promise<ChannelStatus> => {
      const unknown = { name, height: null, hash: null, chaincodes: [], error: null };
      try {
        const info = await ordererChannel(address, name, ASK_MS);
        const isConsenter = info.consensusRelation === 'consenter';
        const channel = connections.layout.channels.find((one) => one.name === name);
        const beganOnKafka = channel?.consensus === 'kafka' && channel.migratedTo === undefined;
        const claim = await leaderClaim(connections.layout, orderer, name);
        claims.push(claim);
        const kafka = isConsenter && beganOnKafka ? await isOnKafka(orderer, name) : null;
        return { ...unknown, ...info, leader: claim.leads, ...(kafka !== null && { kafka }) };
      } catch (error) {
        return { ...unknown, error: textOfError(error) };
      }
    };
    return Promise.all((await ordererChannels(address, ASK_MS)).map(channelStatus));
  };
  return asked(folder.node(orderer.host).pid, ask, about('orderer', organization, orderer));
}

function peerStatus(
  folder: NetworkFolder,
  organization: OrganizationLayout,
  peer: PeerLayout,
  connections: NetworkConnections,
): Promise<NodeStatus> {
  const ask = async (): Promise<readonly ChannelStatus[]> => {
    const client = connections.peer(organization, peer);
    const signer = connections.signer(organization, 'Admin');
    const options = { timeoutMs: ASK_MS };
    return Promise.all(
      (await joinedChannels(client, signer, options)).map(async (name) => {
        let tip: Pick<ChannelStatus, 'height' | 'hash'> = { height: null, hash: null };
        try {
          const { height, hash } = await chainInfo(client, name, signer, options);
          tip = { height, hash };
          const definitions = await committedChaincodes(client, name, signer, options);
          const chaincodes = Array.from(definitions, ([key, { version }]) => `${key}:${version}`);
          return { name, height, hash, chaincodes, error: null };
        } catch (error) {
          // Keep the height, because an endorser without its committer reports its height but refuses to read its state.
          return { name, height: tip.height, hash: tip.hash, chaincodes: [], error: textOfError(error) };
        }
      }),
    );
  };
  return asked(folder.node(peer.host).pid, ask, about('peer', organization, peer));
}

type About = Pick<NodeStatus, 'name' | 'kind' | 'mspId' | 'address' | 'operations'>;

function about(
  kind: 'orderer' | 'peer',
  { mspId }: OrganizationLayout,
  node: { readonly host: string; readonly port: number; readonly operationsPort: number },
): About {
  return {
    name: node.host,
    kind,
    mspId,
    address: `${HOST}:${node.port}`,
    operations: `${HOST}:${node.operationsPort}`,
  };
}

async function asked(pidFile: string, ask: () => Promise<readonly ChannelStatus[]>, what: About): Promise<NodeStatus> {
  const pid = await runningProcess(pidFile);
  if (pid === null) {
    return { ...what, pid, state: 'stopped', health: null, error: null, channels: [] };
  }
  if (await isPaused(pid)) {
    return { ...what, pid, state: 'silent', health: null, error: 'paused by SIGSTOP', channels: [] };
  }
  const asking = what.operations === null ? Promise.resolve(null) : nodeHealth(what.operations, ASK_MS);
  try {
    const channels = await ask();
    return { ...what, pid, state: 'answers', health: await asking, error: null, channels };
  } catch (error) {
    return { ...what, pid, state: 'silent', health: await asking, error: textOfError(error), channels: [] };
  }
}
