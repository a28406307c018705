import type { Entry } from '../entry.ts';
import { blockNumberOf, makeRecord, remote } from '../record.ts';
import { type LoggerRules, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { bftProviderRules, blockReceiverRules } from './deliverBft.ts';
import { blockArrived, subscription } from './deliverRecords.ts';

/** Rules for the delivery of blocks from orderers to peers, for the logs of both. */
export const deliverRules: Readonly<Record<string, LoggerRules>> = {
  'peer.blocksprovider': ofPeer([
    { starts: 'Handled block ', apply: handled },
    { starts: 'Pulling next blocks from ordering service', apply: subscribed },
    // Fabric 3.x does not log the start block.
    { starts: 'BlockReceiver starting', apply: subscribed },
    // Fabric 2.x does not log when a block was handled.
    { starts: 'Adding payload to local buffer, blockNum = [', apply: added },
    ...bftProviderRules,
  ]),
  BlockReceiver: blockReceiverRules,
  'common.deliver': {
    rules: [
      { starts: '[channel: ', has: '] Delivering block [', wanted: atOrderer, apply: delivering },
      { starts: '[channel: ', has: '] Received seekInfo (', wanted: atOrderer, apply: sought },
    ],
  },
};

function subscribed(entry: Entry, state: FabricState): Outcome {
  const channel = entry.field('channel');
  const address = entry.field('orderer-address');
  if (channel === undefined || channel === '' || address === undefined || address === '') {
    return 'unreadable';
  }
  return subscription(entry, state, channel, address, blockNumberOf(entry.field('nextBlock')));
}

function handled(entry: Entry, state: FabricState): Outcome {
  return blockArrived(entry, state, /^Handled block (\d+)/, () => entry.field('orderer-address'));
}

function added(entry: Entry, state: FabricState): Outcome {
  // Fabric 3.x also logs this message in another function, followed by a line for the handled block.
  if (!entry.caller.startsWith('blocksprovider/blocksprovider.go') && entry.caller !== 'processMsg') {
    return undefined;
  }
  return blockArrived(entry, state, /blockNum = \[(\d+)\]/);
}

/** Whether the log is an orderer's. Peers use the same logger for the event streams of clients, which are not relevant here. */
function atOrderer(_line: string, _at: number, state: FabricState): boolean {
  return state.kind === 'orderer';
}

/** The client that last asked for only the newest header, as a probe does. Fabric 2 prints that field by its number. */
const probers = new WeakMap<FabricState, string>();

function sought({ message }: Entry, state: FabricState): undefined {
  const [, address] = /stop:\W+newest\W+(?:content_type:\s*HEADER_WITH_SIG|5:\s*1)\s+from (\S+)$/.exec(message) ?? [];
  if (address !== undefined) {
    probers.set(state, address);
  }
}

function delivering(entry: Entry, state: FabricState): Outcome {
  const match = /^\[channel: ([^\]]+)\] Delivering block \[(\d+)\] .*for (\S+)$/.exec(entry.message);
  const number = blockNumberOf(match?.[2]);
  if (match === null || number === undefined) {
    return 'unreadable';
  }
  if (probers.get(state) === match[3]) {
    probers.delete(state);
    return undefined;
  }
  return makeRecord(entry, state, 'deliver.send', {
    channel: match[1],
    block: { number },
    sender: state.self(),
    receiver: { kind: 'peer', ...remote(state, match[3] as string) },
  });
}
