import { SECOND_MS } from '#base/timeUnits.ts';
import { consentersOf } from '../signals/consenters.ts';
import { APART_MS, NOTICE_MS, STARTUP_MS, STOPPING_MS } from '../signals/durations.ts';
import { isOfLostProcess } from '../signals/failures.ts';
import { between, lastUntil } from '../signals/time.ts';
import type { NodeHistory, Timeline } from '../signals/timeline.ts';
import { LOGS_WHILE_EXITING_MS } from './exitDurations.ts';
import type { Outage } from './outage.ts';
import type { FailedContact } from './outageSignal.ts';
import { hasWitness } from './witnesses.ts';

// Connections also fail in a healthy network. These rules decide whether the reports of other nodes prove that a node has failed.

/** A process that continued counts as frozen only if it logged nothing for this long. */
const MIN_FREEZE_MS = 8 * SECOND_MS;
/** A node that was never reached is down once a start would have finished. The second allows for a report that is repeated early. */
const MIN_NEVER_REACHED_MS = STARTUP_MS - SECOND_MS;

/** What the rules know about a possible outage. */
interface Facts {
  readonly timeline: Timeline;
  readonly node: NodeHistory;
  readonly outage: Outage;
  readonly durationMs: number;
  /** The failed contacts for which `isSignificant` is true. */
  readonly significant: readonly FailedContact[];
  /** The significant contacts that say more than that a follower lost its leader. */
  readonly direct: readonly FailedContact[];
  /** The node's first record after the first significant contact; null if there is none. */
  readonly nextRecord: ReturnType<Timeline['nextLife']>;
}

interface ContactRule {
  readonly name: string;
  readonly applies: (facts: Facts) => boolean;
  readonly isOutage: boolean;
}

/** The first rule that applies decides. If none applies, there is no outage. */
const CONTACT_RULES: readonly ContactRule[] = [
  {
    // A peer refuses a connection, and commits a block 2 s later.
    name: 'too-short',
    applies: ({ durationMs }) => durationMs < APART_MS,
    isOutage: false,
  },
  {
    // A minute after its own start, a peer still has not reached the orderer.
    name: 'never-reached',
    applies: (facts) => facts.significant.length === 0 && wasNeverReached(facts),
    isOutage: true,
  },
  {
    // A peer starts a few seconds before its orderer.
    name: 'still-starting',
    applies: ({ significant }) => significant.length === 0,
    isOutage: false,
  },
  {
    // A refused connection is the last line of the imported logs, so nothing shows how long the node was away.
    name: 'logs-end',
    applies: ({ timeline, outage }) => !hasWitness(timeline, outage, APART_MS) && !timeline.isFollowedAt(outage.from),
    isOutage: false,
  },
  {
    // `docker compose down` stops the orderer a moment before the peers that report it.
    name: 'reporters-stopped-too',
    applies: wereReportersStopped,
    isOutage: false,
  },
  {
    // The node's next record comes from a new process, so the old one had ended.
    name: 'restarted',
    applies: ({ nextRecord }) => nextRecord?.isStart === true,
    isOutage: true,
  },
  {
    // The node also lacks the blocks of that time.
    name: 'missed-blocks',
    applies: ({ outage }) => outage.lags.length > 0,
    isOutage: true,
  },
  {
    // One follower loses its leader. A leader that cannot reach agreement on a block logs nothing, so its silence confirms nothing.
    name: 'one-follower-lost-leader',
    applies: ({ node, significant, direct }) => direct.length === 0 && significant.length === 1 && node.life.length > 0,
    isOutage: false,
  },
  {
    // The consenters miss an orderer's heartbeats, and the same process logs again 20 s later.
    name: 'frozen',
    applies: wasFrozen,
    isOutage: true,
  },
  {
    // The same process logs again, and was not frozen. The rules below are about nodes whose log has ended or is not collected.
    name: 'kept-running',
    applies: ({ nextRecord }) => nextRecord !== null,
    isOutage: false,
  },
  {
    // BFT streams are broken after a quick restart. In a real outage, a Go orderer also reports refusals or missed heartbeats.
    name: 'only-broken-bft-streams',
    applies: (facts) => isOnlyInBftChannels(facts) && facts.significant.every(({ isOfStream }) => isOfStream === true),
    isOutage: false,
  },
  {
    // The followers lose their leader and have a new one at once, so the node may just have lost an election.
    name: 'lost-election',
    applies: (facts) => facts.direct.length === 0 && hasNewLeaderAtOnce(facts),
    isOutage: false,
  },
  {
    // The consenters or gossip miss the node's heartbeats, or its followers stay without a leader.
    name: 'missed-heartbeats',
    applies: hasMissedHeartbeats,
    isOutage: true,
  },
  {
    // Gossip loses a peer, and logs no return. One report is enough, because gossip reports a loss only once, and a return at once.
    name: 'peer-not-back',
    applies: isPeerStillMissing,
    isOutage: true,
  },
  {
    // The node's port is closed, its name does not resolve, or no route leads to it. One broken connection would not be enough.
    name: 'address-gone',
    applies: ({ direct }) => direct.some(({ failure }) => isOfLostProcess(failure) && failure !== 'closed'),
    isOutage: true,
  },
  {
    // A Raft leader fails to reach a follower. It keeps trying, but logs only the first failure.
    name: 'lasting-failure',
    applies: ({ direct }) => direct.some(({ holdsUntilSuccess }) => holdsUntilSuccess === true),
    isOutage: true,
  },
  {
    // The calls of two peers time out.
    name: 'several-reporters',
    applies: ({ direct }) => hasSeveralReporters(direct),
    isOutage: true,
  },
  {
    // The calls of one peer time out again 5 s later.
    name: 'repeated-failure',
    applies: ({ direct }) => direct.length > 0 && direct.at(-1)!.at - direct[0]!.at >= APART_MS,
    isOutage: true,
  },
];

