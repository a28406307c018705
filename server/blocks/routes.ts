import { cursorBelow } from '#store/core/pages.ts';
import { BlockDetails } from '#trace/block.ts';
import { readHashStart } from '#trace/search/writtenHash.ts';
import { ApiProblem } from '../http/problems.ts';
import { blockChecks } from './blockChecks.ts';
import { BLOCK_DETAILS_EXAMPLE, BLOCK_EXAMPLE } from './examples.ts';
import { given } from '../http/given.ts';
import { channelNotices } from '../names/knownNames.ts';
import { jsonOperation } from '../http/operation.ts';
import { BlockList, BlockListQuery, BlockParams } from './schemas.ts';

export const listBlocks = jsonOperation({
  id: 'listBlocks',
  shows: 'records',
  path: '/api/v1/blocks',
  tag: 'network',
  summary: 'Blocks, newest first',
  description:
    'To get the next page, pass `next` from the response as `cursor`. A page of large blocks may contain fewer blocks than `limit`. With `hash`, a page searches 2,000 blocks, and may be empty although `next` is set.',
  query: BlockListQuery,
  answer: {
    name: 'BlockList',
    schema: BlockList,
    description: 'A page of blocks',
    example: { items: [BLOCK_EXAMPLE], next: null },
  },
  exampleQuery: 'channel=mychannel&limit=10',
  async handle({ query }, { store }) {
    const {
      before,
      cursor = before === undefined ? undefined : cursorBelow(before),
      hash = '',
      strict: _strict,
      ...others
    } = query;
    const page = await store.blocks(given({ ...others, cursor, hash: readHashStart(hash) ?? undefined }));
    return { body: { ...page, ...(await channelNotices(store, query, page.items.length === 0)) } };
  },
});

export const getBlock = jsonOperation({
  id: 'getBlock',
  shows: 'records',
  path: '/api/v1/blocks/{channel}/{number}',
  tag: 'network',
  summary: 'One block with its transactions, its delivery to the peers, and the time when each peer committed it',
  description: 'Durations in microseconds. A field is null if the collected records do not show it.',
  params: BlockParams,
  answer: { name: 'BlockDetails', schema: BlockDetails, description: 'The block', example: BLOCK_DETAILS_EXAMPLE },
  problems: ['block_not_found'],
  exampleParams: { channel: 'mychannel', number: '4' },
  async handle({ params: { channel, number } }, { store }) {
    const block = await store.block(channel, number);
    if (block === null) {
      throw new ApiProblem('block_not_found');
    }
    const before = number === 0 ? null : await store.block(channel, number - 1);
    const previousHashMatches = isSame(block.previousHash, before?.hash ?? null);
    return { body: { ...block, previousHashMatches, ...(await blockChecks(store, block)) }, cache: 'revalidate' };
  },
});

function isSame(a: string | null, b: string | null): boolean | null {
  return a === null || b === null ? null : a === b;
}
