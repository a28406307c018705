import { DAY_MS } from '#base/timeUnits.ts';
import { isLimited } from '#trace/reader.ts';
import { finding, harmIf, notJudged, type PreflightFinding } from '../finding.ts';
import { type Peak, readStreamPeaks } from './streamPeaks.ts';
import { TEXTS } from './texts.ts';
import { type Channel, defaultOf, type GoNode, settingAfter, type Upgrade } from './upgrade.ts';

const [BLOCKS, HEADERS, BROADCASTS, SILENT_BROADCASTS] = [
  'DeliverService',
  'DeliverHeaderService',
  'BroadcastService',
  'BroadcastPreAuth',
].map((pool) => `General.Limits.Concurrency.${pool}`) as [string, string, string, string];

/** Peers choose their orderer at random, so a pool that is this full on average is sometimes full. */
const TIGHT = 0.8;
/** An older peak, from before the orderer's last start, may be that of clients that are gone. */
const RECENT_MS = 30 * DAY_MS;

/** The lowest limit of some orderers. 0 stands for the default, and -1 for none. */
function limitOf(upgrade: Upgrade, orderers: readonly GoNode[], setting: string): number {
  const fallback = Number(defaultOf('orderer', upgrade.target, setting));
  const limits = orderers.map((node) => Number(settingAfter(upgrade, node, setting)) || fallback);
  return Math.min(...(limits.length > 0 ? limits : [fallback]).map((limit) => (limit < 0 ? Infinity : limit)));
}

/** Judges the orderers' pools by the streams that were seen, and by those that the known peers need. */
export async function* streamPools(upgrade: Upgrade, orderers: readonly GoNode[]): AsyncGenerator<PreflightFinding> {
  const { store, network, summaries } = upgrade;
  const peaks = network === null || isLimited(store) ? [] : await readStreamPeaks(store, network, summaries);
  for (const node of orderers) {
    yield* observed(
      upgrade,
      node,
      peaks.filter((peak) => peak.node === node.id),
    );
  }
  yield* needed(upgrade, orderers);
  const isMeasured = (node: GoNode) => peaks.some((peak) => peak.node === node.id && peak.isMeasured);
  yield notJudged(orderers.length > 0 && orderers.every(isMeasured) ? TEXTS.measuredStreams() : TEXTS.unseenStreams());
}

function* observed(upgrade: Upgrade, node: GoNode, peaks: readonly Peak[]): Generator<PreflightFinding> {
  const lastSeen = Date.parse(upgrade.summaries.find(({ id }) => id === node.id)!.lastSeenAt ?? '');
  const isRecent = ({ at }: Peak) => at >= node.startedAt || !(lastSeen - at > RECENT_MS);
  /** A recent peak is preferred to a higher one. */
  const highest = (service: Peak['service'], least: number) =>
    peaks
      .filter((peak) => peak.service === service && peak.streams > least)
      .toSorted((a, b) => Number(isRecent(b)) - Number(isRecent(a)) || b.streams - a.streams)[0];
  const seen = ({ service, streams, at }: Peak) =>
    TEXTS.streamsSeen({
      who: { node: node.id },
      service,
      count: streams,
      day: new Date(at).toISOString().slice(0, 10),
    });
  const [blocks, broadcasts, silent] = [BLOCKS, BROADCASTS, SILENT_BROADCASTS].map((setting) => ({
    setting,
    limit: limitOf(upgrade, [node], setting),
  })) as [Pool, Pool, Pool];
  const deliver = highest('Deliver', blocks.limit * TIGHT);
  if (deliver !== undefined) {
    // Neither logs nor metrics tell which pool a stream would use.
    const mayBeHeaders = upgrade.channels.some(isBft);
    const isOver = deliver.streams > blocks.limit;
    yield finding(
      harmIf(isOver && isRecent(deliver) && !mayBeHeaders),
      'deliver_limit',
      seen(deliver),
      (isOver ? TEXTS.refusedAbove : TEXTS.nearLimit)(blocks),
      mayBeHeaders ? TEXTS.mayBeHeaders() : null,
      TEXTS.raisePool(),
    );
  }
  const broadcast = highest('Broadcast', Math.min(silent.limit, broadcasts.limit));
  if (broadcast !== undefined) {
    const isOver = broadcast.streams > broadcasts.limit;
    const effect = isOver ? TEXTS.refusedAbove(broadcasts) : TEXTS.silentAbove(silent);
    yield finding(harmIf(isOver && isRecent(broadcast)), 'broadcast_limit', seen(broadcast), effect, TEXTS.raisePool());
  }
}

