import { LEADER_EXAMPLE, NODE_EXAMPLE } from './examples.ts';
import { channelNotices } from '../names/knownNames.ts';
import { jsonOperation } from '../http/operation.ts';
import { ChannelList, LeaderList, LeaderListQuery, NodeList } from './schemas.ts';

export const listNodes = jsonOperation({
  id: 'listNodes',
  shows: 'records',
  path: '/api/v1/nodes',
  tag: 'network',
  summary: 'Peers, orderers and clients that the records mention',
  answer: { name: 'NodeList', schema: NodeList, description: 'The nodes', example: { items: [NODE_EXAMPLE] } },
  async handle(_input, { store }) {
    return { body: { items: await store.nodes() } };
  },
});

export const listChannels = jsonOperation({
  id: 'listChannels',
  shows: 'records',
  path: '/api/v1/channels',
  tag: 'network',
  summary: 'Channels with their block heights and peers',
  answer: {
    name: 'ChannelList',
    schema: ChannelList,
    description: 'The channels',
    example: {
      items: [{ channel: 'mychannel', height: 5, peers: ['Org1MSP/peer0.org1.example.com'], traces: 31 }],
    },
  },
  async handle(_input, { store }) {
    return { body: { items: await store.channelSummaries() } };
  },
});

export const listLeaders = jsonOperation({
  id: 'listLeaders',
  shows: 'records',
  path: '/api/v1/leaders',
  tag: 'network',
  summary: 'Leaders over time: gossip leaders of organisations, consensus leaders of the ordering service',
  query: LeaderListQuery,
  answer: { name: 'LeaderList', schema: LeaderList, description: 'The terms', example: { items: [LEADER_EXAMPLE] } },
  exampleQuery: 'channel=mychannel',
  async handle({ query }, { store }) {
    const items = await store.leaders(query.channel);
    return { body: { items, ...(await channelNotices(store, query, items.length === 0)) } };
  },
});
