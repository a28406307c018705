import { NumberRanges } from '#base/numberRanges.ts';
import type { ChannelResults, DoubtSpan, FaultSpan, Span, VerifiedRun } from '#trace/checkpoints/verificationMarks.ts';

export interface Run extends VerifiedRun {
  /** Names its state in the file. */
  readonly key: number;
  /** FTL cannot validate the next block. */
  isEnded?: true;
}

/** A channel's results, and what the verifier needs to continue. It is stored as JSON. */
export interface ChannelProgress extends ChannelResults {
  runs: Run[];
  /** The first block of each range that lacks its configuration, and the number of the configuration block that it names. */
  waiting: { readonly block: number; readonly configuration: number }[];
  /** Whether any block is hashed as Fabric does it. */
  isFabric: boolean;
}

export const noProgress = (): ChannelProgress => ({
  genesis: [],
  runs: [],
  copies: [],
  faults: [],
  doubts: [],
  waiting: [],
  isFabric: false,
});

/** From this length on, a list of spans joins ever more distant ones, so that it stays short. */
const EXACT_SPANS = 40;

function addSpan<T extends Span>(spans: T[], added: T, isAlike: (span: T) => boolean): void {
  const reach = 2 ** Math.max(0, (spans.length - EXACT_SPANS) / 4);
  const near = spans.findLast((one) => isAlike(one) && added.first >= one.first && added.first - one.last <= reach);
  if (near === undefined) {
    spans.push(added);
    return;
  }
  near.last = Math.max(near.last, added.last);
  near.count += added.count;
  near.from = Math.min(near.from, added.from);
  near.to = Math.max(near.to, added.to);
}

export const addFault = ({ faults }: ChannelProgress, added: FaultSpan): void =>
  addSpan(
    faults,
    added,
    ({ fault, copy }) =>
      fault.kind === added.fault.kind && fault.tx?.expected === added.fault.tx?.expected && copy === added.copy,
  );

export const addDoubt = (doubts: DoubtSpan[], added: DoubtSpan): void =>
  addSpan(doubts, added, ({ reason, subject }) => reason === added.reason && subject === added.subject);

/** Returns the position of a copy among those of the channel, and adds it if it is new. */
export function copyIn({ copies }: ChannelProgress, name: string): number {
  const known = copies.findIndex((one) => one.name === name);
  return known >= 0 ? known : copies.push({ name, examined: [], sound: [] }) - 1;
}

export function noteBlock({ copies }: ChannelProgress, copy: number, list: 'examined' | 'sound', number: number): void {
  const ranges = new NumberRanges(copies[copy]![list]);
  ranges.add(number);
  copies[copy]![list] = ranges.ranges;
}
