import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { BlockFault } from '../record/blockFault.ts';

/** Each verifier keeps one checkpoint for each channel. It holds ranges and exceptions, so its size does not depend on the ledger's length. */
export const VERIFICATION_PREFIX = 'verification:';
export const verificationKey = (channel: string, verifier: string): string =>
  `${VERIFICATION_PREFIX}${channel}@${verifier}`;

const Ranges = z.array(z.tuple([z.int(), z.int()]).readonly()).readonly();

/** `count` blocks or transactions among the blocks `first` to `last`. The times, in milliseconds, enclose those that their clients wrote. */
const Span = z.object({ first: z.int(), last: z.int(), count: z.int(), from: z.number(), to: z.number() });
export type Span = z.infer<typeof Span>;

/** Of transactions. `fabric/verification/judgeBlock.ts` explains them. */
export const CODE_DOUBTS = ['plugin', 'expired_keys', 'disputed', 'other_code'] as const;
/**
 * Of blocks.
 * - `metadata`: an entry that nobody signs, such as the commit hash, does not fit. `commit_hashes`: those of two copies differ.
 * - `surplus_signature`: a signature that is not needed is invalid.
 * - `unreadable`: the source is damaged here. `order`: a ledger file has an earlier block here.
 * - `restored`: the configuration came as JSON, so its hash cannot be computed.
 * - `sm3`: the build uses Chinese national cryptography. `unsupported`: FTL cannot use the configuration, or read a transaction.
 */
export const BLOCK_DOUBTS = [
  'metadata',
  'commit_hashes',
  'surplus_signature',
  'unreadable',
  'order',
  'restored',
  'sm3',
  'unsupported',
] as const;

export const DoubtSpan = Span.extend({
  reason: z.enum([...CODE_DOUBTS, ...BLOCK_DOUBTS]),
  /** The chaincode for `plugin` and `expired_keys`, the error for `unsupported`, and otherwise the source, if any. */
  subject: z.string(),
});
export type DoubtSpan = z.infer<typeof DoubtSpan>;

export const FaultSpan = Span.extend({
  /** The first one, which is in the block `first`. The others are alike, and come from the same copy. */
  fault: BlockFault,
  copy: z.string(),
});
export type FaultSpan = z.infer<typeof FaultSpan>;

/** Blocks that were validated in their order. Only a run from block 0 on can confirm validation codes. */
export const VerifiedRun = z.object({
  first: z.int(),
  last: z.int(),
  /** The hash of the last block. */
  hash: z.string(),
  /** Whether its configuration follows from block 0. */
  isAnchored: z.boolean(),
  doubts: z.array(DoubtSpan),
});
export type VerifiedRun = z.infer<typeof VerifiedRun>;

/** The ledger of one node, or the files of one folder. */
export const LedgerCopy = z.object({
  name: z.string(),
  examined: Ranges,
  /** The intact blocks that have a peer's validation codes, and that agree with the earlier copies. */
  sound: Ranges,
});
export type LedgerCopy = z.infer<typeof LedgerCopy>;

export const ChannelResults = z.object({
  /** The hashes of block 0. Several mean that networks with the same channel name were mixed. */
  genesis: z.array(z.string()),
  runs: z.array(VerifiedRun),
  copies: z.array(LedgerCopy),
  faults: z.array(FaultSpan),
  doubts: z.array(DoubtSpan),
});
export type ChannelResults = z.infer<typeof ChannelResults>;

export const VerificationMark = ChannelResults.extend({
  /** The blocks that wait for the verifier, and since when the oldest does. Null if none waits. */
  backlog: z.object({ blocks: z.int(), since: z.number() }).nullable(),
  /** Milliseconds. When the mark was saved. */
  at: z.number(),
});
export type VerificationMark = z.infer<typeof VerificationMark>;

/** What all verifiers of a store have found in a channel. */
export interface ChannelVerification extends ChannelResults {
  readonly channel: string;
  /** Null unless a verifier is at work. */
  readonly backlog: VerificationMark['backlog'];
}

interface CheckpointReader {
  checkpoints(prefix: string): Promise<ReadonlyMap<string, string>>;
}

/** A verifier whose mark is this old has stopped. */
const STALLED_MS = 120_000;

export async function readVerification(store: CheckpointReader, now = Date.now()): Promise<ChannelVerification[]> {
  const marks = [...(await store.checkpoints(VERIFICATION_PREFIX))].flatMap(([key, text]) => {
    const mark = VerificationMark.safeParse(tryParseJson(text)).data;
    return mark === undefined
      ? []
      : Object.assign(mark, { channel: key.slice(VERIFICATION_PREFIX.length, key.lastIndexOf('@')) });
  });
  return Array.from(
    Map.groupBy(marks, ({ channel }) => channel),
    ([channel, all]) => ({
      channel,
      genesis: [...new Set(all.flatMap(({ genesis }) => genesis))],
      runs: all.flatMap(({ runs }) => runs).toSorted((one, other) => one.first - other.first || other.last - one.last),
      copies: Array.from(
        Map.groupBy(
          all.flatMap(({ copies }) => copies),
          ({ name }) => name,
        ),
        ([name, same]) => ({
          name,
          examined: same.flatMap(({ examined }) => examined),
          sound: same.flatMap(({ sound }) => sound),
        }),
      ),
      faults: longestOfEach(
        all.flatMap(({ faults }) => faults),
        ({ fault, copy }) => `${fault.kind} ${fault.tx?.expected} ${copy}`,
      ),
      doubts: longestOfEach(
        all.flatMap(({ doubts }) => doubts),
        ({ reason, subject }) => `${reason} ${subject}`,
      ),
      backlog: all.find(({ backlog, at }) => backlog !== null && now - at < STALLED_MS)?.backlog ?? null,
    }),
  );
}

/** A verifier that has lost its file finds the same again. */
function longestOfEach<T extends Span>(spans: readonly T[], nameOf: (span: T) => string): T[] {
  const sorted = spans.toSorted((one, other) => one.first - other.first || other.last - one.last);
  return Array.from(Map.groupBy(sorted, (span) => `${span.first} ${nameOf(span)}`).values(), ([longest]) => longest!);
}

/** The verifiers that have reported to the store, each with the number of the last fault whose record is stored. */
export async function storedVerifiers(store: CheckpointReader): Promise<Map<string, number>> {
  const prefix = verificationKey('', '');
  const marks = [...(await store.checkpoints(VERIFICATION_PREFIX))].filter(([key]) => key.startsWith(prefix));
  return new Map(marks.map(([key, last]) => [key.slice(prefix.length), Number(last)]));
}
