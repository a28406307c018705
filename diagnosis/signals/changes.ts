import { countUntil } from '#base/countUntil.ts';
import { memoised } from '#base/memoised.ts';
import { type NetworkChange, nodeChanges, TEXTS } from '#trace/changes/networkChanges.ts';
import { containersOf } from './containers.ts';
import { byTime, MINUTE, SECOND } from './time.ts';
import type { Timeline } from './timeline.ts';

/** A change is not connected with a harm, or with another change, that comes later than this. */
export const CHANGE_REACH_MS = 60 * MINUTE;
/** A block that was first seen this long after the next block was requested has been held up on its way. */
const LATE_BLOCK_MS = 10 * SECOND;

export interface Change extends NetworkChange {
  /** The orderers act on an update before the peers commit it. */
  readonly requestedAt?: number;
  /** The next change of the same element. */
  next?: Change;
  /** It restored the value from before the previous change. */
  isUndoing?: boolean;
  isUndone?: boolean;
}

function blockOf(timeline: Timeline, channel: string, wanted: number) {
  const blocks = timeline.blocks(channel);
  const block = blocks[countUntil(blocks, ({ number }) => number < wanted)];
  return block?.number === wanted ? block : undefined;
}

/** Everything that changed in the network, sorted by time. */
export const changesOf = memoised((timeline: Timeline): readonly Change[] => {
  const { network, ledgerChanges } = timeline.evidence;
  // A block has only the time of its request, which may have been signed long before the commit.
  const committed = ledgerChanges.map((change) => {
    const [previous, own, next] = [-1, 0, 1].map((step) => blockOf(timeline, change.channel!, change.block! + step));
    const seen = own?.at ?? change.at;
    const ordered = Math.max(change.at, previous?.at ?? seen, next?.work.requestedAt ?? seen);
    return Object.assign({ requestedAt: change.at }, change, { at: seen - ordered > LATE_BLOCK_MS ? ordered : seen });
  });
  const states = (point: 'node.start' | 'node.identity') =>
    network.factsAt(point).flatMap(({ record }) => {
      const { sender, node_version: release, settings: values = release && [release] } = record.ftl;
      return values
        ? { at: Date.parse(record['@timestamp']), node: timeline.names.ofWriter(record, sender), values }
        : [];
    });
  const images = [...containersOf(timeline).starts.values()].flatMap((own) =>
    nodeChanges(
      'image',
      own.flatMap(({ at, node, role, image }) => (image && role !== 'chaincode' ? { at, node, values: [image] } : [])),
    ),
  );
  const starts = timeline.nodes.flatMap(({ id: node, starts: own }) => {
    const start = { node, element: 'start', name: { node }, text: TEXTS.started({ node: { node } }), words: [] };
    return own.map(({ at }) => Object.assign({ at }, start));
  });
  const logged = [...nodeChanges('release', states('node.start')), ...nodeChanges('settings', states('node.identity'))];
  const all: Change[] = [...committed, ...starts, ...logged, ...images].toSorted(byTime);
  for (const own of Map.groupBy(all, ({ channel, node, element }) => `${channel} ${node} ${element}`).values()) {
    for (const [index, change] of own.slice(1).entries()) {
      const { at, before, after, isUndoing } = own[index]!;
      // A removal does not list the value that it removed.
      const isUndone = before !== after && change.after === before && (change.before ?? after) === after;
      Object.assign(own[index]!, { next: change, isUndone });
      change.isUndoing = isUndone && !isUndoing && change.at - at < CHANGE_REACH_MS;
    }
  }
  return all;
});

/** Whether a message contains a name or a new value of the change as a whole word. */
export const isNamedIn = ({ words }: Change, message: string): boolean =>
  words.some((word) => message.includes(word) && new RegExp(`(?<![\\w.])${RegExp.escape(word)}(?!\\w)`).test(message));
