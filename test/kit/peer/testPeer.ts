import { rm, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { peer } from '@hyperledger/fabric-protos';
import type { ChaincodeDefinitionSource, EndorsementInfo } from '#node/chaincode/chaincodeSupport.ts';
import type { ValidationPlugins } from '#fabric/validation/policies/validationPlugins.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { AccessChecks } from '#node/endorser/accessChecks.ts';
import { ProposalChaincodeCaller } from '#node/endorser/chaincodeCaller.ts';
import { Endorser, type EndorserModules, type EndorserOptions } from '#node/endorser/processProposal.ts';
import { SystemChaincodes } from '#node/endorser/systemChaincodes.ts';
import { Cscc } from '#node/endorser/system/cscc.ts';
import { Qscc } from '#node/endorser/system/qscc.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import type { QueryExecutor } from '#node/ledger/simulator/queryExecutor.ts';
import type { X509Msp } from '#fabric/msp/x509Msp.ts';
import { AccessControl } from '#node/peer/accessControl.ts';
import type { PeerChannels } from '#node/peer/peerChannel.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { NO_TRACER, type Tracer } from '#node/tracing/tracer.ts';
import { InProcessChaincodes } from './inProcessChaincodes.ts';
import { TestPeerChannel } from './testPeerChannel.ts';

/** Reads chaincode definitions from the committed blocks. The test sets which package runs each chaincode. */
export class TestDefinitions implements ChaincodeDefinitionSource {
  readonly packages = new Map<string, string>();

  async endorsementInfo(_channelId: string, name: string, query: QueryExecutor): Promise<EndorsementInfo | null> {
    const sequence = await query.getState('_lifecycle', `namespaces/fields/${name}/Sequence`);
    const field = await query.getState('_lifecycle', `namespaces/fields/${name}/EndorsementInfo`);
    if (sequence === null || field === null) {
      return null;
    }
    const data = decodeMessage(peer.lifecycle.StateData, field, 'lifecycle.StateData').getBytes_asU8();
    const info = decodeMessage(peer.lifecycle.ChaincodeEndorsementInfo, data, 'lifecycle.ChaincodeEndorsementInfo');
    return {
      version: info.getVersion(),
      enforceInit: info.getInitRequired(),
      packageId: this.packages.get(name) ?? null,
      endorsementPlugin: info.getEndorsementPlugin(),
    };
  }
}

export interface TestPeerOptions extends Partial<EndorserOptions> {
  readonly signer: Signer;
  readonly localMsp: X509Msp;
  readonly tracer?: Tracer;
  readonly validationPlugins?: ValidationPlugins;
  /** Replaces the real access checks. */
  readonly access?: AccessChecks;
  readonly modules?: Partial<EndorserModules>;
}

/** An endorser with channels, in a temporary folder that is deleted with it. */
export class TestPeer implements PeerChannels, AsyncDisposable {
  readonly joiningFromSnapshot = null;
  readonly chaincodes = new InProcessChaincodes();
  readonly definitions = new TestDefinitions();
  readonly endorser: Endorser;
  readonly #folder: string;
  readonly #validationPlugins: ValidationPlugins;
  readonly #channels = new Map<string, TestPeerChannel>();

  private constructor(folder: string, options: TestPeerOptions) {
    this.#folder = folder;
    this.#validationPlugins = options.validationPlugins ?? {};
    const access: AccessChecks = options.access ?? new AccessControl({ localMsp: options.localMsp });
    const { chaincodes, definitions } = this;
    const systemChaincodes = new SystemChaincodes([
      new Cscc({ channels: this, access }),
      new Qscc({ channels: this, access }),
    ]);
    const tracer = options.tracer ?? NO_TRACER;
    const modules: EndorserModules = {
      channels: this,
      localMsp: options.localMsp,
      access,
      signer: options.signer,
      systemChaincodes,
      definitions,
      chaincodes,
      tracer,
      ...options.modules,
    };
    chaincodes.caller = new ProposalChaincodeCaller({ ...modules, chaincodes: () => chaincodes });
    const implicitCollections = { mspId: options.signer.mspId };
    this.endorser = new Endorser({ implicitCollections, ...options }, modules);
  }

  static async open(options: TestPeerOptions): Promise<TestPeer> {
    return new TestPeer(await mkdtemp(join(tmpdir(), 'ftl-endorser-')), options);
  }

  channel(channelId: string): TestPeerChannel | null {
    return this.#channels.get(channelId) ?? null;
  }

  list(): readonly string[] {
    return [...this.#channels.keys()].toSorted();
  }

  async join(genesis: BlockView): Promise<TestPeerChannel> {
    const channelId = genesis.channel as string;
    if (this.#channels.has(channelId)) {
      throw new Error(
        `cannot create ledger from genesis block: ledger [${channelId}] already exists with state [ACTIVE]`,
      );
    }
    const channel = await TestPeerChannel.open(this.#folder, channelId, this.#validationPlugins);
    this.#channels.set(channelId, channel);
    await channel.commit(genesis.bytes);
    return channel;
  }

  joinBySnapshot(folder: string): Promise<void> {
    return Promise.reject(new Error(`cannot create ledger from snapshot ${folder}: no such folder`));
  }

  /** Sends a proposal, and returns the response that a gRPC client would get. */
  async propose(bytes: Uint8Array, more: Partial<CallContext> = {}): Promise<peer.ProposalResponse> {
    const context: CallContext = {
      address: '127.0.0.1:50000',
      certificate: null,
      traceparent: null,
      signal: new AbortController().signal,
      ...more,
    };
    return peer.ProposalResponse.deserializeBinary(await this.endorser.processProposal(bytes, context));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const channel of this.#channels.values()) {
      await channel[Symbol.asyncDispose]();
    }
    await rm(this.#folder, { recursive: true, force: true });
  }
}
