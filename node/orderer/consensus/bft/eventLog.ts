import type { ChainLog } from '../chainLog.ts';
import type { BftEvent } from './core/nodeTypes.ts';

/** Logs what an operator needs to know. Events of each block, and those that another consenter can cause at will, are left out. */
export function logEvent(log: ChainLog, event: BftEvent): void {
  if (event.type === 'leaderChanged' && event.cause !== 'rotation') {
    log.info(`Consenter ${event.leader} leads view ${event.view} from sequence ${event.seq}`);
  } else if (event.type === 'complained') {
    const request = event.request === null ? '' : `, request ${event.request.id}`;
    log.warn(`Complaining about leader ${event.leader} of view ${event.view}: ${event.reason}${request}`);
  } else if (event.type === 'viewChangeBegun') {
    log.info(`Changing to view ${event.nextView}, after complaints of consenters ${event.complainers.join(', ')}`);
  } else if (event.type === 'proposalRefused') {
    log.warn(`Refused proposal ${event.seq} of leader ${event.leader} in view ${event.view}: ${event.reason}`);
  } else if (event.type === 'conflictingCommits') {
    log.warn(`Consenter ${event.signer} has signed two blocks for sequence ${event.seq} of view ${event.view}`);
  } else if (event.type === 'requestDropped' && event.reason === 'timeout') {
    log.warn(`Discarding request ${event.request.id}, which is in no block after RequestAutoRemoveTimeout`);
  }
}
