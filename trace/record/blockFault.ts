import { z } from 'zod';

/**
 * What a copy of a block fails:
 * - `data_hash`: its transactions do not match the hash in its header. `malformed`: they are not in the form that orderers write.
 * - `signatures`: the orderers did not sign it as the configuration requires.
 * - `link`: it does not contain the hash of the previous block. `fork`: another block has the same number.
 * - `configuration`: the organisations did not approve its change of the configuration.
 * - `code`: a transaction has another validation code than validation gives.
 * - `copies`: a transaction has another code in another copy.
 */
export const FAULT_KINDS = [
  'data_hash',
  'malformed',
  'signatures',
  'link',
  'fork',
  'configuration',
  'code',
  'copies',
] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

export const BlockFault = z.object({
  kind: z.enum(FAULT_KINDS),
  source: z.string().describe('The node or file that delivered the copy').optional(),
  other: z.string().describe('The source of the block that it was compared with').optional(),
  reason: z.string().describe('What differs, in English').optional(),
  uncheckedFrom: z
    .int()
    .min(0)
    .describe(
      'For `signatures`: no checked signature covers the blocks from this one on, so any of them may be the changed one',
    )
    .optional(),
  tx: z
    .object({
      id: z.string(),
      index: z.int().min(0),
      recorded: z.string().describe('The code in the copy'),
      expected: z
        .string()
        .describe('The code that validation or the other copy gives. `INVALID` stands for any but `VALID`'),
    })
    .describe('For `code` and `copies`')
    .optional(),
});
export type BlockFault = z.infer<typeof BlockFault>;

const NONE: readonly BlockFault[] = [];

/** Releases up to 0.5.0 checked only the orderers' signatures, and stored the result in the block's header. */
export function faultsIn({
  faults,
  signatures,
}: {
  readonly faults?: readonly BlockFault[] | undefined;
  readonly signatures?: { readonly state: string; readonly reason?: string | undefined } | undefined;
}): readonly BlockFault[] {
  return signatures?.state === 'invalid'
    ? [{ kind: 'signatures', ...(signatures.reason && { reason: signatures.reason }) }]
    : (faults ?? NONE);
}
