import type { Entry } from '../entry.ts';
import type { LoggerRules, Outcome, Rule } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { reportProblem } from '../nodeProblems.ts';
import { eventRule, eventMessage } from './eventRule.ts';

/** Rules for errors in the delivery of blocks, for the logs of peers and orderers. */

const ORDERER =
  /(?:endpoints?|to|orderer|orderer-address:|from|source endpoint:) [`'[]?(?:Address: )?(?<address>[^\s`'\],]+:\d+)/;

const unreachable = (starts: string): Rule =>
  eventRule({ starts, event: 'orderer_unreachable', about: ORDERER, other: 'orderer' });

const refused = (starts: string): Rule =>
  eventRule({ starts, event: 'delivery_refused', about: ORDERER, other: 'orderer' });

const pulling: LoggerRules = {
  rules: [
    unreachable('Could not connect to ordering service'),
    unreachable('Disconnected from ordering service'),
    unreachable('attempted to retry block delivery for more than '),
    unreachable('Attempted to retry block delivery for more than '),
    unreachable('Orderer hung up without sending status'),
    unreachable('Failure in DeliverBlocks, no orderer endpoints'),
    { starts: 'Got error while attempting to receive blocks', apply: failed },
    // Fabric 2.x, 3.x, and 3.x with BFT orderers.
    { starts: 'Encountered an error reading from deliver stream: ', wanted: isOfOthers, apply: failed },
    { starts: 'Failure in processing incoming messages: ', apply: failed },
    { starts: 'Failure while processing incoming blocks: ', apply: failed },
    refused('Censorship suspicion: '),
  ],
};

export const deliveryProblemRules: Readonly<Record<string, LoggerRules>> = {
  'peer.blocksprovider': { ...pulling, kind: 'peer' },
  // For orderers that fetch missing blocks from other orderers.
  'orderer.blocksprovider': { ...pulling, kind: 'orderer' },
  BFTCensorshipMonitor: {
    rules: [refused('Block censorship detected, ')],
  },
  'common.deliver': {
    rules: [
      eventRule({
        starts: '[channel: ',
        wanted: isRefusal,
        event: 'request_refused',
        about: /^\[channel: (?<channel>[^\]]+)\]/,
      }),
    ],
  },
};

const REFUSALS = ['Client ', 'Rejecting deliver request for '];

/** For example `[channel: C] Client ADDR is not authorized: …`. Debug lines of this logger start in the same way. */
function isRefusal(line: string, at: number): boolean {
  const message = line.indexOf('] ', at) + 2;
  return REFUSALS.some((words) => line.startsWith(words, message));
}

/** Ignores the error that gRPC reports when the node closes the stream itself. */
function isOfOthers(line: string, at: number): boolean {
  return !line.includes('rpc error: code = Canceled desc = context canceled', at);
}

function failed(entry: Entry, state: FabricState): Outcome {
  const error = eventMessage(entry);
  const event = /could not be verified/.test(error)
    ? 'block_refused'
    : /bad status/.test(error)
      ? 'delivery_refused'
      : 'orderer_unreachable';
  const address = ORDERER.exec(error)?.groups?.['address'] ?? entry.field('orderer-address');
  return reportProblem(entry, state, {
    event,
    channel: entry.field('channel'),
    ...(address !== undefined && address !== '' && { receiver: { kind: 'orderer', address } }),
    error,
  });
}
