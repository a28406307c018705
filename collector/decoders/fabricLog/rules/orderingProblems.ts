import { type LoggerRules, ofOrderer, type Rule } from '../rule.ts';
import { complaintRule, forwardRule } from './bftRequests.ts';
import { activeNodesRule, consenterRule, failedSendRule, firstElectionRule, removalRule } from './consenters.ts';
import { eventRule } from './eventRule.ts';
import { exitRule } from './panic.ts';

/** Rules for problems of the ordering service (orderer/consensus, orderer/common/cluster). */

const CONSENTER = /(?:connection to \d+\(|to \S+\(|connecting to |from )(?<address>[^\s(),]+:\d+)/;
const BROKEN_STREAM = /^Failed sending to \d+: EOF\b/;
const IN_CHANNEL = /channel:? (?<channel>[^\s)\]]+)/;

const unreachable = (about: RegExp, words: Pick<Rule, 'starts' | 'has'>) =>
  eventRule({ ...words, event: 'consenter_unreachable', about, other: 'orderer' });

const clusterRules: LoggerRules = ofOrderer([
  unreachable(/^\D+\d+\((?<address>[^)]+)\) \(channel (?<channel>[^)]+)\)/, {
    starts: 'Unable to obtain connection to ',
  }),
  failedSendRule,
  unreachable(CONSENTER, { starts: 'Stream ', has: ' was forcibly terminated because timeout ' }),
  // A bug in Fabric: the time until an expiry that was never set.
  { starts: 'Certificate of ', has: ' expires in less than -2562047h', apply: () => undefined },
  eventRule({
    starts: 'Certificate of ',
    has: ' expires in less than ',
    event: 'certificate_expires',
    about: IN_CHANNEL,
  }),
  unreachable(CONSENTER, { starts: 'Failed connecting to ' }),
  eventRule({ starts: 'Could not connect to any endpoint of ', event: 'consenter_unreachable' }),
  eventRule({ starts: 'Received a bad block from ', event: 'block_refused', about: CONSENTER, other: 'orderer' }),
  // Fabric 2.5 and earlier do not log the channel here.
  eventRule({ starts: 'Failed verifying received blocks: ', event: 'block_refused' }),
  eventRule({
    starts: '[channel: ',
    has: '] Failed verifying received blocks: ',
    event: 'block_refused',
    about: IN_CHANNEL,
  }),
]);

const bftRules: LoggerRules = ofOrderer([
  eventRule({ starts: 'Heartbeat timeout (', has: ' expired; last heartbeat was observed ', event: 'no_leader' }),
  eventRule({ starts: 'Heartbeat timeout expired, complaining about leader', event: 'no_leader' }),
  forwardRule,
  complaintRule,
  eventRule({ starts: 'Halting chain.', event: 'channel_stopped' }),
  eventRule({ starts: 'Evicted in reconfiguration, shutting down', event: 'configuration' }),
  // A broken stream repeats its error at the next message, which may be hours later. The `Send of` line has already reported it.
  { starts: 'Failed sending to ', wanted: (line, at) => BROKEN_STREAM.test(line.slice(at)), apply: () => undefined },
  consenterRule('Failed sending to '),
]);

export const orderingProblemRules: Readonly<Record<string, LoggerRules>> = {
  'orderer.consensus.etcdraft': ofOrderer([
    eventRule({ starts: 'No leader is present, cluster size is ', event: 'no_leader' }),
    // This line counts as `no_leader`, because a leader without a quorum loses the transactions that it has accepted.
    eventRule({ starts: 'Failed to propose block [', has: ' blocks in queue: ', event: 'no_leader' }),
    eventRule({ starts: 'Failed to order message: ', event: 'request_refused' }),
    consenterRule('Failed to send StepRequest to '),
    consenterRule('Successfully sent StepRequest to ', { ended: true }),
    activeNodesRule,
    removalRule,
    firstElectionRule,
    eventRule({ starts: 'WAL sync took ', event: 'disk_slow' }),
    eventRule({ starts: 'Detected our own eviction from the channel', event: 'configuration' }),
    eventRule({ starts: 'Failed to start chain, aborting: ', event: 'channel_stopped' }),
    eventRule({ starts: 'Received msg to ', has: ' cowardly halting', event: 'channel_stopped' }),
  ]),
  'orderer.common.cluster': clusterRules,
  'orderer.common.cluster.step': clusterRules,
  'orderer.common.cluster.puller': clusterRules,
  'orderer.common.follower': ofOrderer([
    // This line means that the orderer has all blocks but is still not a consenter.
    eventRule({ starts: 'My height: ', event: 'configuration' }),
    eventRule({ starts: 'Block pulling finished successfully', event: 'configuration', ended: true }),
    eventRule({ starts: 'Pull failed, ', event: 'channel_stopped' }),
    eventRule({ starts: 'Failed to get latest height and endpoint, ', event: 'consenter_unreachable' }),
  ]),
  'orderer.consensus.smartbft.chain': bftRules,
  'orderer.consensus.smartbft.consensus': bftRules,
  'orderer.consensus.smartbft.egress': bftRules,
  'orderer.common.server': ofOrderer([
    exitRule('stopped', { starts: 'Received signal: ', wanted: isStop }),
    exitRule('start_failed', { starts: 'failed to parse config: ' }),
  ]),
};

/** Returns whether the signal stops the node. Other signals only make it log its state. */
export function isStop(line: string, at: number): boolean {
  return /^Received signal: (?:2|15) /.test(line.slice(at, at + 24));
}
