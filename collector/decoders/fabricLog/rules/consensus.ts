import type { FtlFields, TraceRecord, TxRef } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { blockNumberOf, makeRecord } from '../record.ts';
import { type LoggerRules, ofOrderer, type Outcome, type Rule } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { reportRecovery, reportProblem } from '../nodeProblems.ts';
import { noteLeader, reachedSigners } from './consenters.ts';
import { joinOutcomes, eventMessage } from './eventRule.ts';

/** Rules for the creation of blocks and the consensus leader: Raft (2.2 and later) and SmartBFT (3.0 and later). */
export const consensusRules: Readonly<Record<string, LoggerRules>> = {
  'orderer.consensus.etcdraft': ofOrderer([
    { starts: 'Writing block [', apply: (entry, state) => made(entry, state, 'written') },
    { starts: 'Created block [', apply: (entry, state) => made(entry, state, 'created') },
    { starts: 'Raft leader changed: ', apply: raftLeader },
    { starts: '', has: ' became pre-candidate at term ', apply: electionTimeout },
    { starts: 'Detected configuration change', apply: configWritten },
  ]),
  'orderer.consensus.smartbft.chain': ofOrderer([{ starts: 'Delivering proposal, writing block ', apply: bftWritten }]),
  'orderer.consensus.smartbft.consensus': ofOrderer([
    { starts: 'Changing to ', has: ' role, current view: ', apply: bftLeader },
    { starts: 'Rotating leader from ', apply: bftLeader },
  ]),
  // Fabric 2.x misspells the name.
  'orderer.common.multichannel': ofOrderer([transitionRule()]),
  'orderer.commmon.multichannel': ofOrderer([transitionRule()]),
  // The lines of the block index. Only orderers need them, because a peer's validation lines contain the same information.
  blkstorage: {
    rules: [
      {
        starts: 'Indexing block [blockNum=',
        multiline: true,
        wanted: (_line, _at, state) => state.kind === 'orderer',
        apply: indexed,
      },
    ],
  },
};

const MAX_WRITING = 64;

/** Remembers a block that is being written, because its index entry follows without the channel. */
function noteWriting(state: FabricState, number: number, channel: string): void {
  state.writing = [...state.writing.slice(1 - MAX_WRITING), { number, channel, config: false }];
}

function transitionRule(): Rule {
  return { starts: '[channel: ', has: '] Detected lastConfigSeq transitioning from ', apply: configTransition };
}

/** Fabric 3.x logs a configuration change directly after it has started to write the block. */
function configWritten(entry: Entry, state: FabricState): Outcome {
  const channel = entry.field('channel');
  const last = state.writing.findLast((block) => block.channel === channel);
  if (last !== undefined) {
    markConfig(state, last.number, last.channel);
  }
  return undefined;
}

function configTransition(entry: Entry, state: FabricState): Outcome {
  const match = /^\[channel: ([^\]]+)\] .* setting lastConfigBlockNum from \d+ to (\d+)/.exec(entry.message);
  const number = blockNumberOf(match?.[2]);
  if (match === null || number === undefined) {
    return 'unreadable';
  }
  markConfig(state, number, match[1] as string);
  return undefined;
}

function markConfig(state: FabricState, number: number, channel: string): void {
  state.writing = state.writing.map((block) =>
    block.number === number && block.channel === channel ? { number, channel, config: true } : block,
  );
}

function made(entry: Entry, state: FabricState, stage: 'created' | 'written'): Outcome {
  const number = blockNumberOf(/ block \[(\d+)\]/.exec(entry.message)?.[1]);
  const channel = entry.field('channel');
  if (number === undefined || channel === undefined || channel === '') {
    return 'unreadable';
  }
  if (stage === 'written') {
    noteWriting(state, number, channel);
  }
  const node = numberOf(entry.field('node'));
  return [
    ...seat(entry, state, channel, node),
    makeRecord(entry, state, 'order.block', {
      channel,
      block: { number },
      sender: state.self(),
      stage,
      ...consensusOf(node),
    }),
  ];
}

/**
 * Returns the node's consenter ID, once per channel. Together with the channel configuration, it identifies the node's certificate, even
 * if the log starts after the node's start and the last leader change.
 */
function seat(entry: Entry, state: FabricState, channel: string, node: number | undefined): TraceRecord[] {
  if (node === undefined || !state.isNew(`seat:${channel}/${node}:${state.name}`)) {
    return [];
  }
  return [makeRecord(entry, state, 'node.identity', { channel, sender: state.self(), ...consensusOf(node) })];
}

/** Only a follower that has not heard from its leader asks for pre-votes. A leadership transfer skips them. */
function electionTimeout(entry: Entry, state: FabricState): Outcome {
  state.timedOut.set(entry.field('channel') ?? '', true);
  return undefined;
}

function raftLeader(entry: Entry, state: FabricState): Outcome {
  const leader = numberOf(/^Raft leader changed: \d+ -> (\d+)/.exec(entry.message)?.[1]);
  const channel = entry.field('channel');
  if (leader === undefined || channel === undefined || channel === '') {
    return 'unreadable';
  }
  const hasTimedOut = state.timedOut.has(channel);
  state.timedOut.delete(channel);
  return joinOutcomes(
    makeRecord(entry, state, 'leader.consensus', {
      channel,
      sender: state.self(),
      ...(hasTimedOut && leader === 0 && { stage: 'timeout' }),
      ...consensusOf(numberOf(entry.field('node')), leader),
    }),
    leadership(entry, state, channel, leader !== 0),
  );
}

