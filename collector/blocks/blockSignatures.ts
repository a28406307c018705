import { hex } from '#base/bytes.ts';
import { ChannelBundle } from '#node/channel/bundle.ts';
import { ChannelError } from '#node/channel/channelError.ts';
import { blockSignatureProblem } from '#node/commit/verifyBlock.ts';
import type { BlockView } from '#node/protos/blockView.ts';
import { configurationNumber } from '#node/protos/configurationNumber.ts';
import type { BlockSignatures } from '#trace/record.ts';
import { printable } from './printable.ts';

/** Configurations are needed for all later blocks of their channel. */
const MOST = 64;
const MAX_REASON = 300;

/** A string says why it cannot be used. */
export type Configuration = ChannelBundle | string;

interface Known {
  readonly channel: string;
  readonly number: number;
  readonly hash: string;
  readonly configuration: Configuration;
  /** The hash of the configuration block under which its signatures were verified. */
  replaces: string | undefined;
  /** The hash of the last block that was verified under it, or its own. */
  lastHash: string;
}

/** @param block a configuration block */
export function configurationOf(block: BlockView): Configuration {
  try {
    return ChannelBundle.fromBlock(block);
  } catch (error) {
    if (!(error instanceof ChannelError)) {
      throw error;
    }
    return error.message;
  }
}

/** Checks the signatures of blocks, and keeps the configurations among them for later ones. */
export class ChannelBundles {
  #known: readonly Known[] = [];

  /** @param own what the block contains, if it is a configuration block */
  check(channel: string, block: BlockView, own: Configuration | null): BlockSignatures {
    const inForce = this.#inForce(channel, block, own);
    const why =
      block.number === 0
        ? 'nobody signs the first block'
        : 'the configuration of the channel was not collected before this block';
    const signatures = signaturesOf(block, inForce?.configuration ?? why);
    const hash = hex(block.hash);
    if (own !== null && signatures.state !== 'invalid') {
      const replaces = signatures.state === 'verified' ? inForce?.hash : undefined;
      this.#keep({ channel, number: block.number, hash, configuration: own, replaces, lastHash: hash });
    } else if (inForce !== undefined && signatures.state === 'verified' && configurationNumber(block) < block.number) {
      inForce.lastHash = hash;
    }
    return signatures;
  }

  #keep(added: Known): void {
    const same = this.#known.find(({ channel, number }) => channel === added.channel && number === added.number);
    if (same === undefined) {
      this.#known = [...this.#known, added].slice(-MOST);
    } else if (same.hash === added.hash) {
      same.replaces ??= added.replaces;
    }
  }

  /** The configuration that the block was created under. */
  #inForce(channel: string, block: BlockView, own: Configuration | null): Known | undefined {
    const earlier = this.#known.filter((one) => one.channel === channel && one.number < block.number);
    const named = earlier.find(({ number, configuration }) =>
      own === null ? number === configurationNumber(block) : sequenceOf(configuration) === sequenceOf(own) - 1,
    );
    // A forged block could name an unknown configuration, or a replaced one that needs fewer signatures.
    const previousHash = hex(block.previousHash);
    return earlier.find(({ lastHash }) => lastHash === previousHash) ?? (named && lastSuccessor(named, earlier));
  }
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
