import type { NumberRanges } from '#base/numberRanges.ts';
import type { ChannelResults, ChannelVerification, FaultSpan } from '../checkpoints/verificationMarks.ts';
import { blocksOf, examinedBlocks, isIntactElsewhere } from './verifiedBlocks.ts';

/** A copy that is this many blocks behind the others is taken as abandoned, like a file that was imported once. */
const ABANDONED_BLOCKS = 100;

/** Such a block is not the channel's, so replacing it repairs the copy. */
const isAltered = ({ fault }: FaultSpan): boolean => ['data_hash', 'malformed', 'signatures'].includes(fault.kind);

/** The blocks that a copy has delivered altered, and never intact. */
export function alteredBlocks({ faults, copies }: ChannelResults, copy: string): NumberRanges {
  const sound = copies.find(({ name }) => name === copy)?.sound ?? [];
  return blocksOf(faults.filter((span) => span.copy === copy && isAltered(span))).without(sound);
}

/** The faults that still concern the network, the earliest first. An altered block does not if its copy is repaired or abandoned, and it is intact elsewhere. */
export function standingFaults(found: ChannelVerification): FaultSpan[] {
  const newest = examinedBlocks(found).ranges.at(-1)?.[1] ?? 0;
  const inUse = found.copies.filter(({ examined }) => examined.some(([, last]) => last > newest - ABANDONED_BLOCKS));
  const stands = (span: FaultSpan) =>
    !isIntactElsewhere(found, span) ||
    inUse.some(({ name, sound }) => name === span.copy && blocksOf([span]).without(sound).size > 0);
  return found.faults
    .filter((span) => !isAltered(span) || stands(span))
    .toSorted((one, other) => one.first - other.first);
}
