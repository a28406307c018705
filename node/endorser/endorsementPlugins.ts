import { getOrMake } from '#base/getOrMake.ts';
import { rememberSignature } from '#fabric/crypto/ownSignatures.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import type { SignedProposalMessage } from '#fabric/protos/proposalMessages.ts';
import { EndorserError, prefixed } from './endorserError.ts';

/** The endorsement in a proposal response. */
export interface Endorsement {
  /** Serialised `msp.SerializedIdentity`. */
  readonly endorser: Uint8Array;
  readonly signature: Uint8Array;
  /** The payload that was signed. A plugin may change the payload that it receives. */
  readonly payload: Uint8Array;
}

/** Decides whether and how a simulated transaction is endorsed (Fabric, core/handlers/endorsement/api). */
export interface EndorsementPlugin {
  /**
   * @param payload a serialised `protos.ProposalResponsePayload`
   * @throws any error if it does not endorse; the client receives the message
   */
  endorse(payload: Uint8Array, proposal: SignedProposalMessage): Promise<Endorsement>;
}

export interface EndorsementContext {
  /** Provides state through `channel.query()` and private data through `channel.transientStore`. */
  readonly channel: PeerChannel;
  /** The peer's signer. */
  readonly signer: Signer;
}

/** Creates a channel's plugin when it is first needed. */
export type EndorsementPluginFactory = (context: EndorsementContext) => EndorsementPlugin | Promise<EndorsementPlugin>;

/** Fabric's `escc`: the peer signs the payload and its own identity. */
export const defaultEndorsement: EndorsementPluginFactory = ({ signer }) => ({
  async endorse(payload) {
    // Signs on this thread, because a signature takes 25 µs, and handing it to another thread would add 50%.
    const signed = Buffer.concat([payload, signer.identity]);
    const signature = await signer.signInline(signed);
    rememberSignature(signer, signed, signature);
    return { endorser: signer.identity, signature, payload };
  },
});

/** Plugins by their name in chaincode definitions, one instance for each channel. */
export class EndorsementPlugins {
  readonly #factories: ReadonlyMap<string, EndorsementPluginFactory>;
  readonly #signer: Signer;
  readonly #made = new WeakMap<PeerChannel, Map<string, Promise<EndorsementPlugin>>>();

  /** @param options.custom plugins in addition to `escc`, which they may replace */
  constructor(
    options: { readonly custom?: Readonly<Record<string, EndorsementPluginFactory>> },
    modules: { readonly signer: Signer },
  ) {
    this.#factories = new Map([['escc', defaultEndorsement], ...Object.entries(options.custom ?? {})]);
    this.#signer = modules.signer;
  }

  /** @throws EndorserError `plugin` */
  async endorse(
    name: string,
    channel: PeerChannel,
    payload: Uint8Array,
    proposal: SignedProposalMessage,
  ): Promise<Endorsement> {
    try {
      const plugin = await this.#plugin(name, channel);
      return await plugin.endorse(payload, proposal);
    } catch (error) {
      throw prefixed('endorsing with plugin failed', error, 'plugin');
    }
  }

  #plugin(name: string, channel: PeerChannel): Promise<EndorsementPlugin> {
    const ofChannel = getOrMake(this.#made, channel, () => new Map());
    let made = ofChannel.get(name);
    if (made === undefined) {
      made = this.#make(name, channel).catch((error: unknown) => {
        throw prefixed(`plugin with name ${name} could not be used`, error, 'plugin');
      });
      ofChannel.set(name, made);
      // A failed initialisation is retried by the next call. Calls that already wait for it get the error.
      made.catch(() => ofChannel.delete(name));
    }
    return made;
  }

  async #make(name: string, channel: PeerChannel): Promise<EndorsementPlugin> {
    const factory = this.#factories.get(name);
    if (factory === undefined) {
      throw new EndorserError('plugin', `plugin with name ${name} wasn't found`);
    }
    return factory({ channel, signer: this.#signer });
  }
}
