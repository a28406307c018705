import type { Entry } from '../entry.ts';
import type { LoggerRules, Outcome, Rule } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { reportProblem } from '../nodeProblems.ts';
import type { Pulling } from '../stateSnapshot.ts';
import { eventMessage } from './eventRule.ts';
import { blockArrived, subscription } from './deliverRecords.ts';

/**
 * Rules for peers that pull blocks of a channel with BFT consensus (3.0 and later). The line with the orderer does not contain the
 * channel, but the channel's logger has announced the connection before. Orderers also have this logger.
 */
export const blockReceiverRules: LoggerRules = {
  rules: [{ starts: 'BlockReceiver starting', wanted: (_line, _at, state) => state.kind === 'peer', apply: connected }],
};

/** Lines of `peer.blocksprovider` that only exist for BFT channels. */
export const bftProviderRules: readonly Rule[] = [
  { starts: 'Refreshed endpoints: [', apply: shuffled },
  { starts: 'Failed to fetch blocks, count=', apply: retrying },
  { starts: 'Stopping to DeliverBlocks on channel ', apply: stopped },
  {
    starts: 'onBlockProcessingSuccess: ',
    wanted: isNumbered,
    apply: (entry, state) => blockArrived(entry, state, PROCESSED),
  },
];

const MAX_CHANNELS = 64;
const MAX_SOURCES = 64;

/** Saves the order in which the channel will try the orderers. */
function shuffled(entry: Entry, state: FabricState): Outcome {
  const channel = entry.field('channel');
  if (channel === undefined || channel === '') {
    return 'unreadable';
  }
  const sources = [...entry.message.matchAll(/Address: ([^\s,]+)/g)]
    .slice(0, MAX_SOURCES)
    .map((match) => match[1] as string);
  wait(state, { channel, sources, next: 0, waits: true });
  return undefined;
}

/** After an error, the channel tries the next orderer. */
function retrying(entry: Entry, state: FabricState): Outcome {
  const channel = entry.field('channel');
  if (channel === undefined || channel === '') {
    return 'unreadable';
  }
  const known = state.pulling.find((one) => one.channel === channel);
  const sources = known?.sources ?? [];
  wait(state, {
    channel,
    sources,
    next: known === undefined ? 0 : (known.next + 1) % (sources.length || 1),
    waits: true,
  });
  const address = known?.sources[known.next];
  return reportProblem(entry, state, {
    event: 'orderer_unreachable',
    channel,
    ...(address !== undefined && { receiver: { kind: 'orderer', address } }),
    error: eventMessage(entry),
  });
}

function wait(state: FabricState, pulling: Pulling): void {
  state.pulling = [
    ...state.pulling.filter(({ channel }) => channel !== pulling.channel).slice(1 - MAX_CHANNELS),
    pulling,
  ];
}

function stopped(entry: Entry, state: FabricState): Outcome {
  const channel = entry.field('channel');
  if (channel === undefined || channel === '') {
    return 'unreadable';
  }
  state.pulling = state.pulling.filter((one) => one.channel !== channel);
  return undefined;
}

/**
 * Assigns a connection to the channel that was about to try this orderer. If the log starts after the peer, the order is unknown. Then the
 * channel is only unambiguous if no other channel is waiting for a connection.
 */
function connected(entry: Entry, state: FabricState): Outcome {
  const address = entry.field('orderer-address');
  if (address === undefined || address === '') {
    return 'unreadable';
  }
  const waiting = state.pulling.filter(({ waits }) => waits);
  const whose =
    waiting.find(({ sources, next }) => sources[next] === address) ?? (waiting.length === 1 ? waiting[0] : undefined);
  if (whose === undefined) {
    return undefined;
  }
  const { channel, sources, next } = whose;
  const at = sources.indexOf(address);
  wait(state, { channel, sources, next: at === -1 ? next : at, waits: false });
  return subscription(entry, state, channel, address);
}

const PROCESSED = /^onBlockProcessingSuccess: (\d+),/;

function isNumbered(line: string, at: number): boolean {
  return PROCESSED.test(line.slice(at, at + 60));
}