function leadership(entry: Entry, state: FabricState, channel: string, isThere: boolean): Outcome {
  noteLeader(state, channel);
  const trouble = { event: 'no_leader', channel, error: eventMessage(entry) } as const;
  return isThere ? reportRecovery(entry, state, trouble) : reportProblem(entry, state, trouble);
}

const BFT_WRITTEN = /^Delivering proposal, writing block (\d+) with (\d{1,9}) transactions .* node id (\d+)/;

function bftWritten(entry: Entry, state: FabricState): Outcome {
  const match = BFT_WRITTEN.exec(entry.message);
  const number = blockNumberOf(match?.[1]);
  const node = numberOf(match?.[3]);
  const channel = entry.field('channel');
  if (match === null || number === undefined || channel === undefined || channel === '') {
    return 'unreadable';
  }
  noteWriting(state, number, channel);
  state.overdue.delete(channel);
  if (node !== undefined) {
    state.consenters.set(channel, node);
  }
  return [
    ...seat(entry, state, channel, node),
    makeRecord(entry, state, 'order.block', {
      channel,
      block: { number },
      sender: state.self(),
      stage: 'written',
      tx_count: Number(match[2]),
      ...signersOf(entry.message),
      ...consensusOf(node),
    }),
    ...reachedSigners(entry, state, channel),
  ];
}

function signersOf(message: string): Pick<FtlFields, 'signers'> {
  const numbers = / with signatures from \[([\d ]{1,1000})\]/.exec(message)?.[1]?.split(' ') ?? [];
  // Sorted, because they are logged in the order of their arrival and a store keeps each distinct list once.
  const consenters = numbers.flatMap((text) => numberOf(text) ?? []).toSorted((a, b) => a - b);
  return consenters.length === 0 ? {} : { signers: consenters.map((consenter) => ({ kind: 'orderer', consenter })) };
}

function bftLeader(entry: Entry, state: FabricState): Outcome {
  const leader = numberOf(/(?:current leader: | to )(\d+)(?=\s|$)/.exec(entry.message)?.[1]);
  const channel = entry.field('channel');
  if (leader === undefined || channel === undefined || channel === '') {
    return 'unreadable';
  }
  // Only the new leader logs this message, so the leader's ID is this node's own consenter ID.
  if (entry.message.startsWith('Changing to leader role')) {
    state.consenters.set(channel, leader);
  }
  const view = numberOf(/current view: (\d+)/.exec(entry.message)?.[1]);
  const { consensus } = consensusOf(state.consenters.get(channel), leader);
  return joinOutcomes(
    makeRecord(entry, state, 'leader.consensus', {
      channel,
      sender: state.self(),
      consensus: { ...consensus, ...(view === undefined ? {} : { view }) },
    }),
    leadership(entry, state, channel, true),
  );
}

/** Parses a consenter ID. It has 64 bits in Fabric, but starts at 1. */
const numberOf = blockNumberOf;

function consensusOf(node: number | undefined, leader?: number): { consensus?: { node?: number; leader?: number } } {
  if (node === undefined && leader === undefined) {
    return {};
  }
  return { consensus: { ...(node === undefined ? {} : { node }), ...(leader === undefined ? {} : { leader }) } };
}

/**
 * Returns the transactions of a block. This is the only orderer line with transaction IDs and block number, but it does not contain the
 * channel.
 */
function indexed(entry: Entry, state: FabricState): Outcome {
  const match = /^Indexing block \[blockNum=(\d+), blockHash=\[\]byte\{([0-9a-fx, ]*)\} txOffsets=/.exec(entry.message);
  const number = blockNumberOf(match?.[1]);
  if (match === null || number === undefined) {
    return 'unreadable';
  }
  const writing = state.writing.filter((block) => block.number === number);
  const channel = writing[0]?.channel;
  if (channel === undefined || writing.some((block) => block.channel !== channel)) {
    return undefined;
  }
  const config = writing.some((block) => block.config);
  state.writing = state.writing.filter((block) => block.number !== number);
  const txs: TxRef[] = [];
  // Configuration updates have no transaction ID. The index generates one that is not used anywhere else.
  for (const [, id] of entry.message.matchAll(/^txId=(\S*) locPointer=/gm)) {
    txs.push({ id: config || id === undefined || id === '' ? `block:${number}:${txs.length}` : id });
  }
  const hash = hexOf(match[2] as string);
  return makeRecord(entry, state, 'order.block', {
    channel,
    block: { number, ...(hash === undefined ? {} : { hash }) },
    sender: state.self(),
    stage: 'indexed',
    txs,
  });
}

/** Parses 32 bytes in Go syntax: `0x92, 0x7, …`. */
function hexOf(text: string): string | undefined {
  const bytes = text.split(',').map((byte) => /^0x([0-9a-f]{1,2})$/.exec(byte.trim())?.[1]?.padStart(2, '0'));
  return bytes.length === 32 && bytes.every((byte) => byte !== undefined) ? bytes.join('') : undefined;
}
