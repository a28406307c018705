import { cutsOf, isLogged, starvingCut } from '../reach/cuts.ts';
import { BACKOFF_MS } from '../signals/durations.ts';
import { isWithin } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { isOfLag, type OutageSignal } from './outageSignal.ts';

/** Whether the signal only shows that the node was cut off from the nodes that give it blocks. */
export function isCausedByCut(timeline: Timeline, signal: OutageSignal): boolean {
  const cut = starvingCut(timeline, signal.node, signal.at);
  if (cut === undefined) {
    return false;
  }
  if (signal.type === 'lag') {
    // A node that stays behind after it has had time to reconnect has another fault.
    const end = signal.lag.until ?? timeline.at;
    return cutsOf(timeline).some((one) => one.ends.includes(signal.node) && isWithin(end, one, 0, BACKOFF_MS));
  }
  if (signal.type === 'failed_contact') {
    const isMissedHeartbeat = signal.failure === 'inactive' && isLogged(cut);
    // Peers report an orderer as silent if it has no new blocks for them.
    const isSilentToPeer = signal.failure === 'silent' && timeline.isPeer(signal.by);
    return isMissedHeartbeat || isSilentToPeer;
  }
  return isOfLag(signal);
}
