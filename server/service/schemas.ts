import { z } from 'zod';

export const Version = z.object({
  version: z.string(),
  api: z.string(),
  recordVersion: z.int(),
  node: z.string(),
  /** Whether the server shows FTL's demonstration, which fails some transactions on purpose. */
  demonstration: z.boolean(),
  /** Set if the demonstration is a running network, which `/api/v1/demonstration` describes, and not a recording. */
  demonstrationNetwork: z.literal(true).optional(),
});

export const Readiness = z.object({ status: z.enum(['OK', 'Service Unavailable']) });
