import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { applyRecorded } from '#fabric/channel/eitherRules.ts';
import { BlockValidator } from '#fabric/validation/blockValidator.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { isConfigBlock, transactionsNotWellFormed } from '#fabric/validation/envelopeForm.ts';
import { olderVerdictText } from '#fabric/validation/ruleSets.ts';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import type { X509Identity } from '#fabric/msp/x509Identity.ts';
import { dialectOf, FABRIC_X_REFUSED, likelyDialectOf, SM3_NOT_CHECKED } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { catching } from '#base/tryOr.ts';
import { EvidenceError } from '../evidenceError.ts';
import { LIMITS, type Part } from '../format.ts';
import { type Configuration, type Signer, signerOf } from './authorities.ts';
import { HeaderChain } from './headerChain.ts';
import type { Report } from './report.ts';
import type { Trust } from './trust.ts';

/** What the bytes of a block show. Whether that proves anything is decided in `ChannelProof`, when all blocks are read. */
export interface CheckedBlock {
  readonly number: number;
  /** It has all its transactions, and they match the hash in its header. */
  readonly isWhole: boolean;
  readonly isConfiguration: boolean;
  /** Null unless the block's signatures satisfy the configuration that the block was made under. */
  readonly signatures: BlockSignatures | null;
  /** The number of the previous configuration block, if the organisations approved this update as that configuration requires. */
  readonly approvedUnder: number | null;
}

export interface BlockSignatures {
  readonly configuration: number;
  readonly signers: readonly Signer[];
  /** False if a CA has certified any of the signers as a client, an administrator or a peer. */
  readonly areOrderers: boolean;
}

/** Checks the blocks of one channel, which must come in order, and reports what is wrong or missing. */
export class ChannelBlocks {
  readonly channel: string;
  readonly headers: HeaderChain;
  readonly checked = new Map<number, CheckedBlock>();
  readonly #report: Report;
  readonly #trust: Trust;
  readonly #validator = new BlockValidator({ isRecorded: true });
  /** The number of the last configuration block, even if FTL cannot read it. */
  #lastConfig = -1;
  #latest: Configuration | null = null;
  #hasDialect = false;

  constructor(channel: string, trust: Trust, report: Report) {
    this.channel = channel;
    this.#report = report;
    this.#trust = trust;
    this.headers = new HeaderChain(channel, report);
  }

  /** The last configuration so far; null if there is none, or if FTL cannot read it. */
  get latest(): Configuration | null {
    return this.#latest;
  }

