import type { Entry, Message, MessageType, Snapshot } from '#node/orderer/consensus/raft/core/messages.ts';
import type { ProgressStatus, Ready } from '#node/orderer/consensus/raft/core/nodeTypes.ts';
import { decodeConfChange } from '#node/orderer/consensus/raft/core/wire.ts';

/* State and messages in the notation of etcd's case files. */

export const MESSAGE_NAMES: Readonly<Record<MessageType, string>> = {
  append: 'MsgApp',
  appendResponse: 'MsgAppResp',
  preVote: 'MsgPreVote',
  preVoteResponse: 'MsgPreVoteResp',
  vote: 'MsgVote',
  voteResponse: 'MsgVoteResp',
  snapshot: 'MsgSnap',
  heartbeat: 'MsgHeartbeat',
  heartbeatResponse: 'MsgHeartbeatResp',
  transferLeader: 'MsgTransferLeader',
  timeoutNow: 'MsgTimeoutNow',
};

export const stateName = (name: string): string => `State${name.charAt(0).toUpperCase()}${name.slice(1)}`;

export function entryLine({ term, index, type, data }: Entry): string {
  if (type === 'normal') {
    return `${term}/${index} EntryNormal ${JSON.stringify(Buffer.from(data).toString())}`;
  }
  const change = decodeConfChange(data);
  return `${term}/${index} EntryConfChange ${change.type === 'add' ? 'v' : 'r'}${change.nodeId}`;
}

function snapshotText({ index, term, voters }: Snapshot): string {
  return `Index:${index} Term:${term} ConfState:Voters:[${voters.join(' ')}]`;
}

export function messageLines(message: Message): readonly string[] {
  const { from, to, type, term, logTerm, index, reject, rejectHint, commit, snapshot } = message;
  const entries = message.entries.map(entryLine);
  const head =
    `${from}->${to} ${MESSAGE_NAMES[type]} Term:${term} Log:${logTerm}/${index}` +
    (reject ? ` Rejected (Hint: ${rejectHint})` : '') +
    (commit > 0 ? ` Commit:${commit}` : '');
  if (entries.length > 0) {
    return entries.length === 1 ? [`${head} Entries:[${entries[0]}]`] : [`${head} Entries:[`, ...entries, ']'];
  }
  return snapshot === null ? [head] : [head, `Snapshot: ${snapshotText(snapshot)}`];
}

export const section = (title: string, lines: readonly string[]) => (lines.length === 0 ? [] : [title, ...lines]);

export function readyLines(ready: Ready, changedRole: string | null): readonly string[] {
  const { hardState: hard, snapshot } = ready;
  return [
    `Ready MustSync=${ready.mustSync}:`,
    ...(changedRole === null ? [] : [changedRole]),
    ...(hard === null
      ? []
      : [`HardState Term:${hard.term}${hard.vote > 0 ? ` Vote:${hard.vote}` : ''} Commit:${hard.commit}`]),
    ...section('Entries:', ready.entries.map(entryLine)),
    ...(snapshot === null ? [] : [`Snapshot ${snapshotText(snapshot)}`]),
    ...section('CommittedEntries:', ready.committed.map(entryLine)),
    ...section('Messages:', ready.messages.flatMap(messageLines)),
  ];
}

export function progressLine(id: number, { state, match, next, paused, recentActive }: ProgressStatus): string {
  return `${id}: ${stateName(state)} match=${match} next=${next}${paused ? ' paused' : ''}${recentActive ? '' : ' inactive'}`;
}

/** The part of a command's output that the core must reproduce: everything except etcd's log lines and two counters that `status` lacks. */
export function expectedLines(expected: string): readonly string[] {
  return (
    expected
      // Expect a sync for snapshots and configuration changes, which etcd leaves to its caller.
      .replaceAll(
        /MustSync=false(?=:(?:\n[^>].*)*?\n *(?:Snapshot Index|CommittedEntries:(?:\n *\d+\/.*)*?\n.*EntryConfChange))/g,
        'MustSync=true',
      )
      // A change of one voter means the same in both encodings.
      .replaceAll('EntryConfChangeV2', 'EntryConfChange')
      .replaceAll(/ (?:inflight=\d+(?:\[full\])?|pendingSnap=\d+)/g, '')
      .replaceAll(' VotersOutgoing:[] Learners:[] LearnersNext:[] AutoLeave:false', '')
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => !/^(?:ok$|INFO |DEBUG |WARN )/.test(line))
  );
}
