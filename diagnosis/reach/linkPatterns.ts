import { SECOND_MS } from '#base/timeUnits.ts';
import { theOnly } from '../basics/distinct.ts';
import { shareOf } from '../basics/statistics.ts';
import { APART_MS, BACKOFF_MS, NOTICE_MS, STALL_MS } from '../signals/durations.ts';
import { endOfAll, firstAfter } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { cutsOf } from './cuts.ts';
import { halvesOf, nodesOf, reportsIn, sidesOf } from './describeLinks.ts';
import { linksToWorkingNodes } from './leftovers.ts';
import type { Link } from './matrix.ts';
import { newAddressesOf } from './newAddresses.ts';
import type { Report } from '../signals/reports.ts';

/** What links that failed together have in common. `nodes` are the nodes to which they point. */
export type LinkPattern = { readonly nodes: readonly string[] } & (
  | { readonly name: 'new_address'; readonly channel: string; readonly block: number; readonly at: number }
  | { readonly name: 'handshakes'; readonly report: Report; readonly shown: readonly Link[] }
  | { readonly name: 'silent_node' }
  /** Callers could not resolve the name of a node that worked. `shown` are their links. */
  | { readonly name: 'unresolved_name'; readonly shown: readonly Link[] }
  /** All links have the end `centre`. */
  | { readonly name: 'star'; readonly centre: string }
  | { readonly name: 'partition' }
);

/** The smallest thing that links have in common. @param sufferer the first node that lacked blocks because of them */
export const patternOf = (timeline: Timeline, links: readonly Link[], sufferer?: string): LinkPattern =>
  newAddress(timeline, links) ??
  (sufferer === undefined ? unresolvedName(timeline, links) : null) ??
  failedHandshakes(timeline, links) ??
  silentNode(timeline, links) ??
  partition(links, sufferer);

function newAddress(timeline: Timeline, links: readonly Link[]): LinkPattern | null {
  const update = newAddressesOf(timeline).get(links[0]!);
  return update === undefined ? null : { ...update, name: 'new_address', nodes: [] };
}

/** A node that has lost its network loses its name too, but then its own calls keep failing as well. */
function unresolvedName(timeline: Timeline, links: readonly Link[]): LinkPattern | null {
  const shown = links.filter(({ reports }) => reports.at(-1)!.failure === 'unresolved');
  const node = theOnly(shown.map(({ ends }) => ends[1]));
  const isOfName = ({ ends, from, failedUntil }: Link) => ends[1] === node || failedUntil - from < STALL_MS;
  return node !== null && links.every(isOfName) && shown.some((one) => linksToWorkingNodes(timeline).has(one))
    ? { name: 'unresolved_name', nodes: [node], shown }
    : null;
}

const isOfTls = ({ says, failure }: Report): boolean => says.has('tls_failed') && !failure;

/** A starting peer calls others before it has read the channel's CAs. Unlike a wrong certificate, that error does not come again. */
function isOfStartup(timeline: Timeline, links: readonly Link[], { at, node }: Report): boolean {
  const peers = nodesOf(links).filter((id) => timeline.isPeer(id));
  return (
    peers.some((id) => timeline.hasStarted(id, at - APART_MS, at)) &&
    timeline.at > at + NOTICE_MS &&
    !timeline.reportsBy(node, at + APART_MS, at + BACKOFF_MS).some(isOfTls)
  );
}

/** Callers often log only a timeout. The called node logs the failed handshake, but does not name the caller. */
function failedHandshakes(timeline: Timeline, links: readonly Link[]): LinkPattern | null {
  // A handshake error names the called node by its IP address, so prefer the other links.
  const named = links.filter(({ reports }) => reports[0]!.kind !== 'handshake_failed');
  const shown = named.length > 0 ? named : links;
  const [ones = [], others = []] = sidesOf(shown) ?? [];
  const centre = ones.length === 1 && others.length > 1 ? ones[0] : undefined;
  const atServers = links
    .filter(({ reports }) => reports[0]!.failure === 'silent' || reports[0]!.failure === 'closed')
    .flatMap(({ from, ends }) => timeline.reportsBy(ends[1], from - STALL_MS, from + STALL_MS))
    .filter(({ says }) => says.has('caller_address'));
  const report = [...reportsIn(links), ...atServers].find((one) => isOfTls(one) && !isOfStartup(timeline, links, one));
  // A refused connection ends before any handshake.
  if (report === undefined || shareOf(shown, ({ reports }) => reports.at(-1)!.failure === 'refused') > 0.5) {
    return null;
  }
  const node = centre ?? (report.says.has('certificate_rejected') ? report.node : shown[0]!.ends[1]);
  return { name: 'handshakes', nodes: [node], report, shown };
}

/** FTL's nodes report a link before anything shows whether the called node runs. An endorser depends on its only committer. */
function silentNode(timeline: Timeline, links: readonly Link[]): LinkPattern | null {
  const { from, ends, reports } = links[0]!;
  const isSilent =
    links.every((one) => one.ends[1] === ends[1] && !cutsOf(timeline).includes(one)) &&
    (firstAfter(timeline.node(ends[1]).life, from + SECOND_MS)?.at ?? Infinity) >= (endOfAll(links) ?? Infinity);
  return !isSilent || (nodesOf(links).length === 2 && !reports[0]!.says.has('committer_silent'))
    ? null
    : { name: 'silent_node', nodes: [ends[1]] };
}

function partition(links: readonly Link[], sufferer: string | undefined): LinkPattern {
  const [all, sides] = [nodesOf(links), sidesOf(links)];
  if (sides?.[0].length !== 1) {
    const [ones = all, others = all] = halvesOf(links) ?? [];
    return { name: 'partition', nodes: ones.length < others.length ? ones : all };
  }
  // Either end of a single link may be at fault, so name the end that suffers.
  const centre = all.length > 2 ? sides[0][0] : sufferer;
  return { name: 'star', centre: centre ?? sides[0][0]!, nodes: centre === undefined ? all : [centre] };
}

/** Whether nodes on both sides reported the failure. */
export function areMutual(links: readonly Link[]): boolean {
  const reporters = new Set(reportsIn(links).map(({ node }) => node));
  return sidesOf(links)?.every((side) => side.some((id) => reporters.has(id))) === true;
}