  /**
   * @returns null if the block is wrong. `under` is the configuration for its transactions, or null if the file does not contain it
   * @throws EvidenceError `too_large`, `fabric_x`
   */
  async add(
    block: BlockView,
    part: Part,
  ): Promise<{ readonly checked: CheckedBlock; readonly under: Configuration | null } | null> {
    const { number } = block;
    const isWhole = part.omitted === undefined || part.omitted.length === 0;
    const isConfiguration = isWhole && isConfigBlock(block);
    if (isConfiguration && block.bytes.length > LIMITS.configurationBytes) {
      throw new EvidenceError(
        'too_large',
        `The configuration in ${part.path} exceeds the limit of ${LIMITS.configurationBytes} bytes.`,
      );
    }
    // Only transactions name a block's channel, so assume the expected channel for a reduced block that has none left.
    const named = block.channel ?? (isWhole ? null : this.channel);
    if (number !== part.number || named !== this.channel) {
      this.#report.fail('wrong_block', `${part.path} contains block ${number} of ${named ?? 'no channel'}.`);
      return null;
    }
    this.#chooseDialect(block);
    if (!(isWhole ? this.#checkData(block) : this.#checkReduction(block, part.omitted ?? []))) {
      return null;
    }
    this.headers.add(block);
    if (this.headers.dialect === 'sm3') {
      this.#report.add('missing', 'sm3', `The blocks of ${this.channel} are ${SM3_NOT_CHECKED}.`);
      const checked = { number, isWhole, isConfiguration, signatures: null, approvedUnder: null };
      this.checked.set(number, checked);
      return { checked, under: null };
    }
    const next = isConfiguration ? this.#bundleOf(block) : null;
    const under = isConfiguration ? this.#predecessorOf(block, next) : this.#configurationOf(block);
    const signatures = number === 0 ? null : await this.#signatures(block, under);
    const isApproved = next !== null && under !== null && (await this.#isApproved(block, under));
    if (isConfiguration) {
      this.#lastConfig = number;
      this.#latest = next === null ? null : { block: number, bundle: next };
    }
    const checked = { number, isWhole, isConfiguration, signatures, approvedUnder: isApproved ? under.block : null };
    this.checked.set(number, checked);
    return { checked, under };
  }

  /** A trusted block, or else the first block, sets the dialect for all, so that a forged block cannot evade its signature check. */
  #chooseDialect(block: BlockView): void {
    if (this.#hasDialect) {
      return;
    }
    this.#hasDialect = true;
    this.headers.dialect = likelyDialectOf(this.#trust.blocks.find(({ channel }) => channel === this.channel) ?? block);
    if (this.headers.dialect === 'fabric_x') {
      throw new EvidenceError('fabric_x', `Block ${block.number} in the file is a block of ${FABRIC_X_REFUSED}.`);
    }
  }

  #checkData(block: BlockView): boolean {
    const matches = dialectOf(block) === this.headers.dialect;
    if (!matches) {
      this.#report.fail('data_hash', `The transactions of block ${block.number} do not match the hash in its header.`);
    }
    // The hash covers the bytes of all transactions, but not where one ends and the next begins.
    const malformed = transactionsNotWellFormed(block);
    if (malformed !== null) {
      this.#report.fail('malformed_block', `Block ${block.number} is malformed: ${malformed}.`);
    }
    return matches && malformed === null;
  }

  /** Refuses a configuration block with omitted transactions. No hash covers what is left, so its configuration could be forged. */
  #checkReduction(block: BlockView, omitted: readonly number[]): boolean {
    const name = `${block.number} of ${this.channel}`;
    if (block.number === 0 || block.envelopes.some(isConfigEnvelope) || lastConfigOf(block) === block.number) {
      this.#report.fail(
        'reduced_configuration',
        `Block ${name} contains a configuration, but the file marks it as reduced, so that its hash is not checked.`,
      );
      return false;
    }
    const empty = block.data.flatMap(({ length }, index) => (length === 0 ? [index] : []));
    if (empty.length !== omitted.length || empty.some((index, at) => index !== omitted[at])) {
      this.#report.fail('malformed_block', `Block ${name} does not match its list of omitted transactions.`);
      return false;
    }
    return true;
  }

  /** The orderers sign which configuration a block was made under. It must be the last one before the block. */
  #configurationOf(block: BlockView): Configuration | null {
    const named = lastConfigOf(block) ?? this.#lastConfig;
    if (named < this.#lastConfig) {
      this.#report.fail(
        'block_signature',
        `Block ${block.number} of ${this.channel} names configuration block ${named}, which block ${this.#lastConfig} has replaced.`,
      );
    }
    return named === this.#lastConfig ? this.#latest : null;
  }

  /** An older configuration is not enough, because it may name orderers and administrators who have lost their rights. */
  #predecessorOf({ number }: BlockView, next: ChannelBundle | null): Configuration | null {
    const before = this.#latest;
    return number > 0 && before !== null && (next === null || before.bundle.sequence + 1 === next.sequence)
      ? before
      : null;
  }

  async #signatures(block: BlockView, configuration: Configuration | null): Promise<BlockSignatures | null> {
    const name = `block ${block.number} of ${this.channel}`;
    try {
      // Limit the bytes to verify, because each signature covers the rest of this metadata.
      if ((block.metadata[0]?.length ?? 0) * block.signatures.length > LIMITS.signedBytes) {
        throw new EvidenceError('too_large', `The signatures of ${name} are larger than any that orderers write.`);
      }
      if (configuration === null) {
        this.#report.add(
          'missing',
          'no_configuration',
          `The signatures of ${name} cannot be checked, because the file has no readable configuration for it.`,
        );
        return null;
      }
      const { satisfiedBy, currentRefusal } = await this.#validator.checkOrderers(block, configuration.bundle);
      this.#reportOlderRules(`The set of the orderers' signatures of ${name}`, currentRefusal);
      const identities = [...new Set(satisfiedBy.map(({ identity }) => identity))];
      const signers = identities.flatMap((one) => signerOf(one, configuration.bundle, this.#trust) ?? []);
      // A policy may be satisfied without any signature, and "all signers are trusted" would then be vacuously true.
      if (signers.length === 0 || signers.length < identities.length) {
        throw new CommitError('block_signature', block.number, 'no member of an organisation signed it');
      }
      return { configuration: configuration.block, signers, areOrderers: identities.every(mayBeOrderer) };
    } catch (error) {
      if (!(error instanceof CommitError || error instanceof ProtoError)) {
        throw error;
      }
      this.#report.fail('block_signature', `The orderers' signatures of ${name} are not valid: ${error.message}`);
      return null;
    }
  }

  #bundleOf(block: BlockView): ChannelBundle | null {
    try {
      const bundle = ChannelBundle.fromBlock(block, { skipsIdemix: true });
      this.#reportOlderRules(`Configuration block ${block.number} of ${this.channel}`, bundle.refusal);
      return bundle;
    } catch (error) {
      if (!(error instanceof ChannelError)) {
        throw error;
      }
      // For example, certificates with SM2 keys.
      this.#report.add(
        'missing',
        'unreadable_configuration',
        `FTL cannot check signatures of ${this.channel} from block ${block.number} on, because it does not support the configuration: ${error.message}`,
      );
      return null;
    }
  }

  /** Nothing in a block says which release ordered it, so the reader must judge whether an older one did. */
  #reportOlderRules(what: string, refusal: Error | null): void {
    if (refusal !== null) {
      this.#report.add(
        'stated',
        'older_rules',
        `${what} is ${olderVerdictText('accepted', 'refuses it', refusal.message)}.`,
      );
    }
  }

  /** Checks that the organisations signed the update as the configuration before requires. */
  async #isApproved(block: BlockView, before: Configuration): Promise<boolean> {
    try {
      const { refusal } = await applyRecorded(before.bundle, (block.envelopes[0] as EnvelopeView).payload.data);
      this.#reportOlderRules(`Configuration block ${block.number} of ${this.channel}`, refusal);
      return true;
    } catch (error) {
      if (!(error instanceof ChannelError)) {
        throw error;
      }
      if (error.code === 'policy_not_satisfied' && before.bundle.mspManager.idemixMspIds.length > 0) {
        this.#report.add(
          'missing',
          'unreadable_configuration',
          `FTL cannot confirm that the organisations approved configuration block ${block.number} of ${this.channel}. The signatures that it checks are not enough, and it does not check anonymous credentials (Idemix) in evidence.`,
        );
      } else if (error.code !== 'unsupported_capability') {
        this.#report.fail(
          'configuration_update',
          `Configuration block ${block.number} of ${this.channel} does not follow from configuration block ${before.block}: ${error.message}`,
        );
      }
      return false;
    }
  }
}

function isConfigEnvelope(envelope: EnvelopeView): boolean {
  return catching(ProtoError, () => envelope.bytes.length > 0 && envelope.channelHeader.typeName === 'CONFIG', false);
}

/** Null if the block does not say, or if its metadata cannot be decoded, which the check of its signatures reports. */
function lastConfigOf(block: BlockView): number | null {
  return catching(ProtoError, () => block.lastConfig, null);
}

/** The role is read from the certificate, which the CA signed, and not from the configuration, which the exporter may have written. */
function mayBeOrderer(identity: MspIdentity): boolean {
  return !(identity as X509Identity).organizationalUnits.some((unit) => ['client', 'admin', 'peer'].includes(unit));
}
