import { z } from 'zod';
import { HOUR_MS } from '#base/timeUnits.ts';
import { asUtc, given } from '../http/given.ts';
import { jsonOperation } from '../http/operation.ts';
import { Iso } from '../http/schemas.ts';
import { channelNotices } from '../names/knownNames.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';
import { readNodeStates } from './nodeStates.ts';
import { readReachability } from './reachability.ts';
import { NodeStateList, Reachability } from './schemas.ts';

const CHANNEL = { channel: z.string().max(249).optional(), ...STRICT };
const [PEER, ORDERER] = ['Org1MSP/peer0.org1.example.com', 'OrdererMSP/orderer1.example.com'];
const HEIGHTS = [{ channel: 'mychannel', height: 5 }];

export const listNodeStates = jsonOperation({
  id: 'listNodeStates',
  shows: 'records',
  path: '/api/v1/node-states',
  tag: 'network',
  summary: 'Heights, chaincodes and state databases of the nodes at a time',
  query: z.strictObject({ at: Iso.describe('Default: now').optional(), ...CHANNEL }),
  answer: {
    name: 'NodeStateList',
    schema: NodeStateList.extend(NAME_NOTICES),
    description: 'The peers and orderers',
    example: { items: [{ id: PEER, isWorking: true, heights: HEIGHTS, chaincodes: ['basic'], stateDatabase: null }] },
  },
  exampleQuery: 'channel=mychannel',
  async handle({ query }, { store }) {
    const items = await readNodeStates(store, query.at ?? new Date().toISOString(), query.channel);
    return { body: { items, ...(await channelNotices(store, query, true)) } };
  },
});

export const getReachability = jsonOperation({
  id: 'getReachability',
  shows: 'records',
  path: '/api/v1/reachability',
  tag: 'network',
  summary: 'Who reached whom in a time range, by default in the last hour',
  query: z.strictObject({ from: Iso.optional(), to: Iso.optional(), ...CHANNEL }),
  answer: {
    name: 'Reachability',
    schema: Reachability.extend(NAME_NOTICES),
    description: 'The links with evidence from calls, probes or incidents. Any other pair is unknown',
    example: { nodes: [PEER, ORDERER], items: [{ from: PEER, to: ORDERER, state: 'reached' }] },
  },
  exampleQuery: 'channel=mychannel',
  async handle({ query }, { store }) {
    const { channel, to = new Date().toISOString() } = query;
    const from = query.from ?? new Date(Math.max(0, Date.parse(to) - HOUR_MS)).toISOString();
    const found = await readReachability(store, { from: asUtc(from), to: asUtc(to), ...given({ channel }) });
    return { body: { ...found, ...(await channelNotices(store, query, true)) } };
  },
});
