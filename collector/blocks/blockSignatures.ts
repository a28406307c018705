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
  readonly configuration: Configuration;
  readonly isVerified: boolean;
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
    const signatures = signaturesOf(block, this.#inForce(channel, block, own));
    if (own !== null && signatures.state !== 'invalid') {
      this.#keep({ channel, number: block.number, configuration: own, isVerified: signatures.state === 'verified' });
    }
    return signatures;
  }

  #keep(added: Known): void {
    const same = this.#known.find(({ channel, number }) => channel === added.channel && number === added.number);
    if (same === undefined || (added.isVerified && !same.isVerified)) {
      this.#known = [...this.#known.filter((one) => one !== same), added].slice(-MOST);
    }
  }

  /** The configuration that the block was created under, or why its signatures cannot be checked. */
  #inForce(channel: string, block: BlockView, own: Configuration | null): Configuration {
    if (block.number === 0) {
      return 'nobody signs the first block';
    }
    const earlier = this.#known
      .filter((one) => one.channel === channel && one.number < block.number)
      .toSorted((a, b) => b.number - a.number);
    // A forged block could name a replaced configuration that needs fewer signatures, so a later verified one comes first.
    const found = earlier.find(({ number, configuration, isVerified }) => {
      const lead =
        own === null ? number - configurationNumber(block) : sequenceOf(configuration) - (sequenceOf(own) - 1);
      return lead === 0 || (lead > 0 && isVerified);
    });
    return found?.configuration ?? 'the configuration of the channel was not collected before this block';
  }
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
