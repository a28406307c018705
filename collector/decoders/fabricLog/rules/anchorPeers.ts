import type { Entry } from '../entry.ts';
import { reportProblem, reportRecovery } from '../nodeProblems.ts';
import { type LoggerRules, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { eventRule, joinOutcomes } from './eventRule.ts';

/**
 * Most channels begin without anchor peers, and some never need them. So their absence is only reported when the gateway finds no
 * endorsers.
 */

const noEndorsers = eventRule({ starts: 'PeersForEndorsement failed', event: 'request_refused' });

export const anchorPeerRules: Readonly<Record<string, LoggerRules>> = {
  'gossip.gossip': ofPeer([
    { starts: 'No configured anchor peers of ', apply: learn },
    { starts: 'Learning about the configured anchor peers of ', apply: learn },
  ]),
  gateway: ofPeer([
    { ...noEndorsers, apply: (entry, state) => joinOutcomes(noEndorsers.apply(entry, state), report(entry, state)) },
  ]),
};

function learn(entry: Entry, state: FabricState): Outcome {
  const [, msp, channel] = /anchor peers of (\S{1,256}) for channel ([a-z\d.-]{1,256})/.exec(entry.message) ?? [];
  if (msp === undefined || channel === undefined) {
    return undefined;
  }
  const hasAnchors = entry.message.startsWith('Learning');
  state.anchorPeers.set(`${channel}/${msp}`, hasAnchors ? '' : entry.text.slice(0, 600));
  return hasAnchors ? reportRecovery(entry, state, { event: 'no_anchor_peers', channel }) : undefined;
}

function report(entry: Entry, state: FabricState): Outcome {
  const channel = entry.field('channel');
  const lines = state.anchorPeers.entries().flatMap(([key, line]) => (key.startsWith(`${channel}/`) ? [line] : []));
  const isCause = lines.length > 1 && !lines.includes('') && /combination/.test(entry.field('error') ?? '');
  return isCause
    ? reportProblem(entry, state, { event: 'no_anchor_peers', channel, error: lines.slice(0, 8).join('; ') })
    : undefined;
}
