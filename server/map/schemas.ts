import { z } from 'zod';

export const [MAX_CHANNELS, SAMPLE] = [20, 200];

const NodeState = z.object({
  id: z.string(),
  isWorking: z
    .boolean()
    .describe(
      'It wrote a block or passed the probes in the last minute, without an open incident. False proves nothing',
    ),
  heights: z.array(z.object({ channel: z.string(), height: z.int() })).describe(`On up to ${MAX_CHANNELS} channels`),
  chaincodes: z.array(z.string()).describe(`The chaincodes that it endorsed in the last ${SAMPLE} valid transactions`),
  stateDatabase: z.enum(['CouchDB', 'LevelDB']).nullable().describe('Null if unknown'),
});
export type NodeState = z.infer<typeof NodeState>;
export const NodeStateList = z.object({ items: z.array(NodeState) });

/** A later state takes precedence over an earlier state. */
export const LINK_STATES = ['seen', 'reached', 'failed_earlier', 'failed'] as const;

const Link = z.object({
  from: z.string().describe('The caller, or `FTL` for a probe'),
  to: z.string().describe('A node or an address'),
  state: z
    .enum(LINK_STATES)
    .describe(
      '`seen`: a probed peer lists the other as alive, perhaps through a third peer. `failed`: in an incident or probe that lasts until the end of the range',
    ),
  incident: z.string().optional(),
  probe: z.string().optional().describe('The question that failed, with the reason if known'),
});
export type Link = z.infer<typeof Link>;
export const Reachability = z.object({ nodes: z.array(z.string()), items: z.array(Link) });
