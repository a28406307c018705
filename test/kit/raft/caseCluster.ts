import {
  type Entry,
  type Message,
  messageOf,
  NO_DATA,
  type Snapshot,
} from '#node/orderer/consensus/raft/core/messages.ts';
import type { Ready } from '#node/orderer/consensus/raft/core/nodeTypes.ts';
import { RaftNode } from '#node/orderer/consensus/raft/core/raftNode.ts';
import { decodeConfChange, decodeMessage, encodeMessage } from '#node/orderer/consensus/raft/core/wire.ts';
import type { CaseCommand } from './caseFile.ts';
import { entryLine, MESSAGE_NAMES, messageLines, progressLine, readyLines, section, stateName } from './caseOutput.ts';

const ELECTION_TICK = 3;
const NOTHING: Ready = { hardState: null, entries: [], snapshot: null, messages: [], committed: [], mustSync: false };

interface CaseNode {
  readonly id: number;
  readonly raft: RaftNode;
  saved: Entry[];
  compacted: number;
  /** The cases assume a snapshot at every applied entry. */
  snapshot: Snapshot;
  shownRole: string;
}

const outcome = (index: number | null) => (index === null ? ['raft proposal dropped'] : []);
const roleLine = ({ leader, role }: RaftNode) => `Lead:${leader} State:${stateName(role)}`;

/** Runs the commands of etcd's case files on the core. Messages pass through the wire format. */
export class CaseCluster {
  readonly #nodes: CaseNode[] = [];
  #network: Message[] = [];
  #isQuiet = false;

  /** @returns the output, or null where the file has turned it off */
  run(command: CaseCommand): readonly string[] | null {
    const lines = this.#execute(command);
    return this.#isQuiet || command.options.get('log-level')?.[0] === 'none' ? null : lines;
  }

