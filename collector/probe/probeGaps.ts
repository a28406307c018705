import { hasStarvedAnswer, type ProbedNode } from '#trace/record/probe.ts';
import { explainStarvation } from '#trace/texts/starvationTexts.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { MAX_PEERS } from './questions.ts';

const TEXTS = defineTexts('probeGap', {
  noChannel: [
    'FTL knows no channel of {address}, so it cannot find other nodes there. Check that FTL can read its blocks, or name its channels in --deliver.',
    'FTL 不知道 {address} 的任何通道，因此无法通过它发现其他节点。请检查 FTL 能否读取其区块，或在 --deliver 中列出其通道。',
  ],
  noConfig: [
    'FTL probes only the given nodes of {channel}, because it could not read the channel configuration ({reason}). Check that a given node is running and has joined the channel, and that the identity may read the channel.',
    'FTL 只探测 {channel} 中指定的节点，因为无法读取通道配置（{reason}）。请检查指定的节点是否在运行并已加入该通道，以及该身份是否有该通道的读权限。',
  ],
  noPeerList: [
    'FTL may miss peers of {channel}, because no given peer lists them ({reason}). Check that the peer is running with discovery enabled, and that the identity may write to the channel.',
    'FTL 可能遗漏 {channel} 的节点，因为指定的节点都没有提供节点列表（{reason}）。请检查该节点是否在运行并启用了服务发现，以及该身份是否有该通道的写权限。',
  ],
  noPeer: [
    'FTL finds only the orderers and anchor peers of {channel}, because only a peer can list the other peers. Add a peer to --deliver or --profile.',
    'FTL 只能发现 {channel} 的排序节点和锚节点，因为只有节点才能列出其他节点。请在 --deliver 或 --profile 中添加一个节点。',
  ],
  noEndpoint: [
    'FTL does not probe {node}, because it advertises no address. Set its peer.gossip.externalEndpoint, or add it to --deliver or --profile.',
    'FTL 不探测 {node}，因为它没有公布地址。请设置其 peer.gossip.externalEndpoint，或将其加入 --deliver 或 --profile。',
  ],
  someNodes: ['some probed nodes', '部分被探测节点'],
  tooMany: [
    'FTL probes at most {count} of the nodes that it finds on {channel}. Add other nodes that matter to --deliver.',
    '在 {channel} 上发现的节点中，FTL 最多探测 {count} 个。请将其他重要的节点加入 --deliver。',
  ],
  forbidden: [
    'FTL does not probe {node}, to protect the services of its own machine ({reason}). If this is your own node at a link-local address, such as Podman’s host, list it in --profile or --deliver and pass that IP address to --probe-allow-address. Cloud metadata addresses cannot be allowed.',
    '为保护本机的服务，FTL 不探测 {node}（{reason}）。如果这是您自己的节点且使用链路本地地址（例如 Podman 的主机），请在 --profile 或 --deliver 中列出它，并将该 IP 地址传给 --probe-allow-address。云元数据地址无法被允许。',
  ],
});

/** A node for which the user gave an identity. Only such nodes may name further nodes. */
export interface GivenNode {
  readonly kind: ProbedNode['kind'];
  readonly answers: ProbedNode['answers'];
  /** Why it did not return the channel's configuration. */
  readonly configError: string | undefined;
  /** Whether FTL's own machine was too busy to get its latest answer. */
  readonly isStarved?: boolean;
}

/** How far the search for the nodes of one channel has come. */
export interface ChannelSearch {
  readonly channel: string;
  readonly given: readonly GivenNode[];
  readonly hasConfig: boolean;
  /** Whether the channel has more nodes than FTL probes. */
  readonly isTruncated: boolean;
  /** The IDs of the peers in the scope that discovery lists without an address. */
  readonly withoutAddress: readonly string[];
}

/** Says which nodes the probes leave out or may not have found, why, and what to do. */
export function probeGaps(nodes: readonly ProbedNode[], searches: readonly ChannelSearch[]): Text[] {
  const unprobed = new Set(searches.flatMap(({ withoutAddress }) => withoutAddress)).difference(
    new Set(nodes.map(({ id }) => id)),
  );
  return [
    ...nodes.flatMap(nodeGaps),
    // The note names no node, because each change of its text is logged.
    ...(nodes.some(hasStarvedAnswer) ? [explainStarvation(TEXTS.someNodes())] : []),
    // The remedies for a channel would blame a node that FTL was too busy to ask.
    ...searches.filter(({ given }) => !given.some(({ isStarved }) => isStarved)).flatMap(channelGaps),
    ...Array.from(unprobed, (node) => TEXTS.noEndpoint({ node })),
  ];
}

function nodeGaps({ id: node, address, channels, answers }: ProbedNode): Text[] {
  const refusal = answers.find(({ reason }) => reason === 'forbidden_address');
  if (refusal !== undefined) {
    return [TEXTS.forbidden({ node, reason: refusal.error ?? address })];
  }
  return channels.length === 0 ? [TEXTS.noChannel({ address })] : [];
}

function channelGaps({ channel, given, hasConfig, isTruncated }: ChannelSearch): Text[] {
  if (!hasConfig) {
    const configError = given.find((node) => node.configError !== undefined)?.configError;
    return [TEXTS.noConfig({ channel, reason: configError ?? obstacle(given, channel) })];
  }
  const peers = given.filter(({ kind }) => kind === 'peer');
  if (peers.length === 0) {
    return [TEXTS.noPeer({ channel })];
  }
  const isListed = peers.some(({ answers }) =>
    answers.some((one) => one.question === 'peers' && one.channel === channel && one.outcome === 'ok'),
  );
  return [
    ...(isListed ? [] : [TEXTS.noPeerList({ channel, reason: obstacle(peers, channel) })]),
    ...(isTruncated ? [TEXTS.tooMany({ channel, count: MAX_PEERS })] : []),
  ];
}

/** The first answer about the connection or the channel that was not a success. */
function obstacle(nodes: readonly GivenNode[], channel: string): string {
  const answer = nodes
    .flatMap(({ answers }) => answers)
    .find((one) => one.outcome !== 'ok' && (one.channel ?? channel) === channel && one.chaincode === undefined);
  return answer === undefined
    ? 'no answer yet'
    : (answer.error ?? (answer.reason ?? answer.outcome).replaceAll('_', ' '));
}
