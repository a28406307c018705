import { z } from 'zod';
import { peerSpeeds, SLOWNESS } from '#trace/topology/peerSpeeds.ts';
import type { BlockDetails } from '#trace/block.ts';
import type { UserStore } from '#store/traceStore.ts';
import { channelNotices } from '../names/knownNames.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';
import { jsonOperation } from '../http/operation.ts';

/** Number of blocks that are compared, in all channels together. */
const MAX_BLOCKS = 60;
const MIN_BLOCKS_PER_CHANNEL = 10;
const MAX_CHANNELS = 10;
/** Blocks that are older than the last one by more than this say little about the present. */
const RECENT_MS = 24 * 3600 * 1000;

const Measured = z.object({
  count: z.int(),
  medianUs: z.number().nullable(),
  othersUs: z.number().nullable().describe('Median of the other peers’ medians'),
});
export const PeerSpeedList = z.object({
  from: z.string().nullable().describe('Time of the first compared block'),
  blocks: z.int().describe('Number of compared blocks'),
  items: z.array(
    z.object({
      node: z.string(),
      endorse: Measured.describe('Time from a proposal to its endorsement'),
      commitDelay: Measured.describe('Delay of this peer’s commit after the first peer’s commit'),
      catchUps: z.int().describe('Number of blocks committed while catching up. They do not count as delays'),
      slow: z.array(z.enum(SLOWNESS)),
    }),
  ),
  ...NAME_NOTICES,
});
const PeerSpeedQuery = z.strictObject({ channel: z.string().max(249).optional(), ...STRICT });

export const listPeerSpeeds = jsonOperation({
  id: 'listPeerSpeeds',
  shows: 'records',
  path: '/api/v1/peer-speeds',
  tag: 'network',
  summary: 'How fast each peer endorses and commits, compared with the other peers',
  description: `Compares the last blocks of one day, at most ${MAX_BLOCKS}, and the endorsements since the first of them. \`slow\` lists the stages in which a peer takes at least twice as long as the others: \`endorse\` by 20 ms or more, \`commit\` by 100 ms or more. \`behind\` means that it was catching up for most of the blocks, including the last block. Endorsement also depends on the chaincode functions that are called on a peer.`,
  query: PeerSpeedQuery,
  answer: {
    name: 'PeerSpeedList',
    schema: PeerSpeedList,
    description: 'The peers',
    example: {
      from: '2026-11-21T00:20:43.541870Z',
      blocks: 60,
      items: [
        {
          node: 'Org1MSP/peer0.org1.example.com',
          endorse: { count: 137, medianUs: 3542, othersUs: 3868 },
          commitDelay: { count: 60, medianUs: 241_000, othersUs: 4100 },
          catchUps: 0,
          slow: ['commit'],
        },
      ],
    },
  },
  exampleQuery: 'channel=mychannel',
  async handle({ query }, { store }) {
    const { channel } = query;
    const blocks = await lastBlocks(store, channel);
    const notices = await channelNotices(store, query, blocks.length === 0);
    const from = blocks.flatMap(({ firstSeenAt }) => firstSeenAt ?? []).toSorted()[0] ?? null;
    const { breakdown } = await store.statistics({
      by: ['node'],
      ...(from !== null && { from }),
      ...(channel !== undefined && { channel }),
    });
    return { body: { from, blocks: blocks.length, items: peerSpeeds(blocks, breakdown?.node ?? []), ...notices } };
  },
});

async function lastBlocks(store: UserStore, asked: string | undefined): Promise<readonly BlockDetails[]> {
  const channels = (await store.channels())
    .filter(({ channel, height }) => height > 0 && (asked === undefined || channel === asked))
    .slice(0, MAX_CHANNELS);
  const each = Math.max(MIN_BLOCKS_PER_CHANNEL, Math.floor(MAX_BLOCKS / Math.max(1, channels.length)));
  const blocks: BlockDetails[] = [];
  for (const { channel, height } of channels) {
    for (let number = Math.max(0, height - each); number < height; number++) {
      const block = await store.block(channel, number);
      if (block !== null) {
        blocks.push(block);
      }
    }
  }
  const times = blocks.map(({ firstSeenAt }) => Date.parse(firstSeenAt ?? ''));
  const last = Math.max(...times.filter((time) => !Number.isNaN(time)));
  return blocks.filter((_, n) => last - (times[n] as number) <= RECENT_MS);
}