  #execute(command: CaseCommand): readonly string[] {
    const { name, words, options } = command;
    const ids = words.map(Number);
    switch (name) {
      case 'log-level':
        this.#isQuiet = words[0] === 'none';
        return [];
      case 'add-nodes':
        for (let count = 0; count < Number(words[0]); count++) {
          this.#addNode(options);
        }
        return [];
      case 'stabilize':
        return this.#stabilize(ids.length === 0 ? this.#nodes : ids.map((id) => this.#node(id)));
      case 'deliver-msgs':
        return [
          ...ids.flatMap((id) => this.#deliver(id, options.get('type')?.[0])),
          ...(options.get('drop') ?? []).flatMap((id) => this.#drop(Number(id))),
        ];
      case 'raft-state':
        return this.#nodes.map(({ id, raft: { role, voters, term, leader } }) => {
          return `${id}: ${stateName(role)} (${voters.includes(id) ? 'Voter' : 'Non-Voter'}) Term:${term} Lead:${leader}`;
        });
      default:
        return this.#executeOn(this.#node(Number(words[0])), command);
    }
  }

  #executeOn(node: CaseNode, { name, words: [, argument = ''], options, input }: CaseCommand): readonly string[] {
    const { raft } = node;
    switch (name) {
      case 'campaign':
        raft.campaign();
        return [];
      case 'forget-leader':
        raft.forgetLeader();
        return [];
      case 'report-unreachable':
        raft.reportUnreachable(Number(argument));
        return [];
      case 'tick-heartbeat':
      case 'tick-election':
        for (let ticks = name === 'tick-election' ? ELECTION_TICK : 1; ticks > 0; ticks--) {
          raft.tick();
        }
        return [];
      case 'set-randomized-election-timeout':
        if (Number(options.get('timeout')?.[0]) !== 2 * ELECTION_TICK - 1) {
          throw new Error('all nodes of a case have the longest election timeout');
        }
        return [];
      case 'propose':
        return outcome(raft.propose(Buffer.from(argument)));
      case 'propose-conf-change':
        return outcome(
          raft.proposeConfChange({ type: input[0] === 'v' ? 'add' : 'remove', nodeId: Number(input.slice(1)) }),
        );
      case 'process-ready':
        return this.#processReady(node);
      case 'status':
        return [...raft.status.progress].map(([id, progress]) => progressLine(id, progress));
      case 'compact':
        node.compacted = Number(argument);
        raft.compact(node.snapshot, node.snapshot.index - node.compacted);
        return logLines(node);
      case 'raft-log':
        return logLines(node);
      case 'send-snapshot': {
        const message = messageOf({
          type: 'snapshot',
          from: node.id,
          to: Number(argument),
          term: raft.term,
          snapshot: node.snapshot,
        });
        this.#network.push(message);
        return messageLines(message);
      }
      default:
        throw new Error(`unknown command ${name}`);
    }
  }

  #node(id: number): CaseNode {
    return this.#nodes[id - 1] as CaseNode;
  }

  #addNode(options: CaseCommand['options']): void {
    const id = this.#nodes.length + 1;
    const index = Number(options.get('index')?.[0] ?? 0);
    const snapshot = { index, term: 1, voters: options.get('voters')?.map(Number) ?? [], data: NO_DATA };
    const raft = new RaftNode(
      {
        id,
        electionTick: ELECTION_TICK,
        heartbeatTick: 1,
        maxBytesPerMessage: Infinity,
        maxInflightMessages: Number(options.get('inflight')?.[0] ?? Infinity),
        random: () => 0.99,
        preVote: options.has('prevote'),
        checkQuorum: options.has('checkquorum'),
        stepDownOnRemoval: options.has('step-down-on-removal'),
      },
      index === 0 ? null : { hardState: { term: 0, vote: 0, commit: index }, snapshot, entries: [] },
    );
    this.#nodes.push({ id, raft, saved: [], compacted: index, snapshot, shownRole: roleLine(raft) });
  }

  #stabilize(nodes: readonly CaseNode[]): readonly string[] {
    const round = [
      ...nodes.flatMap((node) => section(`> ${node.id} handling Ready`, this.#processReady(node))),
      ...nodes.flatMap(({ id }) => section(`> ${id} receiving messages`, this.#deliver(id))),
    ];
    return round.length === 0 ? [] : [...round, ...this.#stabilize(nodes)];
  }

  #processReady(node: CaseNode): readonly string[] {
    const { raft } = node;
    const changedRole = roleLine(raft) === node.shownRole ? null : roleLine(raft);
    node.shownRole = roleLine(raft);
    const ready = raft.ready();
    if (ready === null) {
      // Print a Ready for a change of role, as etcd does. The core reports its role through getters instead.
      return changedRole === null ? [] : readyLines(NOTHING, changedRole);
    }
    if (ready.snapshot !== null) {
      Object.assign(node, { snapshot: ready.snapshot, compacted: ready.snapshot.index, saved: [] });
    }
    node.saved = [...node.saved.filter(({ index }) => index < (ready.entries[0]?.index ?? Infinity)), ...ready.entries];
    this.#network.push(...ready.messages.map((message) => decodeMessage(encodeMessage(message))));
    for (const { type, data, index, term } of ready.committed) {
      const voters = type === 'confChange' ? raft.applyConfChange(decodeConfChange(data)) : raft.voters;
      node.snapshot = { index, term, voters, data: NO_DATA };
      raft.compact(node.snapshot, index - node.compacted);
    }
    raft.advance();
    return readyLines(ready, changedRole);
  }

  #deliver(id: number, name?: string): readonly string[] {
    return this.#take(id, name).flatMap((message) => {
      this.#node(id).raft.step(message);
      return messageLines(message);
    });
  }

  #drop(id: number): readonly string[] {
    return this.#take(id).flatMap((message) =>
      messageLines(message).map((line, at) => (at === 0 ? `dropped: ${line}` : line)),
    );
  }

  #take(id: number, name?: string): readonly Message[] {
    const taken = this.#network.filter(
      ({ to, type }) => to === id && (name === undefined || name === MESSAGE_NAMES[type]),
    );
    this.#network = this.#network.filter((message) => !taken.includes(message));
    return taken;
  }
}

function logLines({ saved, compacted }: CaseNode): readonly string[] {
  const lines = saved.filter(({ index }) => index > compacted).map(entryLine);
  return lines.length > 0 ? lines : [`log is empty: first index=${compacted + 1}, last index=${compacted}`];
}
