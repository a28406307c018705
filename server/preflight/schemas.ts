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
