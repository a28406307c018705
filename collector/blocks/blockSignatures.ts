import { hex } from '#base/bytes.ts';
import { recovering } from '#base/tryOr.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { blockSignatureProblem } from '#fabric/validation/verifyBlock.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { configurationNumber } from '#fabric/protos/configurationNumber.ts';
import type { BlockSignatures } from '#trace/record/record.ts';
import { printable } from './printable.ts';

/** Few superseded configurations are kept, because they are needed only for the blocks of peers that are behind. */
const MAX_OUTDATED_CONFIGS = 64;
const MAX_CONFIGS = 1024;
const MAX_REASON = 300;

/** A configuration, or a string that says why it cannot be used. */
export type Configuration = ChannelBundle | string;

interface Known {
  readonly channel: string;
  readonly number: number;
  readonly hash: string;
  readonly configuration: Configuration;
  /** The hash of the configuration block under which its signatures were verified. */
  replaces: string | undefined;
  /** The highest block that was verified under this configuration, or else the configuration's own block. */
  last: { readonly number: number; readonly hash: string };
}

/** @param block a configuration block */
export function configurationOf(block: BlockView): Configuration {
  const read = () => ChannelBundle.fromBlock(block, { skipsIdemix: true });
  return recovering(ChannelError, read, (error) => error.message);
}

/** Checks the signatures of blocks, and keeps each configuration for checking later blocks. */
export class ChannelBundles {
  #known: readonly Known[] = [];

  /** @param own the configuration in the block, if it is a configuration block */
  check(channel: string, block: BlockView, own: Configuration | null): BlockSignatures {
    const namedNumber = configurationNumber(block);
    const inForce = this.#inForce(channel, block, own, namedNumber);
    const why =
      block.number === 0
        ? 'nobody signs the first block'
        : 'the configuration of the channel was not collected before this block';
    const signatures = signaturesOf(block, inForce?.configuration ?? why);
    const last = { number: block.number, hash: hex(block.hash) };
    const verifier = signatures.state === 'verified' ? inForce : undefined;
    if (own !== null && signatures.state !== 'invalid') {
      this.#keep({ channel, ...last, configuration: own, replaces: verifier?.hash, last });
    } else if (verifier !== undefined && verifier.last.number < block.number && namedNumber < block.number) {
      verifier.last = last;
    }
    return signatures;
  }

  #keep(added: Known): void {
    const same = this.#known.find(({ channel, number }) => channel === added.channel && number === added.number);
    // A verified configuration replaces an unverified configuration of another chain.
    if (
      same === undefined ||
      (same.hash !== added.hash && same.replaces === undefined && added.replaces !== undefined)
    ) {
      this.#known = withinLimits([...this.#known.filter((one) => one !== same), added]);
    } else if (same.hash === added.hash) {
      same.replaces ??= added.replaces;
    }
  }

  /** The configuration that the block was created under. */
  #inForce(channel: string, block: BlockView, own: Configuration | null, namedNumber: number): Known | undefined {
    const earlier = this.#known.filter((one) => one.channel === channel && one.number < block.number);
    const named = earlier.find(({ number, configuration }) =>
      own === null ? number === namedNumber : sequenceOf(configuration) === sequenceOf(own) - 1,
    );
    // Prefer the hash link, because a forged block could name an unknown configuration, or a replaced one that needs fewer signatures.
    const previousHash = hex(block.previousHash);
    const first = earlier.find(({ last }) => last.hash === previousHash) ?? named;
    return first && lastSuccessor(first, earlier);
  }
}

function withinLimits(all: readonly Known[]): Known[] {
  const newest = new Map<string, number>();
  for (const { channel, number } of all) {
    newest.set(channel, Math.max(number, newest.get(channel) ?? 0));
  }
  const dropped = new Set(
    all.filter(({ channel, number }) => number !== newest.get(channel)).slice(0, -MAX_OUTDATED_CONFIGS),
  );
  return all.filter((one) => !dropped.has(one)).slice(-MAX_CONFIGS);
}

function lastSuccessor(first: Known, all: readonly Known[]): Known {
  const next = all.find(({ replaces }) => replaces === first.hash);
  return next === undefined ? first : lastSuccessor(next, all);
}

function sequenceOf(configuration: Configuration): number {
  return typeof configuration === 'string' ? Number.NaN : configuration.sequence;
}

function signaturesOf(block: BlockView, bundle: Configuration): BlockSignatures {
  if (typeof bundle === 'string') {
    return { state: 'not_checked', reason: printable(bundle.slice(0, MAX_REASON)) };
  }
  const problem = blockSignatureProblem(block, bundle);
  return problem === null
    ? { state: 'verified' }
    : { state: 'invalid', reason: printable(problem.slice(0, MAX_REASON)) };
}
