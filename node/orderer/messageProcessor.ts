import { common } from '@hyperledger/fabric-protos';
import { memoised } from '#base/memoised.ts';
import { encodeSignatureHeader, encodePayload, signPayload } from '#fabric/client/envelope.ts';
import type { SignatureOrigin } from '#fabric/msp/mspIdentity.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { type ConfigEnvelope, decodeConfigEnvelope, encodeConfigEnvelope } from '#fabric/channel/configUpdate.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { type ChannelHeaderView, EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { CreatorCheck } from '#fabric/ordering/creatorCheck.ts';
import { checkMaintenance, INSPECTION_FAILED } from '#fabric/ordering/maintenanceFilter.ts';
import { OrdererError, rejected, asOrdererError, rejecting } from '#fabric/ordering/ordererError.ts';

export type MessageClass = 'normal' | 'config_update' | 'config' | 'unsupported';

export interface MessageProcessorOptions {
  /** Reject messages of clients whose certificate has expired (Fabric, `General.Authentication.NoExpirationChecks` negated). */
  readonly checkExpiration: boolean;
  /** Consensus types that a channel may migrate to. */
  readonly permittedTypes: ReadonlySet<string>;
  readonly now: () => Date;
}

export interface MessageProcessorModules {
  readonly signer: Signer;
  /** The configuration in force. */
  readonly bundle: () => ChannelBundle;
  /** Lets the consenter validate a new configuration. @throws OrdererError */
  readonly checkConsensus: (current: ChannelBundle, next: ChannelBundle) => void;
  /** Lets the next consensus type validate a migration that maintenance mode allows. @throws OrdererError */
  readonly checkMigration?: (current: ChannelBundle, next: ChannelBundle) => void;
}

export interface ConfigCheck {
  /**
   * Whether a BFT leader has proposed the update. All consenters must reach the same result at any time, or no view could finish it. So the
   * check ignores both the clock and the envelope that this orderer would sign, whose size depends on its certificate.
   */
  readonly isProposed?: boolean;
  readonly origin?: SignatureOrigin;
}

/** A message that passed its checks, and the sequence of the configuration that it was checked under. */
export interface ProcessedMessage {
  readonly envelope: EnvelopeView;
  readonly sequence: number;
}

/** Decides which messages a channel accepts, and creates configurations from updates (Fabric, `msgprocessor.StandardChannel`). */
export class MessageProcessor {
  readonly #options: MessageProcessorOptions;
  readonly #modules: MessageProcessorModules;
  readonly #creators = memoised((bundle: ChannelBundle) => new CreatorCheck(bundle, this.#options));

