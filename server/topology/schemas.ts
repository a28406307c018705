import { z } from 'zod';
import { Identity } from '#trace/record/identity.ts';
import { NodeEvent } from '#trace/record/nodeEvents.ts';
import { STREAM_FAULTS } from '#trace/record/record.ts';
import { HIDDEN_OF_NODES } from '#trace/visibility.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';

export const Node = Identity.extend({
  pkiId: z.string().nullable(),
  firstSeenAt: z.string().nullable(),
  lastSeenAt: z.string().nullable(),
  starts: z.array(z.string()),
  addresses: z
    .array(z.object({ address: z.string(), firstSeenAt: z.string(), lastSeenAt: z.string() }))
    .describe('Addresses at which the node listened, oldest first'),
  observed: z.boolean(),
  channels: z.array(z.object({ channel: z.string(), height: z.int() })),
  streamBreaks: z.array(
    z.object({
      kind: z.enum(['missing', 'altered']),
      stream: z.string(),
      from: z.int(),
      to: z.int(),
      since: z.string(),
      until: z.string(),
      told: z.boolean(),
      fault: z.enum(STREAM_FAULTS).nullable(),
      record: z.string(),
    }),
  ),
  events: z.array(NodeEvent),
  hidden: z
    .array(z.enum(HIDDEN_OF_NODES))
    .describe(
      'Present if the user may not see these facts about the node. The fields are then empty or null, and `addresses` has only the latest. `monitoring` stands for health, metrics, log specification and alerts',
    )
    .optional(),
});
export const NodeList = z.object({ items: z.array(Node) });

export const Channel = z.object({ channel: z.string(), height: z.int(), peers: z.array(z.string()), traces: z.int() });
export const ChannelList = z.object({ items: z.array(Channel) });

export const Leader = z.object({
  channel: z.string(),
  kind: z.enum(['gossip', 'consensus']),
  msp: z.string().nullable(),
  node: z.string(),
  from: z.string(),
  to: z
    .string()
    .nullable()
    .describe(
      'Null if the term has not ended. For a consensus leader that stopped responding, the time when its followers stopped hearing from it',
    ),
});
export const LeaderList = z.object({ items: z.array(Leader), ...NAME_NOTICES });
export const LeaderListQuery = z.strictObject({ channel: z.string().max(249).optional(), ...STRICT });