interface Pool {
  readonly setting: string;
  readonly limit: number;
}

const isBft = ({ bundle }: Channel) => bundle.orderer?.consensusType === 'BFT';

/** How many peers of a channel take its blocks from the orderers. A peer with unknown settings does, as in Fabric's sample file. */
function pullersOf({ nodes, ownNodes }: Upgrade, { peers }: Channel): number {
  const pullers = peers.flatMap((id) => {
    const settings = [...nodes, ...ownNodes].find((node) => node.id === id)?.settings;
    if (settings?.get('peer.gossip.useleaderelection')?.value === 'true') {
      return id.slice(0, id.indexOf('/'));
    }
    return settings?.get('peer.gossip.orgleader')?.value === 'false' ? [] : id;
  });
  return new Set(pullers).size;
}

/** The average streams of the busiest orderer, if the peers of each channel spread over its consenters. */
function busiest(channels: readonly { pullers: number; orderers: readonly string[] }[], failed?: string): number {
  const streams = new Map<string, number>();
  for (const { pullers, orderers } of channels) {
    const left = orderers.filter((address) => address !== failed);
    left.forEach((address) => streams.set(address, (streams.get(address) ?? 0) + pullers / left.length));
  }
  // The shares are fractions, whose sum may exceed a whole number by a rounding error.
  return Math.ceil(Math.max(0, ...streams.values()) - 1e-9);
}

function* needed(upgrade: Upgrade, nodes: readonly GoNode[]): Generator<PreflightFinding> {
  const channels = upgrade.channels.map((channel) => ({
    isBft: isBft(channel),
    pullers: pullersOf(upgrade, channel),
    orderers: (channel.history.configs.at(-1)!.value.consenters ?? []).map(({ address }) => address),
  }));
  const blocks = { setting: BLOCKS, limit: limitOf(upgrade, nodes, BLOCKS) };
  const addresses = [...new Set(channels.flatMap(({ orderers }) => orderers))];
  const [usual, afterFailure] = [busiest(channels), Math.max(0, ...addresses.map((one) => busiest(channels, one)))];
  if (Math.max(usual, afterFailure) > blocks.limit * TIGHT) {
    const effect = Math.max(usual, afterFailure) > blocks.limit ? TEXTS.refusedAbove : TEXTS.nearLimit;
    const counts = addresses.length > 1 ? TEXTS.peersNeed({ usual, afterFailure }) : TEXTS.peersNeedOfOne({ usual });
    yield finding(harmIf(usual > blocks.limit), 'deliver_limit', counts, effect(blocks), TEXTS.raisePool());
  }
  // A peer of a BFT channel follows the headers of every orderer except the one that gives it blocks.
  const ofBft = channels.filter((one) => one.isBft);
  const count = busiest(ofBft.map(({ pullers, orderers }) => ({ orderers, pullers: pullers * (orderers.length - 1) })));
  const headers = { setting: HEADERS, limit: limitOf(upgrade, nodes, HEADERS) };
  if (count > headers.limit * TIGHT) {
    const effect = (count > headers.limit ? TEXTS.refusedAbove : TEXTS.nearLimit)(headers);
    yield finding(
      harmIf(count > headers.limit),
      'deliver_limit',
      TEXTS.headersNeeded({ count }),
      effect,
      TEXTS.raisePool(),
    );
  }
}
