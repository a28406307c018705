import { getOrMake } from '#base/getOrMake.ts';
import { withoutNotices } from '#diagnosis/incidents/notices.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { BlockDetails } from '#trace/block.ts';
import { isLimited } from '#trace/reader.ts';
import type { Network } from '#trace/topology/network.ts';
import type { KnownChannel, NodeSummary } from '#trace/topology/summaries.ts';
import { given } from '../http/given.ts';
import { filterIncidents } from '../incidents/findIncidents.ts';
import { answersIn, probedOn } from './probedLinks.ts';
import { MAX_CHANNELS, type NodeState, SAMPLE } from './schemas.ts';

const RECENT_MS = 60_000;

const writtenAt = (block: BlockDetails | null, id: string): string | undefined =>
  block?.commits.find(({ peer }) => peer === id)?.correctedAt ??
  block?.ordering.find(({ orderer, stage }) => orderer === id && stage === 'written')?.at;

/** Finds each node's last block until a time by bisection. The nodes share most of the blocks that are read. */
async function heightsOn(store: UserStore, summary: KnownChannel, nodes: readonly NodeSummary[], at: number) {
  const { channel } = summary;
  const blocks = new Map<number, Promise<BlockDetails | null>>();
  const read = (number: number) => getOrMake(blocks, number, () => store.block(channel, number));
  const heightOf = async ({ id, kind, channels }: NodeSummary) => {
    let low = 0;
    let high = kind === 'orderer' ? summary.height : (channels.find((one) => one.channel === channel)?.height ?? 0);
    // The newest block comes first, because most requests are about the present.
    for (let number = high - 1; low < high; number = Math.floor((low + high) / 2)) {
      const block = await read(number);
      const isLater = Date.parse(writtenAt(block, id) ?? block?.firstSeenAt ?? '') > at;
      [low, high] = isLater ? [low, number] : [number + 1, high];
    }
    const time = low === 0 ? undefined : writtenAt(await read(low - 1), id);
    return time === undefined ? [] : [{ id, channel, height: low, isRecent: at - Date.parse(time) <= RECENT_MS }];
  };
  return (await Promise.all(nodes.map(heightOf))).flat();
}

/** By peer: the state database of its container, or of the settings that it logged last before a time. */
function stateDatabases(network: Network, at: number) {
  const found = new Map<string | undefined, NodeState['stateDatabase']>();
  for (const { record } of [...network.factsAt('node.identity'), ...network.factsAt('container.event')]) {
    const { settings, sender, container } = record.ftl;
    const setting = settings?.find((one) => one.startsWith('ledger.state.statedatabase='));
    if (container?.role === 'couchdb') {
      found.set(container.node, 'CouchDB');
    } else if (setting !== undefined && sender !== undefined && Date.parse(record['@timestamp']) <= at) {
      // Fabric uses LevelDB for any other value.
      found.set(network.resolve(sender).id, setting.endsWith('=CouchDB') ? 'CouchDB' : 'LevelDB');
    }
  }
  return found;
}

/** The peers and orderers as they were at a time. */
export async function readNodeStates(store: UserStore, time: string, channel: string | undefined) {
  const report = withoutNotices(await shownIncidents(store));
  const at = Math.min(Date.parse(time), Date.now());
  const to = new Date(at).toISOString();
  const open = filterIncidents(report.incidents, { from: to, to });
  const nodes = (await store.nodes()).filter(({ kind }) => kind === 'peer' || kind === 'orderer');
  const channels = (await store.channels()).filter((one) => one.channel === (channel ?? one.channel));
  const found = await Promise.all(channels.slice(0, MAX_CHANNELS).map((one) => heightsOn(store, one, nodes, at)));
  const sample = await store.traces(given({ channel, to, state: 'valid' as const, limit: SAMPLE }));
  const databases = isLimited(store) ? undefined : stateDatabases(await store.network(), at);
  const probed = await probedOn(store, channel);
  return nodes.map(({ id, events, hidden, kind: role }): NodeState => {
    const faults = open.flatMap((one) => (one.nodes.includes(id) ? one.kind : []));
    // The times of a node with a wrong clock do not say which blocks it had.
    const own = faults.includes('clock_skew') ? [] : found.flat().filter((one) => one.id === id);
    const endorsed = sample.items.flatMap((one) => (one.endorsers.includes(id) ? (one.chaincode ?? []) : []));
    const hasCouchDb = events.some(({ kind, message }) => kind.startsWith('state_database') && /couch/i.test(message));
    const answers = probed.flatMap((node) => (node.id === id ? answersIn(node, at - RECENT_MS, at) : []));
    const delivers = answers.some(({ question, outcome }) => question === 'deliver' && outcome === 'ok');
    const hasFault = faults.length > 0 || answers.some(({ outcome }) => outcome === 'failed');
    // The incidents and probes of another organisation's peer are hidden, so their absence proves nothing.
    const mayHideFault = role === 'peer' && hidden !== undefined;
    return {
      id,
      isWorking: (delivers || own.some(({ isRecent }) => isRecent)) && !hasFault && !mayHideFault,
      heights: own.map((one) => ({ channel: one.channel, height: one.height })),
      chaincodes: [...new Set(endorsed)].filter((name) => name !== '_lifecycle').toSorted(),
      stateDatabase: hasCouchDb ? 'CouchDB' : (databases?.get(id) ?? null),
    };
  });
}
