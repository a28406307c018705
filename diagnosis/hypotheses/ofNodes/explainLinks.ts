import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { STALL_MS } from '../../signals/durations.ts';
import { explained, nodeList, seenIn } from '../../signals/seen.ts';
import type { Hypothesis } from '../hypothesis.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { shareOf } from '../../basics/statistics.ts';
import { ledChannels } from './nodeIncidents.ts';
import type { Outage } from '../../outages/outages.ts';
import { REMEDIES, TITLES } from './outageTexts.ts';
import { endOfAll, firstAfter, SECOND, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { cutsOf } from '../../reach/cuts.ts';
import { clearestFailure, describeLinks, halvesOf, nodesOf, reportsIn, sidesOf } from '../../reach/describeLinks.ts';
import type { Link } from '../../reach/matrix.ts';
import { newAddressesOf } from '../../reach/newAddresses.ts';

const TEXTS = defineTexts('incident.cut', {
  title: ['Connections among {nodes} are broken', '{nodes} 之间有连接中断'],
  ended: ['Connections among {nodes} were broken', '{nodes} 之间曾有连接中断'],
  failed: ['Failed connections between {node} and {others}', '{node} 与 {others} 之间的连接失败'],
  bothEnds: [
    'Both sides were running, and each reported the other as unreachable.',
    '两端都在运行，并且都报告无法访问对方。',
  ],
  listen: ['Check at which address and port {node} listens.', '检查 {node} 监听的地址和端口。'],
  handshakes: ['TLS handshakes with {node} fail', '与 {node} 的 TLS 握手失败'],
  hadNoHandshakes: ['TLS handshakes with {node} failed', '与 {node} 的 TLS 握手曾失败'],
  rejected: [
    'The other side of a handshake rejected the TLS certificate of {node}.',
    '握手的另一方拒绝了 {node} 的 TLS 证书。',
  ],
  compare: [
    'Check the issuer, names and dates of the TLS certificate of {node}, and compare the TLS settings and trusted CAs of both sides.',
    '检查 {node} 的 TLS 证书的颁发者、名称和有效期，并比较双方的 TLS 设置和信任的 CA。',
  ],
  addresses: ['New orderer endpoints of {channel} are unreachable', '无法访问通道 {channel} 的新排序节点地址'],
  hadNoAddresses: ['New orderer endpoints of {channel} were unreachable', '曾无法访问通道 {channel} 的新排序节点地址'],
  added: [
    'The configuration update in block {block} added orderer addresses at {time}.',
    '区块 {block} 中的配置更新于 {time} 添加了排序节点地址。',
  ],
  correct: [
    'Check that each new address resolves where {callers} run, and that an orderer listens there. If an address is wrong, correct it with another configuration update.',
    '检查每个新地址能否在 {callers} 所在的位置解析，以及是否有排序节点在该地址监听。如果地址有误，请再通过一次配置更新更正。',
  ],
});

type Explanation = Pick<Hypothesis, 'kind' | 'nodes' | 'title' | 'cause' | 'remedy'> & Partial<Hypothesis>;

/** The smallest cause of links that failed together. @param starved the outages that it caused, sorted by start */
export const explainLinks = (timeline: Timeline, links: readonly Link[], starved: readonly Outage[]): Explanation =>
  newAddress(timeline, links) ??
  failedHandshakes(timeline, links) ??
  silentNode(timeline, links) ??
  partition(timeline, links, starved);

function newAddress(timeline: Timeline, links: readonly Link[]): Explanation | null {
  const update = newAddressesOf(timeline).get(links[0]!);
  if (update === undefined) {
    return null;
  }
  const { channel, block, at } = update;
  return {
    kind: 'misconfiguration',
    area: 'ordering',
    channel,
    nodes: [],
    title: (endOfAll(links) === null ? TEXTS.addresses : TEXTS.hadNoAddresses)({ channel }),
    cause: paragraph(TEXTS.added({ block, time: timeValue(at) }), describeLinks(links), clearestFailure(links).text),
    remedy: TEXTS.correct({ callers: nodeList(uniqueIds(links.map(({ ends }) => ends[0]))) }),
  };
}

/** Callers often log only a timeout. The called node logs the failed handshake, but does not name the caller. */
function failedHandshakes(timeline: Timeline, links: readonly Link[]): Explanation | null {
  // A handshake error names the called node by its IP address, so prefer the other links.
  const named = links.filter(({ reports }) => reports[0]!.kind !== 'handshake_failed');
  const shown = named.length > 0 ? named : links;
  const [ones = [], others = []] = sidesOf(shown) ?? [];
  const centre = ones.length === 1 && others.length > 1 ? ones[0] : undefined;
  const atServers = links
    .filter(({ reports }) => reports[0]!.failure === 'silent' || reports[0]!.failure === 'closed')
    .flatMap(({ from, ends }) => timeline.reportsBy(ends[1], from - STALL_MS, from + STALL_MS))
    .filter(({ says }) => says.has('caller_address'));
  const report = [...reportsIn(links), ...atServers].find(({ says, failure }) => says.has('tls_failed') && !failure);
  // A refused connection ends before any handshake.
  if (report === undefined || shareOf(shown, ({ reports }) => reports.at(-1)!.failure === 'refused') > 0.5) {
    return null;
  }
  const isRejected = report.says.has('certificate_rejected');
  const node = { node: centre ?? (isRejected ? report.node : shown[0]!.ends[1]) };
  const why = isRejected ? TEXTS.rejected({ node: { node: report.node } }) : explained(null, report);
  return {
    kind: 'misconfiguration',
    area: 'certificates',
    element: { part: 'identity' },
    severity: 'error',
    nodes: [node.node],
    title: (endOfAll(links) === null ? TEXTS.handshakes : TEXTS.hadNoHandshakes)({ node }),
    observed: 'title',
    cause: paragraph(describeLinks(shown), why),
    remedy: TEXTS.compare({ node }),
    evidence: [report, ...reportsIn(links)].map(seenIn),
  };
}

/** FTL's nodes report a link before anything shows whether the called node runs. An endorser depends on its only committer. */
function silentNode(timeline: Timeline, links: readonly Link[]): Explanation | null {
  const { from, ends, reports } = links[0]!;
  const [node, to] = [{ node: ends[1] }, endOfAll(links)];
  const isSilent =
    links.every((one) => one.ends[1] === ends[1] && !cutsOf(timeline).includes(one)) &&
    (firstAfter(timeline.node(ends[1]).life, from + SECOND)?.at ?? Infinity) >= (to ?? Infinity);
  if (!isSilent || (nodesOf(links).length === 2 && !reports[0]!.says.has('committer_silent'))) {
    return null;
  }
  return {
    kind: 'node_unreachable',
    area: timeline.isOrderer(ends[1]) ? 'ordering' : 'peers',
    severity: 'error',
    nodes: [ends[1]],
    title: (to === null ? TITLES.unreachable : TITLES.wasUnreachable)({ node }),
    cause: paragraph(describeLinks(links), explained(null, reports[0]!)),
    remedy: REMEDIES.reach({ node }),
  };
}

function partition(timeline: Timeline, links: readonly Link[], starved: readonly Outage[]): Explanation {
  const [all, sides, isOpen] = [nodesOf(links), sidesOf(links), endOfAll(links) === null];
  const { how, report } = clearestFailure(links);
  const reporters = new Set(reportsIn(links).map(({ node }) => node));
  const isMutual = sides?.every((side) => side.some((id) => reporters.has(id))) === true;
  const isTelling = how === 'refused' || how === 'unresolved' || how === 'unroutable';
  const cause = paragraph(describeLinks(links), isMutual && !isTelling ? TEXTS.bothEnds() : explained(null, report));
  if (sides?.[0].length !== 1) {
    const [ones = all, others = all] = halvesOf(links) ?? [];
    const [nodes, blamed] = [nodeList(all), ones.length < others.length ? ones : all];
    const title = (isOpen ? TEXTS.title : TEXTS.ended)({ nodes });
    return {
      kind: 'node_cut_off',
      nodes: blamed,
      title,
      observed: 'title',
      cause,
      remedy: REMEDIES.networkAmong({ nodes }),
    };
  }
  // Either end of a single link may be at fault, so name the end that suffers.
  const centre = all.length > 2 ? sides[0][0] : starved[0]?.node;
  const id = centre ?? sides[0][0]!;
  const [node, others] = [{ node: id }, nodeList(all.filter((one) => one !== id))];
  const from = Math.min(links[0]!.from, starved[0]?.from ?? Infinity);
  const led = all.length > 2 ? ledChannels(timeline, { node: id, from }) : [];
  const subject = led.length > 0 ? TITLES.leader({ node }) : node;
  const title = (isOpen ? TITLES.cutOff : TITLES.wasCutOff)({ node: subject, others });
  const listen = how === 'refused' ? TEXTS.listen({ node: { node: report.other! } }) : null;
  const remedy = paragraph(listen, REMEDIES.network({ node, others }));
  const nodes = centre === undefined ? all : [centre];
  const observed = { title: TEXTS.failed({ node, others }), nodes };
  return { kind: 'node_cut_off', nodes, title, observed, cause, remedy };
}
