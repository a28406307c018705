import type { BftContext } from './bftContext.ts';
import type { Message } from './core/messages.ts';
import type { BftEvent, BftMachine } from './core/nodeTypes.ts';

type LogContext = Pick<BftContext, 'id' | 'log'>;

/**
 * Logs the events that an operator needs to know. The steps of each block are logged at the level debug. Events that another consenter can
 * cause at will are not logged, so that it cannot flood the log.
 */
export function logEvent(context: LogContext, event: BftEvent, node: Pick<BftMachine, 'status'>): void {
  const { id, log } = context;
  if (event.type === 'leaderChanged' && event.cause !== 'rotation') {
    const { view, seq, leader } = event;
    const role = leader === id ? 'leader' : 'follower';
    log.info(`Changing to ${role} role, current view: ${view}, current leader: ${leader}`);
    log.info(`Starting view with number ${view}, sequence ${seq}, and decisions ${node.status().decisionsInView}`);
  } else if (event.type === 'complained') {
    const request = event.request === null ? '' : `, request ${event.request.id}`;
    log.warn(
      event.reason === 'heartbeatTimeout'
        ? `Heartbeat timeout expired, complaining about leader: ${event.leader} of view ${event.view}`
        : `Complaining about leader ${event.leader} of view ${event.view}: ${event.reason}${request}`,
    );
  } else if (event.type === 'viewChangeBegun') {
    log.info(`Changing to view ${event.nextView}, after complaints of consenters ${event.complainers.join(', ')}`);
  } else if (event.type === 'proposalRefused') {
    log.warn(`Refused proposal ${event.seq} of leader ${event.leader} in view ${event.view}: ${event.reason}`);
  } else if (event.type === 'conflictingCommits') {
    log.warn(`Consenter ${event.signer} has signed two blocks for sequence ${event.seq} of view ${event.view}`);
  } else if (event.type === 'requestDropped' && event.reason === 'timeout') {
    log.warn(`Discarding request ${event.request.id}, which is in no block after RequestAutoRemoveTimeout`);
  } else if (log.isDebug) {
    logProgress(context, event);
  }
}

export function logMessage({ log }: LogContext, from: number, { type }: Message): void {
  if (log.isDebug) {
    log.debug(`Message from ${from}: ${type}`);
  }
}

function logProgress({ id, log }: LogContext, event: BftEvent): void {
  if (event.type === 'proposed') {
    log.debug(
      event.leader === id
        ? `Proposing proposal sequence ${event.seq} in view ${event.view}`
        : `Processed proposal with seq ${event.seq}`,
    );
  } else if (event.type === 'decided') {
    log.debug(`Deciding on seq ${event.seq}`);
  } else if (event.type === 'viewChangeEnded') {
    log.debug(`Entered view ${event.view} after ${event.bySync ? 'pulling blocks' : 'a view change'}`);
  }
}
