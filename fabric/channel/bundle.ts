import { common } from '@hyperledger/fabric-protos';
import { catching } from '#base/tryOr.ts';
import type { MspManager } from '#fabric/msp/mspManager.ts';
import { PolicyError } from '#fabric/policy/policyError.ts';
import { type PolicyGroup, PolicyManager } from '#fabric/policy/policyManager.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { CURRENT_RULES, OLDER_RULES, type RuleSet } from '#fabric/validation/ruleSets.ts';
import type { ApplicationSection, ChannelSections, ConsortiumsSection, HashingAlgorithm } from './sections.ts';
import { ApplicationCapabilities, type ChannelCapabilities } from './capabilities.ts';
import { validateTransition } from './validateTransition.ts';
import { ChannelError } from './channelError.ts';
import { type Config, type ConfigGroup, decodeConfig } from './configGroup.ts';
import { type ConfigEnvelope, decodeConfigEnvelope, reading } from './configUpdate.ts';
import { ConfigValidator } from './configValidator.ts';
import type { OrdererSection } from './ordererSection.ts';
import type { MspOptions } from './organizations.ts';
import { readSections } from './sections.ts';

/**
 * All settings of a channel, from one configuration and therefore consistent (Fabric, `channelconfig.Bundle`). Bundles are immutable:
 * `apply` creates the bundle of the next configuration.
 */
export class ChannelBundle {
  readonly channelId: string;
  readonly config: Config;
  readonly mspManager: MspManager;
  /** By path, e.g. `/Channel/Application/Endorsement`. */
  readonly policies: PolicyManager;
  /** Capabilities of the channel itself. The other sections have their own. */
  readonly capabilities: ChannelCapabilities;
  /** Null in a channel without peers (a system channel). */
  readonly application: ApplicationSection | null;
  readonly orderer: OrdererSection | null;
  readonly consortiums: ConsortiumsSection | null;
  /** Consortium that the channel was created from; empty if there was none. */
  readonly consortium: string;
  readonly hashingAlgorithm: HashingAlgorithm;
  readonly blockDataHashingWidth: number;
  /** `host:port` of the whole channel; empty from V3_0 on, because organisations list their own endpoints there. */
  readonly ordererAddresses: readonly string[];
  readonly validator: ConfigValidator;
  /** The rules that its MSPs, policies and updates follow. */
  readonly rules: RuleSet;
  /**
   * Why these rules refuse a configuration that the older rules accept; null if they do not. A ledger with such a configuration must still
   * open, so the refused parts keep their older meaning. Whoever takes a new configuration calls `requireAccepted`.
   */
  readonly refusal: ChannelError | null;
  readonly #options: MspOptions;
  #older: ChannelBundle | null | undefined;

  private constructor(
    channelId: string,
    config: Config,
    sections: ChannelSections,
    { policies, refusal }: CompiledPolicies,
    options: MspOptions,
  ) {
    this.#options = options;
    this.channelId = channelId;
    this.config = config;
    this.mspManager = sections.mspManager;
    this.policies = policies;
    this.capabilities = sections.capabilities;
    this.application = sections.application;
    this.orderer = sections.orderer;
    this.consortiums = sections.consortiums;
    this.consortium = sections.consortium;
    this.hashingAlgorithm = sections.hashingAlgorithm;
    this.blockDataHashingWidth = sections.blockDataHashingWidth;
    this.ordererAddresses = sections.ordererAddresses;
    this.rules = options.rules ?? CURRENT_RULES;
    this.validator = new ConfigValidator(channelId, config, policies, this.rules);
    this.refusal = sections.refusal ?? refusal ?? this.validator.refusal;
  }

  /**
   * Does not check whether the required capabilities are supported: see `requireSupported`.
   * @throws ChannelError
   */
  static fromConfig(channelId: string, config: Config, options: MspOptions = {}): ChannelBundle {
    if (config.channelGroup === null) {
      throw new ChannelError('missing', null, 'the configuration has no channel group');
    }
    const { channelGroup } = config;
    return reading(() => {
      const sections = readSections(channelGroup, options);
      const policies = compiledPolicies(channelGroup, sections.mspManager, options.rules ?? CURRENT_RULES);
      return new ChannelBundle(channelId, config, sections, policies, options);
    });
  }

  /** @param bytes a serialised `common.Config` @throws ChannelError */
  static fromConfigBytes(channelId: string, bytes: Uint8Array): ChannelBundle {
    return ChannelBundle.fromConfig(
      channelId,
      reading(() => decodeConfig(bytes)),
    );
  }

  /** @param bytes a serialised `common.ConfigEnvelope` @throws ChannelError */
  static fromConfigEnvelope(channelId: string, bytes: Uint8Array, options?: MspOptions): ChannelBundle {
    const { config } = decodeConfigEnvelope(bytes);
    if (config === null) {
      throw new ChannelError('missing', null, 'the envelope has no configuration');
    }
    return ChannelBundle.fromConfig(channelId, config, options);
  }