export function contactsProveOutage(timeline: Timeline, outage: Outage, durationMs: number): boolean {
  if (outage.failedContacts.length === 0) {
    return false;
  }
  const node = timeline.node(outage.node);
  const significant = outage.failedContacts.filter((contact) => isSignificant(contact, outage));
  const direct = significant.filter(({ isOfLostLeader }) => !isOfLostLeader);
  const [first] = significant;
  const nextRecord = first === undefined ? null : timeline.nextLife(node.id, first.at + LOGS_WHILE_EXITING_MS);
  const facts = { timeline, node, outage, durationMs, significant, direct, nextRecord };
  return CONTACT_RULES.find(({ applies }) => applies(facts))?.isOutage ?? false;
}

/**
 * A failure during the start of a network is expected. A report of one of FTL's own nodes counts only if it is about a consenter, or if
 * missing blocks or a restart confirm it.
 */
const isSignificant = ({ isEarly, holdsUntilSuccess, source }: FailedContact, { lags, starts }: Outage): boolean =>
  !isEarly && (source !== 'node' || holdsUntilSuccess === true || lags.length > 0 || starts.length > 0);

const hasSeveralReporters = (contacts: readonly FailedContact[]): boolean =>
  new Set(contacts.map(({ by }) => by)).size > 1;

function hasMissedHeartbeats({ significant }: Facts): boolean {
  return significant.some(({ failure }) => failure === 'inactive');
}

function wasNeverReached({ node, outage: { from, failedContacts } }: Facts): boolean {
  const lastAt = failedContacts.at(-1)!.at;
  const hasLogged = between(node.life, from, lastAt).length > 0;
  return failedContacts[0]!.source !== 'node' && lastAt - from >= MIN_NEVER_REACHED_MS && !hasLogged;
}

function wereReportersStopped({ timeline, outage: { from }, significant }: Facts): boolean {
  return significant.every(({ by }) =>
    timeline.reportsBy(by, from - STOPPING_MS, from + STOPPING_MS).some((one) => one.kind === 'stopped' && !one.isEnd),
  );
}

function wasFrozen(facts: Facts): boolean {
  const { node, outage, significant, direct, nextRecord } = facts;
  if (nextRecord === null) {
    return false;
  }
  const silenceMs = nextRecord.at - (lastUntil(node.life, significant[0]!.at)?.at ?? outage.from);
  // If there is only one orderer, no other consenter can miss its heartbeats, but the peers' connection attempts keep timing out.
  const lateTimeouts = direct.filter(
    ({ failure, at }) => failure === 'silent' && at >= outage.from + NOTICE_MS && at < nextRecord.at,
  );
  return silenceMs >= MIN_FREEZE_MS && (hasMissedHeartbeats(facts) || hasSeveralReporters(lateTimeouts));
}

/** If the node's channels are unknown, it may be in any channel. */
function isOnlyInBftChannels({ timeline, node }: Facts): boolean {
  const channels = node.channels.size > 0 ? [...node.channels] : timeline.channels;
  return channels.length > 0 && channels.every((channel) => consentersOf(timeline, channel).isBft);
}

function hasNewLeaderAtOnce({ timeline, outage: { from } }: Facts): boolean {
  return timeline.views.some(({ at, leader }) => leader !== null && at > from && at < from + APART_MS);
}

function isPeerStillMissing({ timeline, node, durationMs, direct }: Facts): boolean {
  const wouldShowReturn = ({ at, by }: FailedContact) =>
    timeline.isFollowedAt(at) || timeline.ranThrough(by, at, at + NOTICE_MS);
  return (
    node.life.length > 0 &&
    timeline.isPeer(node.id) &&
    durationMs >= NOTICE_MS &&
    direct.some((one) => (one.failure === 'closed' || one.failure === 'silent') && wouldShowReturn(one))
  );
}
