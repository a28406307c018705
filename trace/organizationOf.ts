import type { TraceSummary } from './trace.ts';

/** MSP ID of an identity ID; null for an address or a bare name. */
export function mspIdOf(id: string): string | null {
  const slash = id.indexOf('/');
  return slash > 0 ? id.slice(0, slash) : null;
}

/** The participant that represents the creator if only its organisation is known, as in the logs of peers. */
export const unnamedClient = (mspId: string): string => `${mspId}/client`;

type Started = Pick<TraceSummary, 'creator' | 'participants'>;

/** ID of the creator, or of the participant that represents it; null if there is none. */
export const starterIdOf = ({ creator, participants }: Started): string | null =>
  creator ?? participants.find((id) => id === unnamedClient(mspIdOf(id) ?? '')) ?? null;

/** MSP ID of the organisation that started the transaction; null if unknown. */
export const starterOf = (trace: Started): string | null => mspIdOf(starterIdOf(trace) ?? '');

/** The organisation that may read a transaction's errors. Null after a phantom read, whose error names a key that anybody may have written. */
export const errorOwnerOf = (summary: TraceSummary): string | null =>
  summary.code === 'PHANTOM_READ_CONFLICT' ? null : starterOf(summary);
