import { countUntil } from '#base/countUntil.ts';
import { memoised } from '#base/memoised.ts';
import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import type { NetworkChange } from '#trace/changes/networkChanges.ts';
import {
  changesOfTransition,
  type NodeChange,
  nodeChanges,
  type Statement,
  together,
} from '#trace/changes/nodeChanges.ts';
import { ROLLOUT_PAUSE_MS } from '#trace/settings/transitions.ts';
import { containersOf } from './containers.ts';
import { rolloutsIn } from './nodeSettings.ts';
import { recordOfBlock } from './recordOfBlock.ts';
import { byTime, runsOf } from './time.ts';
import type { Timeline } from './timeline.ts';

/** A change is not connected with a harm, or with another change, that comes later than this. */
export const CHANGE_REACH_MS = 60 * MINUTE_MS;
/** A block that was first seen this long after the next block was requested has been held up on its way. */
const LATE_BLOCK_MS = 10 * SECOND_MS;

export interface Change extends NetworkChange {
  /** The orderers act on an update before the peers commit it. */
  readonly requestedAt?: number;
  /** The next change of the same element. */
  next?: Change;
  /** It restored the value from before the previous change. */
  isUndoing?: boolean;
  isUndone?: boolean;
  /** The changes of the same kind that nodes made at about the same time, including this one. Name, text and nodes cover them all. */
  group?: readonly Change[];
  nodes?: readonly string[];
  /** The record of the transaction that set a key-level policy, or of a node's new settings. */
  readonly record?: string | undefined;
}

function changesOfNodes(timeline: Timeline): (NodeChange & Change)[] {
  const { network } = timeline.evidence;
  const all: (Statement & { node: string })[] = [];
  const add = (node: string, at: number, name: string, value?: string | null, of = '') =>
    value != null && all.push({ node, at, name, of, value });
  timeline.nodes.forEach(({ id, starts }) => starts.forEach(({ at }) => add(id, at, 'start', '')));
  for (const { node, at, role, image } of [...containersOf(timeline).starts.values()].flat()) {
    add(node, at, 'image', role === 'chaincode' ? null : image);
  }
  for (const { record } of [...network.factsAt('node.start'), ...network.factsAt('node.identity')]) {
    const { sender, trait } = record.ftl;
    const [node, at] = [timeline.names.ofWriter(record, sender), Date.parse(record['@timestamp'])];
    add(node, at, 'identity', sender?.name && sender.name === record['service.node.name'] ? sender.pki_id : null);
    // A height is a change only if the node had committed the next block before.
    const committed = trait?.name === 'height' ? blockOf(timeline, trait.of, +trait.value)?.times.get(node) : -Infinity;
    if (trait && (committed ?? at) < at - SECOND_MS) {
      add(node, at, trait.name, trait.value, trait.of);
    }
  }
  return [...Map.groupBy(all.toSorted(byTime), ({ node }) => node)]
    .flatMap(([node, own]) => nodeChanges(node, own))
    .concat(rolloutsIn(timeline).flatMap(({ transitions }) => transitions.flatMap(changesOfTransition)));
}

function blockOf(timeline: Timeline, channel: string, wanted: number) {
  const blocks = timeline.blocks(channel);
  const block = blocks[countUntil(blocks, ({ number }) => number < wanted)];
  return block?.number === wanted ? block : undefined;
}

/** Everything that changed in the network, sorted by time. */
export const changesOf = memoised((timeline: Timeline): readonly Change[] => {
  // A block has only the time of its request, which may have been signed long before the commit.
  const committed = timeline.evidence.ledgerChanges.map((change) => {
    const [previous, own, next] = [-1, 0, 1].map((step) => blockOf(timeline, change.channel!, change.block! + step));
    const seen = own?.at ?? change.at;
    const ordered = Math.max(change.at, previous?.at ?? seen, next?.work.requestedAt ?? seen);
    return Object.assign({ requestedAt: change.at }, change, { at: seen - ordered > LATE_BLOCK_MS ? ordered : seen });
  });
  const ofNodes = changesOfNodes(timeline).toSorted(byTime);
  const all: Change[] = [...committed, ...ofNodes].toSorted(byTime);
  for (const own of Map.groupBy(all, ({ channel, node, element }) => `${channel} ${node} ${element}`).values()) {
    for (const [index, change] of own.slice(1).entries()) {
      const { at, before, after, isUndoing } = own[index]!;
      // A removal does not list the value that it removed.
      const isUndone = before !== after && change.after === before && (change.before ?? after) === after;
      Object.assign(own[index]!, { next: change, isUndone });
      change.isUndoing = isUndone && !isUndoing && change.at - at < CHANGE_REACH_MS;
    }
  }
  const kinds = Map.groupBy(ofNodes, (one) => [one.aspect, one.channel, one.names, !one.isUndoing, isJoin(one)].join());
  for (const own of kinds.values().filter(([first]) => first!.aspect !== 'start')) {
    const pauseMs = own[0]!.aspect === 'release' ? ROLLOUT_PAUSE_MS : MINUTE_MS;
    for (const group of runsOf(own, (a, b) => b.at >= Math.min(a.at + pauseMs, a.next?.at ?? Infinity))) {
      const described = together(group);
      group.forEach((change) => Object.assign(change, described, { group }));
    }
  }
  return all;
});

/** The ID of the record that shows a change of the ledger or of a node's settings. */
export function recordOfChange(timeline: Timeline, change: Change): string | undefined {
  const { channel, block, chaincode, organization, failed, record } = change;
  if (channel === undefined || block === undefined) {
    return record;
  }
  const ofChaincode = organization === undefined ? 'chaincode.definition' : 'chaincode.approval';
  const point = chaincode === undefined ? 'channel.config' : ofChaincode;
  return failed === undefined ? recordOfBlock(timeline, point, channel, block, chaincode) : record;
}

export const isJoin = ({ element, after }: Change): boolean => element === 'channel' && after === 'served';

/** Whether a message contains a name or a new value of the change as a whole word. */
export const isNamedIn = ({ words }: Change, message: string): boolean =>
  words.some((word) => message.includes(word) && new RegExp(`(?<![\\w.])${RegExp.escape(word)}(?!\\w)`).test(message));
