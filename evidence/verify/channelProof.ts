import { hex } from '#base/bytes.ts';
import { headerHashIn } from '#fabric/protos/blockDialect.ts';
import type { Authorities, Authority, RestOn } from './authorities.ts';
import type { BlockSignatures, ChannelBlocks, CheckedBlock } from './channelBlocks.ts';
import { blocksText, type Report } from './report.ts';
import { isTrustGiven, type Trust } from './trust.ts';

/**
 * Decides which blocks of a channel are authentic. Every proof about a block, a transaction, a period or a node asks this class.
 *
 * A header is authentic if the user trusts that block, if orderers under a CA that the user trusts signed it, if it is signed as an
 * authentic configuration requires, or if the hash of a later authentic header covers it. If the user trusts nothing, the CAs in the file
 * take the place of trusted ones, and the result says so.
 */
export class ChannelProof {
  readonly channel: string;
  readonly #blocks: ChannelBlocks;
  readonly #trust: Trust;
  readonly #authorities: Authorities;
  /** The last authentic header of each unbroken chain, by the chain's first block. */
  readonly #anchors = new Map<number, number>();
  /** The configurations that the user trusts, and those that the organisations approved from there on. */
  readonly #confirmed = new Set<number>();
  /** The first block after block 0 that is not authentic, or does not follow the one before. */
  readonly #firstGap: number;

  constructor(blocks: ChannelBlocks, trust: Trust, authorities: Authorities) {
    this.channel = blocks.channel;
    this.#blocks = blocks;
    this.#trust = trust;
    this.#authorities = authorities;
    for (const trusted of this.#trustedBlocks) {
      const { number } = trusted;
      if (blocks.headers.hashOf(number) === hex(headerHashIn(blocks.headers.dialect, trusted))) {
        this.#anchor(number);
        this.#confirmed.add(number);
      }
    }
    // Repeat until nothing changes: a late block can authenticate an early configuration, which authenticates the blocks signed under it.
    for (let hasGrown = true; hasGrown; ) {
      hasGrown = false;
      for (const { number, signatures } of blocks.checked.values()) {
        if (signatures !== null && !this.#hasAuthenticHeader(number) && this.#counts(signatures)) {
          this.#anchor(number);
          hasGrown = true;
        }
      }
    }
    for (const { number, approvedUnder } of blocks.checked.values()) {
      if (approvedUnder !== null && this.#confirmed.has(approvedUnder) && this.isAuthentic(number)) {
        this.#confirmed.add(number);
      }
    }
    let gap = 1;
    while (this.isUnbroken(gap - 1, gap)) {
      gap++;
    }
    this.#firstGap = gap;
  }

  /** Whether the file has every transaction that was ordered before this block. */
  hasAllBefore(number: number): boolean {
    return number < this.#firstGap;
  }

  /** Whether the file has this block with all its transactions, as the ordering service created it. */
  isAuthentic(number: number): boolean {
    return this.#blocks.checked.get(number)?.isWhole === true && this.#hasAuthenticHeader(number);
  }

  /** Whether all blocks from the first to the last are authentic and form one chain. */
  isUnbroken(first: number, last: number): boolean {
    for (let number = first; number <= last; number++) {
      if (!this.isAuthentic(number)) {
        return false;
      }
    }
    return this.#blocks.headers.links(first, last);
  }

  /** Whether the file or the user knows of a later block. */
  continuesAfter(number: number): boolean {
    return this.#blocks.headers.last > number || this.#trustedBlocks.some((one) => one.number > number);
  }