  /** @param envelope of type CONFIG, which names the channel @throws ChannelError */
  static fromEnvelope(envelope: EnvelopeView, options?: MspOptions): ChannelBundle {
    const { channel, type, typeName } = reading(() => envelope.channelHeader);
    if (type !== common.HeaderType.CONFIG) {
      throw new ChannelError('wrong_type', null, `an envelope of type ${typeName} is not a configuration`);
    }
    return ChannelBundle.fromConfigEnvelope(
      channel,
      reading(() => envelope.payload.data),
      options,
    );
  }

  /** @param block a configuration block @throws ChannelError */
  static fromBlock(block: BlockView, options?: MspOptions): ChannelBundle {
    const [envelope] = block.envelopes;
    if (envelope === undefined) {
      throw new ChannelError('missing', null, `block ${block.number} is empty`);
    }
    return ChannelBundle.fromEnvelope(envelope, options);
  }

  /** Increases by one with each update. */
  get sequence(): number {
    return this.config.sequence;
  }

  /** The same configuration as releases with the older rules read it; null if they refuse it. Only for readers of recorded ledgers. */
  get underOlderRules(): ChannelBundle | null {
    if (this.#older === undefined) {
      this.#older = catching(ChannelError, () => this.under(OLDER_RULES), null);
    }
    return this.#older;
  }

  /** The same configuration under other rules. @throws ChannelError */
  under(rules: RuleSet): ChannelBundle {
    return ChannelBundle.fromConfig(this.channelId, this.config, { ...this.#options, rules });
  }

  /** The capabilities that decide how transactions are validated. A channel without peers has none. */
  get applicationCapabilities(): ApplicationCapabilities {
    return this.application?.capabilities ?? new ApplicationCapabilities([]);
  }

  /** Whether blocks may be signed in the BFT form, which identifies consenters by number. */
  get isBft(): boolean {
    return this.capabilities.consensusTypeBft;
  }

  /** Serialised identity of the consenter that a block's signature identifies by number; null if there is none. */
  consenterIdentity(id: number): Uint8Array | null {
    return this.orderer?.consenterIdentity(id) ?? null;
  }

  /**
   * A node must stop at a capability that it does not support. A peer must support the capabilities of the channel and of the application,
   * and an orderer those of the channel and of the orderer section.
   * @throws ChannelError `unsupported_capability`; `missing` if a peer's channel has no application section
   */
  requireSupported(node: 'peer' | 'orderer'): void {
    if (node === 'orderer') {
      this.orderer?.capabilities.requireSupported();
    }
    this.capabilities.requireSupported();
    if (node === 'orderer') {
      return;
    }
    if (this.application === null) {
      throw new ChannelError('missing', '[Group] /Channel/Application', 'the configuration has no application section');
    }
    this.application.capabilities.requireSupported();
  }

  /** @throws ChannelError the `refusal` */
  requireAccepted(): void {
    if (this.refusal !== null) {
      throw this.refusal;
    }
  }

  /**
   * Checks that another configuration is accepted, and may follow this one by the rules that no signature can override.
   * @throws ChannelError `section_removed`, `section_added`, `consensus_type_changed`, `endpoints_missing`, `msp_id_changed`; its `refusal`
   */
  validateTransition(next: ChannelBundle): void {
    next.requireAccepted();
    validateTransition(this, next);
  }

  /**
   * The bundle that results from a configuration transaction, with a peer's checks: the transaction's update leads from the current
   * configuration to the new one, which is valid, may follow the current one, and requires only supported capabilities.
   * @param envelope a `common.ConfigEnvelope`, serialised or decoded
   * @throws ChannelError
   */
  async apply(envelope: Uint8Array | ConfigEnvelope): Promise<ChannelBundle> {
    const decoded = envelope instanceof Uint8Array ? decodeConfigEnvelope(envelope) : envelope;
    await this.validator.validate(decoded);
    const next = ChannelBundle.fromConfig(this.channelId, decoded.config as Config, this.#options);
    this.validateTransition(next);
    next.requireSupported('peer');
    return next;
  }
}

interface CompiledPolicies {
  readonly policies: PolicyManager;
  readonly refusal: ChannelError | null;
}

function compiledPolicies(group: ConfigGroup, msps: MspManager, rules: RuleSet): CompiledPolicies {
  const compile = (under: RuleSet) => PolicyManager.fromGroup(policyGroup(group), msps, 'Channel', under);
  try {
    return { policies: compile(rules), refusal: null };
  } catch (cause) {
    if (!(cause instanceof PolicyError)) {
      throw cause;
    }
    const policies = catching(PolicyError, () => compile(OLDER_RULES), null);
    const words = cause.words && `initializing policymanager failed: ${cause.words}`;
    const refusal = new ChannelError('bad_policy', null, cause.message, { cause, words, isNewRule: policies !== null });
    if (policies === null) {
      throw refusal;
    }
    return { policies, refusal };
  }
}

function policyGroup(group: ConfigGroup): PolicyGroup {
  const policies = new Map<string, common.ConfigPolicy>();
  for (const [name, { policy }] of group.policies) {
    const message = new common.ConfigPolicy();
    if (policy !== null) {
      const content = new common.Policy();
      content.setType(policy.type);
      content.setValue(policy.value);
      message.setPolicy(content);
    }
    policies.set(name, message);
  }
  return {
    policies,
    groups: new Map(Array.from(group.groups, ([name, below]) => [name, policyGroup(below)])),
  };
}
