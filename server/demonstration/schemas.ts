import { z } from 'zod';

export const FaultKind = z
  .enum(['peer_down', 'chaincode_disagrees'])
  .describe(
    '`peer_down` kills a peer. `chaincode_disagrees` lets the clients call a function whose result differs on each peer',
  );
export type FaultKind = z.infer<typeof FaultKind>;

const OfferedFault = z.object({ kind: FaultKind, target: z.string().describe('The name of the peer or chaincode') });
export type OfferedFault = z.infer<typeof OfferedFault>;

const DemonstrationFault = OfferedFault.extend({
  state: z.enum(['broken', 'repairing', 'repair_failed']),
  since: z.iso.datetime(),
  repairAt: z.iso.datetime().describe('When FTL begins the repair by itself'),
});
export type DemonstrationFault = z.infer<typeof DemonstrationFault>;

export const DemonstrationState = z.object({
  phase: z.enum(['starting', 'running', 'stopping']),
  mayBreak: z.boolean().describe('Whether the user may cause and repair faults'),
  offered: z.array(OfferedFault),
  fault: DemonstrationFault.nullable().describe('Faults of `ftl network chaos` are not included'),
});

export const NewFault = z.strictObject({ kind: FaultKind });
