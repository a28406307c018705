import type { Message, MessageFields } from './messages.ts';
import { type RaftLog, RaftLogError } from './raftLog.ts';

/** Takes an append, a heartbeat or a snapshot of the current leader into the log, and returns the answer. @throws RaftLogError */
export function follow(log: RaftLog, message: Message): MessageFields {
  if (message.type === 'heartbeat') {
    return followHeartbeat(log, message);
  }
  return message.type === 'append' ? followAppend(log, message) : followSnapshot(log, message);
}

function followHeartbeat(log: RaftLog, { from, commit, context }: Message): MessageFields {
  if (commit > log.lastIndex) {
    throw new RaftLogError(
      `this node confirmed entry ${commit} to leader ${from}, but its log ends at entry ${log.lastIndex}`,
    );
  }
  log.commitTo(commit);
  return { type: 'heartbeatResponse', to: from, context };
}

function followAppend(log: RaftLog, { from, index, logTerm, entries, commit }: Message): MessageFields {
  if (index < log.commit) {
    return { type: 'appendResponse', to: from, index: log.commit };
  }
  if (log.termAt(index) === logTerm) {
    const last = index + entries.length;
    log.merge(entries);
    log.commitTo(Math.min(commit, last));
    return { type: 'appendResponse', to: from, index: last };
  }
  if (index === log.commit) {
    throw new RaftLogError(
      `committed entry ${index} has term ${log.termAt(index)} here, but term ${logTerm} on leader ${from}`,
    );
  }
  const rejectHint = log.lastPossibleMatch(index, logTerm);
  return { type: 'appendResponse', to: from, index, reject: true, rejectHint, logTerm: log.termAt(rejectHint) ?? 0 };
}

function followSnapshot(log: RaftLog, { from, to, snapshot }: Message): MessageFields {
  if (snapshot !== null && snapshot.index > log.commit && snapshot.voters.includes(to)) {
    if (log.termAt(snapshot.index) === snapshot.term) {
      // Do not install the snapshot: the entries after it may already be acknowledged, so they must be kept.
      log.commitTo(snapshot.index);
    } else {
      log.install(snapshot);
    }
  }
  return { type: 'appendResponse', to: from, index: log.commit };
}
