import type { Broadcaster } from '#fabric/client/broadcast.ts';
import type { CommitStatus, CommitWatcher } from '#fabric/client/commitWatcher.ts';
import { endorsementsOf, evaluate, processProposal } from '#fabric/client/endorse.ts';
import type { GatewayClient } from '#fabric/client/gateway.ts';
import type { Proposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { CallOptions, GrpcClient } from '#fabric/grpc/client.ts';

/** A proposal as its creator sends it. */
export interface SentProposal {
  readonly proposal: Proposal;
  /** A serialised `protos.SignedProposal`. */
  readonly signed: Uint8Array;
  readonly signer: Signer;
}

/** How a client gets a transaction into the ledger. */
export interface TransactionRoute {
  /** @throws ClientError */
  evaluate(sent: SentProposal, options: CallOptions): Promise<void>;
  /** @returns the signed transaction, a serialised `common.Envelope` @throws ClientError */
  endorse(sent: SentProposal, signal: AbortSignal): Promise<Uint8Array>;
  /**
   * Resolves when an orderer has accepted the transaction.
   * @returns `committed`, which resolves with the commit status
   * @throws ClientError
   */
  submit(
    sent: SentProposal,
    envelope: Uint8Array,
    signal: AbortSignal,
  ): Promise<{ readonly committed: Promise<CommitStatus> }>;
}

/** The client finds endorsers and orderers by itself. */
export class DirectRoute implements TransactionRoute {
  readonly #endorsers: readonly GrpcClient[];
  readonly #orderer: Pick<Broadcaster, 'send'>;
  readonly #commits: Pick<CommitWatcher, 'commitStatus'>;
  #next = 0;

  constructor(
    endorsers: readonly GrpcClient[],
    nodes: { readonly orderer: Pick<Broadcaster, 'send'>; readonly commits: Pick<CommitWatcher, 'commitStatus'> },
  ) {
    this.#endorsers = endorsers;
    this.#orderer = nodes.orderer;
    this.#commits = nodes.commits;
  }

  async evaluate({ signed }: SentProposal, options: CallOptions): Promise<void> {
    await evaluate(this.#endorsers[this.#next++ % this.#endorsers.length] as GrpcClient, signed, options);
  }

  async endorse({ proposal, signed, signer }: SentProposal, signal: AbortSignal): Promise<Uint8Array> {
    const answers = await Promise.all(this.#endorsers.map((client) => processProposal(client, signed, { signal })));
    return assembleTransaction(proposal, endorsementsOf(answers), signer);
  }

  async submit({ proposal }: SentProposal, envelope: Uint8Array, signal: AbortSignal) {
    const committed = this.#commits.commitStatus(proposal.txId, signal);
    committed.catch(() => {});
    await this.#orderer.send(envelope, signal);
    return { committed };
  }
}

/** A peer's gateway finds endorsers and orderers, as it does for applications with the fabric-gateway SDK. */
export class GatewayRoute implements TransactionRoute {
  readonly #gateway: GatewayClient;

  constructor(gateway: GatewayClient) {
    this.#gateway = gateway;
  }

  async evaluate({ proposal, signed }: SentProposal, options: CallOptions): Promise<void> {
    await this.#gateway.evaluate(proposal, signed, options);
  }

  endorse({ proposal, signed, signer }: SentProposal, signal: AbortSignal): Promise<Uint8Array> {
    return this.#gateway.endorse(proposal, signed, signer, { signal });
  }

  async submit({ proposal, signer }: SentProposal, envelope: Uint8Array, signal: AbortSignal) {
    await this.#gateway.submit(proposal, envelope, { signal });
    const committed = this.#gateway.commitStatus(proposal, signer, { signal });
    committed.catch(() => {});
    return { committed };
  }
}
