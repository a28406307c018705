import { z } from 'zod';
import { Change } from '../changes/schemas.ts';

export const MAX_FILE_BYTES = 8 * 1024 * 1024;

const Message = Change.pick({ message: true, translations: true });

export const Preflight = z.object({
  channel: z.string(),
  acceptance: z.enum(['accepted', 'needs_signatures', 'refused', 'unknown']),
  isHarmful: z.boolean().describe('Whether a finding has the severity `harm`. See also `notJudged`'),
  summary: Message,
  changes: z.array(Change),
  findings: z.array(Message.extend({ code: z.string(), severity: z.enum(['refusal', 'info', 'harm', 'warning']) })),
  notJudged: z.array(Message),
});
export type Preflight = z.infer<typeof Preflight>;

export const ReleasePreflight = z.object({
  release: z.string().describe('The release that was asked for. For a line such as `2.5`, its newest known patch'),
  outcome: z
    .enum(['harmful', 'warnings', 'no_harm_found', 'unknown'])
    .describe(
      '`unknown` if FTL does not know the release. Without harm, also if it does not know a release that a node runs, or has no evidence',
    ),
  isHarmful: Preflight.shape.isHarmful,
  summary: Message,
  nodes: z
    .array(z.object({ id: z.string(), role: z.enum(['peer', 'orderer']), release: z.string().nullable() }))
    .describe('The known nodes, except FTL’s own, each with the release that it runs now; null if that is unknown'),
  findings: Preflight.shape.findings,
  fixes: z.array(Message.extend({ kind: z.enum(['security', 'defect']) })).describe('The known faults that would go'),
  notJudged: z.array(Message),
});
export type ReleasePreflight = z.infer<typeof ReleasePreflight>;
