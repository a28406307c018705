import { z } from 'zod';
import { ChannelSummary, LeaderTerm, NodeSummary } from '#trace/topology/summaries.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';

export const NodeList = z.object({ items: z.array(NodeSummary) });

export const ChannelList = z.object({ items: z.array(ChannelSummary) });

export const LeaderList = z.object({ items: z.array(LeaderTerm), ...NAME_NOTICES });
export const LeaderListQuery = z.strictObject({ channel: z.string().max(249).optional(), ...STRICT });
