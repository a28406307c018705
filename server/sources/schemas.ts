import { z } from 'zod';
import { Translations } from '#trace/trace.ts';
import { ProbeState } from '#trace/record/probe.ts';

const Sentence = z.object({ message: z.string(), translations: Translations.optional() });

const Coverage = z.object({
  state: z.enum(['read', 'lacking', 'none']).describe('`none`: there is nothing to read, or it is not known yet'),
  step: Sentence.nullable().describe('How to add this data, if it is missing'),
});

export const SourceList = z.object({
  sources: z
    .array(z.object({ source: z.string(), name: z.string(), problems: z.array(Sentence) }))
    .describe('The sources of the running collectors that discover nodes. Empty for limited accounts'),
  probed: ProbeState.shape.nodes.describe('The latest answers to `--probe`. Absent if no node is probed').optional(),
  probeGaps: z
    .array(Sentence)
    .describe(
      'Which nodes `--probe` leaves out or may not have found, and why. Absent if none, and for limited accounts',
    )
    .optional(),
  nodes: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      msp: z.string().nullable(),
      kind: z.enum(['peer', 'orderer', 'ca', 'couchdb', 'chaincode']),
      isExternal: z.boolean().describe('FTL knows this node only from other organisations’ nodes'),
      log: Coverage.extend({ lastRecordAt: z.string().nullable() }),
      blocks: Coverage.extend({
        channels: z.array(z.string()).describe('The node’s channels whose blocks FTL reads, from any node'),
      }),
      metrics: Coverage,
      container: z.object({ name: z.string(), image: z.string(), isRunning: z.boolean() }).nullable(),
    }),
  ),
});
export type SourceList = z.infer<typeof SourceList>;
export type NodeSources = SourceList['nodes'][number];
export type Coverage = z.infer<typeof Coverage>;