  /** Whether the CAs of this configuration block may say who a signer is. */
  identifiesSigners(configuration: number): boolean {
    return !isTrustGiven(this.#trust) || this.isAuthentic(configuration);
  }

  /** A function that lists the CAs of the signers whom a proof names. It can outlive the channel's headers. */
  basisOf(configuration: number): RestOn {
    return this.#authorities.under(this.#trustIn(configuration));
  }

  /** Says what is proved about the blocks themselves. */
  report(report: Report): void {
    const { channel } = this;
    const blocks = [...this.#blocks.checked.values()];
    this.#blocks.headers.check();
    for (const trusted of this.#trustedBlocks) {
      const { number } = trusted;
      const found = this.#blocks.headers.hashOf(number);
      if (found !== null && found !== hex(headerHashIn(this.#blocks.headers.dialect, trusted))) {
        report.fail(
          'other_channel',
          `Block ${number} of ${channel} is not the block that you trust, so the file is about another network.`,
        );
      }
    }
    const reduced = blocks.filter(({ isWhole }) => !isWhole).map(({ number }) => number);
    if (reduced.length > 0) {
      const isOne = reduced.length === 1;
      report.add(
        'missing',
        'reduced_block',
        `Transactions were left out of ${isOne ? `block ${reduced[0]}` : blocksText(reduced)} of ${channel}, so nothing proves that the remaining transactions belong to ${isOne ? 'it' : 'them'}.`,
      );
    }
    for (const { number, approvedUnder } of blocks) {
      if (approvedUnder !== null && this.isAuthentic(number) && this.isAuthentic(approvedUnder)) {
        report.add(
          'proved',
          'configuration_update',
          `Configuration block ${number} of ${channel} has the approvals that configuration block ${approvedUnder} requires.`,
        );
      }
    }
    this.#reportSignatures(blocks, report);
  }

  #reportSignatures(blocks: readonly CheckedBlock[], report: Report): void {
    const { channel } = this;
    const proved: { readonly number: number; readonly names: string; readonly isRuleProved: boolean }[] = [];
    const unlinked: number[] = [];
    for (const { number, isWhole, signatures } of blocks) {
      if (signatures === null) {
        continue;
      }
      const { configuration, signers } = signatures;
      const names = signers.map(({ label }) => label).join(', ');
      if (!this.#hasAuthenticHeader(number)) {
        this.#reportUntrusted(`Block ${number} of ${channel} was signed by ${names}`, signatures, report);
        continue;
      }
      const isLinked = this.#blocks.headers.links(configuration, number);
      if (!isLinked && !this.#confirmed.has(configuration)) {
        unlinked.push(number);
      }
      // Even if nothing is proved about this block, its header may be what makes earlier blocks authentic.
      this.#authorities.under(this.#trustIn(configuration), { areOrderers: true })(signers);
      // Require a whole or linked block, because a header does not name its channel, and the same orderers sign for all channels.
      if (isWhole || isLinked) {
        proved.push({ number, names, isRuleProved: this.isAuthentic(configuration) });
      }
    }
    for (const group of Map.groupBy(proved, ({ names, isRuleProved }) => `${isRuleProved}${names}`).values()) {
      const { names, isRuleProved } = group[0] as (typeof proved)[number];
      const [verb, whose] = group.length === 1 ? ['was', 'its'] : ['were', 'their'];
      report.add(
        'proved',
        'block_signed',
        `${blocksText(group.map(({ number }) => number))} of ${channel} ${verb} signed by ${names}${isRuleProved ? `, as ${whose} configuration requires` : ''}.`,
      );
    }
    if (unlinked.length > 0) {
      report.add(
        'stated',
        'configuration_not_linked',
        `${blocksText(unlinked)} of ${channel}: no chain of hashes leads back to the configuration. Only the signers' CAs show that they belong together.`,
      );
    }
  }

  #reportUntrusted(signed: string, { areOrderers }: BlockSignatures, report: Report): void {
    const problem = areOrderers
      ? `${signed}, whose CA is not among those that you trust.`
      : `${signed}, who is not certified as an orderer. Only the first block of the channel, given with --trust, can show that this is allowed.`;
    if (isTrustGiven(this.#trust)) {
      report.fail('untrusted_orderer', problem);
    } else {
      report.add('missing', 'not_an_orderer', problem);
    }
  }

  get #trustedBlocks(): Trust['blocks'] {
    return this.#trust.blocks.filter(({ channel }) => channel === this.channel);
  }

  #counts({ configuration, signers, areOrderers }: BlockSignatures): boolean {
    const areTrusted = !isTrustGiven(this.#trust) || signers.every(({ authority }) => authority.trust === 'confirmed');
    return this.isAuthentic(configuration) || (areOrderers && areTrusted);
  }

  #anchor(number: number): void {
    const start = this.#blocks.headers.startOf(number) as number;
    this.#anchors.set(start, Math.max(number, this.#anchors.get(start) ?? number));
  }

  #hasAuthenticHeader(number: number): boolean {
    const start = this.#blocks.headers.startOf(number);
    return start !== null && (this.#anchors.get(start) ?? -1) >= number;
  }

  #trustIn(configuration: number): Authority['trust'] {
    if (this.#confirmed.has(configuration)) {
      return 'confirmed';
    }
    return isTrustGiven(this.#trust) && this.isAuthentic(configuration) ? 'vouched' : 'unconfirmed';
  }
}
