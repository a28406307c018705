import { giveWay } from '#base/priority.ts';
import { catching } from '#base/tryOr.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import type { UserStore } from '#store/traceStore.ts';
import { isLimited } from '#trace/reader.ts';
import type { GoRole } from '#trace/releases/goKeys.ts';
import { goSettingsOf } from '#trace/releases/goSettings.ts';
import { isExact } from '#trace/releases/release.ts';
import { type NodeState, nodeStatesOf } from '#trace/settings/nodeStates.ts';
import type { ChannelHistory } from '#trace/topology/summaries.ts';
import { membersOf, storedConfig } from '../evidence.ts';
import type { PreflightFinding } from '../finding.ts';

/** A node of Go Fabric, or of an unknown program. */
export interface GoNode {
  readonly id: string;
  readonly role: GoRole;
  /** Undefined if the node has not logged it, or runs a development build. */
  readonly release: string | undefined;
  readonly settings: NodeState['settings'];
  /** The time of its latest known start. */
  readonly startedAt: number;
}

export interface Channel {
  readonly name: string;
  readonly history: ChannelHistory;
  readonly bundle: ChannelBundle;
  /** Null if FTL lacks the whole configuration with this sequence, or cannot load it. */
  readonly bundleAt: (sequence: number) => ChannelBundle | null;
  /** The IDs of the known peers, also of FTL's own. */
  readonly peers: readonly string[];
}

export type Upgrade = Awaited<ReturnType<typeof readUpgrade>>;

/** @param nodes those that the change concerns, because they run, or may run, a release on its other side */
export type Check = (
  upgrade: Upgrade,
  nodes: readonly GoNode[],
) => Iterable<PreflightFinding> | AsyncIterable<PreflightFinding>;

/** Reads what a change of all Go nodes to a release must be judged by. @param target a release that FTL knows */
export async function readUpgrade(store: UserStore, target: string) {
  const network = isLimited(store) ? null : await store.network();
  const states = network && nodeStatesOf(network);
  const [summaries, certificates] = await Promise.all([store.nodes(), store.certificates()]);
  const stateOf = (id: string) => states?.get(id)?.at(-1);
  const all = summaries.flatMap(({ id, kind, starts }): GoNode[] => {
    const { release, settings = null } = stateOf(id) ?? {};
    const startedAt = Date.parse(starts.at(-1) ?? '');
    return kind === 'peer' || kind === 'orderer'
      ? [{ id, role: kind, release: isExact(release) ? release : undefined, settings, startedAt }]
      : [];
  });
  const { go: nodes = [], ftl: ownNodes = [] } = Object.groupBy(all, ({ id }) => stateOf(id)?.program ?? 'go');
  const [channels, unread]: [Channel[], string[]] = [[], []];
  let members: ReturnType<typeof membersOf> | undefined;
  for (const { channel: name, peers } of (await store.channels()).filter(({ channel }) => channel !== '')) {
    const history = await store.channelHistory(name);
    const facts = (await store.encodedFacts(name)).map(({ record }) => record.ftl);
    // Each channel's facts have the certificates of all channels.
    members ??= membersOf(certificates, facts);
    const configs = facts.filter(({ config }) => config !== undefined);
    const bundleAt = (sequence = -1) => {
      const config = storedConfig(configs, sequence);
      return config && catching(ChannelError, () => ChannelBundle.fromConfig(name, config), null);
    };
    const bundle = bundleAt(history?.configs.at(-1)?.value.sequence);
    if (history === null || bundle === null) {
      unread.push(name);
    } else {
      channels.push({ name, history, bundle, bundleAt, peers });
    }
    await giveWay();
  }
  return {
    store,
    target,
    network,
    summaries,
    nodes,
    ownNodes,
    channels,
    unread,
    members: [...(members?.values() ?? [])],
  };
}

/** The value that a node would have on the target release: the one that it states now, or else that release's default. */
export function settingAfter({ target }: Upgrade, { role, settings }: GoNode, name: string): string | undefined {
  const own = settings?.get(name.toLowerCase());
  return own !== undefined && own.origin !== 'default' ? own.value : defaultOf(role, target, name);
}

export const defaultOf = (role: GoRole, release: string, name: string): string | undefined =>
  goSettingsOf(role, release).get(name.toLowerCase())?.fallback;

/** Several nodes as a value of a text. */
export const named = (nodes: readonly { readonly id: string }[]) => ({ list: nodes.map(({ id }) => ({ node: id })) });
