import { mspIdOf } from '#trace/organizationOf.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import { elementOf } from '../observations/elements.ts';
import { allMembers, type Group } from '../observations/group.ts';
import type { Observation } from '../observations/observation.ts';
import { isStarved } from '../observations/ofNodes/nodeOutages.ts';
import type { Signals } from '../observations/signals.ts';
import { isUntraced } from '../signals/reports.ts';
import { between, endOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';

/** These faults harm no call, or only transactions in blocks, which every peer has. */
const WITHOUT_HIDDEN_HARM: ReadonlySet<IncidentKind> = new Set(['blind_spot', 'conflict_storm']);

/** Whether the channel has peers whose logs FTL lacks. A call that fails at such a gateway reaches no block. */
function hasUnloggedPeers(timeline: Timeline, channel: string, at: number): boolean {
  const peers = timeline.nodes.filter(({ id, channels }) => timeline.isPeer(id) && channels.has(channel));
  const logged = peers.filter(({ id }) => timeline.hasLog(id)).map(({ id }) => id);
  const endorsing = timeline.evidence.traffic.normalAt({ channel, chaincode: null }, at)?.endorsers.keys() ?? [];
  const mspOf = (id: string) => mspIdOf(id) ?? timeline.evidence.network.resolve({ id }).msp;
  return (
    logged.length < Math.max(1, peers.length) ||
    Array.from(endorsing).some((msp) => logged.every((id) => mspOf(id) !== msp))
  );
}

/** Whether a peer did not take its clients' connections, so that their calls left no record. */
function shutsOutClients(timeline: Timeline, one: Observation): boolean {
  const { part, nodes } = elementOf(one);
  const isAway = one.type === 'outage' ? !isStarved(one) : ['identity', 'node', 'supervisor', 'network'].includes(part);
  return (isAway || one.kind === 'node_crashing') && (part === 'network' || nodes.some((id) => timeline.isPeer(id)));
}

/** Whether a fault may have harmed calls that FTL cannot count. This stays true after the fault has ended. */
export function mayHaveUnseenCalls({ timeline, transactions }: Signals, group: Group): boolean {
  const [from, to] = [group.from - 1, endOf(group)];
  const isOfChannel = (channel: string | null) => !channel || channel === (group.channel ?? channel);
  if (WITHOUT_HIDDEN_HARM.has(group.kind)) {
    return false;
  }
  return (
    timeline.channels.some((channel) => isOfChannel(channel) && hasUnloggedPeers(timeline, channel, group.from)) ||
    [group.main, ...allMembers(group).map((one) => one.group.main)].some(
      (one) => one.type === 'untraced' || one.type === 'absence' || shutsOutClients(timeline, one),
    ) ||
    between(timeline.reports, from, to).some((one) => isUntraced(one) && isOfChannel(one.channel)) ||
    // In a flood, a call whose records were not read may be matched with no incident.
    between(transactions, from, to).some(({ isSampled, summary }) => !isSampled && isOfChannel(summary.channel))
  );
}