  constructor(options: MessageProcessorOptions, modules: MessageProcessorModules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** Uses only the header. */
  classify({ type }: Pick<ChannelHeaderView, 'type'>): MessageClass {
    switch (type) {
      case common.HeaderType.CONFIG_UPDATE:
        return 'config_update';
      case common.HeaderType.ORDERER_TRANSACTION:
        return 'unsupported';
      case common.HeaderType.CONFIG:
        return 'config';
      default:
        return 'normal';
    }
  }

  /** @returns the sequence of the configuration that it was checked under @throws OrdererError */
  async processNormal(envelope: EnvelopeView, origin: SignatureOrigin = 'internal'): Promise<number> {
    const bundle = this.#modules.bundle();
    const { orderer } = bundle;
    if (orderer?.capabilities.consensusTypeMigration === true && orderer.maintenance) {
      throw new OrdererError('maintenance', 'normal transactions are rejected: maintenance mode');
    }
    await this.#filter(envelope, bundle, origin);
    return bundle.sequence;
  }

  /** @param envelope of type CONFIG_UPDATE @returns the resulting configuration, signed @throws OrdererError */
  async processConfigUpdate(
    envelope: EnvelopeView,
    { isProposed = false, origin = 'internal' }: ConfigCheck = {},
  ): Promise<ProcessedMessage> {
    const bundle = this.#modules.bundle();
    await within('config update for existing channel did not pass initial checks', () =>
      // Time 0 disables the expiry check, because no certificate has expired by then.
      this.#filter(envelope, bundle, origin, isProposed ? 0 : undefined),
    );
    const { proposed, next } = await within(
      `error applying config update to existing channel '${bundle.channelId}'`,
      () => this.#propose(envelope, bundle, origin),
    );
    const config = await this.#signedConfig(bundle.channelId, proposed);
    if (!isProposed) {
      await within('config update for existing channel did not pass final checks', () => this.#filter(config, bundle));
    }
    await within('config update for existing channel did not pass maintenance checks', async () => {
      checkMaintenance({ now: bundle, next, update: envelope.bytes }, this.#options.permittedTypes);
      if (next.orderer?.consensusType !== bundle.orderer?.consensusType) {
        await within(INSPECTION_FAILED, async () => this.#modules.checkMigration?.(bundle, next));
      }
    });
    return { envelope: config, sequence: bundle.sequence };
  }

  /** Checks a configuration again, from the update in it, after the configuration in force has changed. @throws OrdererError */
  async processConfig(envelope: EnvelopeView, check?: ConfigCheck): Promise<ProcessedMessage> {
    let update: Uint8Array | null;
    try {
      update = decodeConfigEnvelope(envelope.payload.data).lastUpdate;
    } catch (cause) {
      throw asOrdererError(cause);
    }
    if (update === null) {
      throw rejected('the configuration has no last update');
    }
    return this.processConfigUpdate(EnvelopeView.fromBytes(update), check);
  }

  async #filter(
    envelope: EnvelopeView,
    bundle: ChannelBundle,
    origin: SignatureOrigin = 'internal',
    now?: number,
  ): Promise<void> {
    const { length } = envelope.payloadBytes;
    if (length === 0) {
      throw new OrdererError('empty_message', 'Message was empty');
    }
    const size = length + envelope.signature.length;
    const max = bundle.orderer?.batchSize.absoluteMaxBytes ?? 0;
    if (size > max) {
      throw new OrdererError('too_large', `message payload is ${size} bytes and exceeds maximum allowed ${max} bytes`);
    }
    await this.#creators(bundle).check(envelope, now ?? this.#options.now().getTime(), origin);
  }

  async #propose(
    envelope: EnvelopeView,
    bundle: ChannelBundle,
    origin: SignatureOrigin,
  ): Promise<{ readonly proposed: ConfigEnvelope; readonly next: ChannelBundle }> {
    const proposed = await bundle.validator.proposeConfigUpdate(envelope.bytes, origin);
    if (proposed.config === null) {
      throw rejected('the update does not result in a configuration');
    }
    const next = ChannelBundle.fromConfig(bundle.channelId, proposed.config);
    checkUsable(next, 'config update is not compatible');
    bundle.validateTransition(next);
    try {
      this.#modules.checkConsensus(bundle, next);
    } catch (error) {
      throw error instanceof OrdererError
        ? error.within('consensus metadata update for channel config update is invalid')
        : error;
    }
    return { proposed, next };
  }

  async #signedConfig(channelId: string, config: ConfigEnvelope): Promise<EnvelopeView> {
    const { signer } = this.#modules;
    const seconds = Math.floor(this.#options.now().getTime() / 1000);
    const channelHeader = new WireWriter()
      .number(1, common.HeaderType.CONFIG)
      .element(3, new WireWriter().number(1, seconds).finish())
      .string(4, channelId)
      .finish();
    const payload = encodePayload(channelHeader, encodeSignatureHeader(signer.identity), encodeConfigEnvelope(config));
    return EnvelopeView.fromBytes(await signPayload(payload, signer));
  }
}

/** Decodes the contents of a CONFIG envelope. @throws ProtoError, ChannelError */
export function configEnvelopeOf(envelope: EnvelopeView): ConfigEnvelope {
  const payload = decodeMessage(common.Payload, envelope.payloadBytes, 'common.Payload');
  return decodeConfigEnvelope(payload.getData_asU8());
}

/**
 * Checks that this orderer supports a configuration.
 * @throws OrdererError `config_rejected`
 */
export function checkUsable(bundle: ChannelBundle, context: string): void {
  if (bundle.orderer === null) {
    throw rejected(`${context}: config does not contain orderer config`);
  }
  rejecting(context, () => bundle.requireSupported('orderer'));
}

async function within<T>(context: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw asOrdererError(error).within(context);
  }
}
