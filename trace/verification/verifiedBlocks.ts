import { NumberRanges } from '#base/numberRanges.ts';
import type { ChannelVerification, Span, VerifiedRun } from '../checkpoints/verificationMarks.ts';

export const blocksOf = (spans: readonly Pick<Span, 'first' | 'last'>[]): NumberRanges =>
  new NumberRanges(spans.map(({ first, last }) => [first, last]));

export const unverified = (channel: string): ChannelVerification => ({
  channel,
  genesis: [],
  runs: [],
  copies: [],
  faults: [],
  doubts: [],
  backlog: null,
});

/** The blocks whose hashes, links and orderers' signatures lead back to block 0's configuration. Only block 1 vouches for block 0. */
export const authenticBlocks = ({ runs }: ChannelVerification): NumberRanges =>
  blocksOf(runs.filter(({ isAnchored, last }) => isAnchored && last > 0));

export const isIntactElsewhere = (found: ChannelVerification, span: Span): boolean =>
  blocksOf([span]).without(authenticBlocks(found).ranges).size === 0;

/** The longest run that knows the whole state, and so can confirm validation codes. */
export const wholeRun = ({ runs }: ChannelVerification): VerifiedRun | undefined =>
  runs.filter(({ first }) => first === 0).toSorted((one, other) => other.last - one.last)[0];

/** The blocks that the verifier has seen in any copy. */
export const examinedBlocks = ({ copies }: ChannelVerification): NumberRanges =>
  new NumberRanges(copies.flatMap(({ examined }) => examined));

/** The blocks of which FTL has seen an intact copy with a peer's validation codes. */
export const soundBlocks = ({ copies }: ChannelVerification): NumberRanges =>
  new NumberRanges(copies.flatMap(({ sound }) => sound));
