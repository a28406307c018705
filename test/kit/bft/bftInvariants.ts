import { proposalDigest } from '#node/orderer/consensus/bft/core/digests.ts';
import type {
  Commit,
  Decision,
  Lock,
  Message,
  Prepare,
  Proposal,
  Signature,
  ViewData,
} from '#node/orderer/consensus/bft/core/messages.ts';
import type { BftConfig, BftEvent } from '#node/orderer/consensus/bft/core/nodeTypes.ts';
import { decodeViewData } from '#node/orderer/consensus/bft/core/wire.ts';
import * as blocks from './modelBlocks.ts';

/** Implemented separately from the core's `quorum.ts`, so that a mistake there does not also affect the check. */
export const toleratedFaults = (size: number): number => Math.floor((size - 1) / 3);
/** The smallest size at which any two sets of consenters have an honest consenter in common. */
export const quorumSize = (size: number): number => Math.floor((size + toleratedFaults(size)) / 2) + 1;

/** Watches the honest consenters of a simulation, and throws as soon as one of them violates an invariant. */
export class BftInvariants {
  /** The blocks that any ledger has, from the genesis block. */
  readonly chain: Proposal[] = [blocks.GENESIS.proposal];
  /** The IDs of the ordered requests. */
  readonly ordered = new Set<string>();
  /** The highest view that any consenter has begun. */
  highestView = 0;
  /** The configuration after each block. */
  readonly #configs: BftConfig[];
  readonly #liars: ReadonlySet<number>;
  /** By sequence and signed content, the honest consenters that have signed it. */
  readonly #signers = new Map<number, Map<string, Set<number>>>();
  /** For each sequence, the view by which a block had a quorum of signatures, counting the liars'. A peer would accept that block. */
  readonly #certified = new Map<number, number>();

  /** The view of each consenter's latest view data. Voting in an earlier view afterwards would break that promise. */
  readonly #promisedViews = new Map<number, number>();
  /** The digest of a consenter's last lock, keyed by `ID/sequence`. It is kept until the consenter votes for another proposal. */
  readonly #locks = new Map<string, string>();
  /** By digest, the honest consenters that have voted for it. */
  readonly #voters = new Map<string, Set<number>>();
  /** The consenters, as `ID/view`, that got a new-view message with genuine view data of a quorum. */
  readonly #convinced = new Set<string>();
  readonly #seen = new WeakSet<Signature>();
  /** The statements of honest consenters that they must never contradict. */
  readonly #statements = new Map<string, string>();

  constructor(genesis: BftConfig, liars: ReadonlySet<number>) {
    this.#configs = [genesis];
    this.#liars = liars;
  }

  get config(): BftConfig {
    return this.#configs.at(-1) as BftConfig;
  }

  /** Liars run the real core, so their ledgers are checked too. */
  appended(id: number, height: number, { proposal, signatures }: Decision): void {
    const config = this.#configs[height - 1] as BftConfig;
    const refusal = blocks.refusalOf(proposal, this.chain[height - 1] as Proposal, config);
    if (refusal !== null) {
      throw new Error(`node ${id} appended an invalid block ${height}: ${refusal}`);
    }
    const valid = signatures.filter((one) => config.nodes.includes(one.signer) && blocks.isSignatureOf(one, proposal));
    const signers = new Set(valid.map(({ signer }) => signer));
    if (signers.size < quorumSize(config.nodes.length)) {
      throw new Error(`node ${id} appended block ${height} with only the signatures of ${[...signers].join(', ')}`);
    }
    const known = this.chain[height];
    if (known === undefined) {
      this.chain.push(proposal);
      this.#configs.push(blocks.configAfter(proposal, config));
      blocks.requestIdsOf(proposal).forEach((requestId) => this.ordered.add(requestId));
    } else if (blocks.contentOf(known) !== blocks.contentOf(proposal)) {
      throw new Error(`node ${id} appended another block ${height} than others`);
    }
    valid.filter(({ signer }) => !this.#liars.has(signer)).forEach((signature) => this.#published(signature));
  }

  received(id: number, message: Message): void {
    if (message.type !== 'newView') {
      return;
    }
    const genuine = message.signedViewData.filter(blocks.isSignedViewData);
    const views = genuine.map(({ rawViewData }) => decodeViewData(rawViewData).nextView);
    for (const view of new Set(views)) {
      const signers = new Set(genuine.filter((_, at) => views[at] === view).map(({ signer }) => signer));
      // Use the first configuration's quorum as a lower bound, because no later configuration has fewer consenters.
      if (signers.size >= quorumSize((this.#configs[0] as BftConfig).nodes.length)) {
        this.#convinced.add(`${id}/${view}`);
      }
    }
  }

  sent(id: number, message: Message): void {
    // Count a sent message as received by its sender, because a leader is the first to act on its own new view.
    this.received(id, message);
    if (this.#liars.has(id)) {
      return;
    }
    if (message.type === 'prepare' || message.type === 'lock' || message.type === 'commit') {
      this.#voted(id, message);
    }
    if (message.type === 'commit') {
      this.#published(message.signature);
    } else if (message.type === 'lock' || (message.type === 'prepare' && !message.assist)) {
      if (message.view < (this.#promisedViews.get(id) ?? 0)) {
        throw new Error(`node ${id} voted for a proposal in view ${message.view} after it had left that view`);
      }
      this.#once(`node ${id} prepared two proposals in view ${message.view} for ${message.seq}`, message.digest);
    } else if (message.type === 'viewData') {
      this.#testified(id, decodeViewData(message.rawViewData));
    } else if (message.type === 'prePrepare') {
      const content = blocks.contentOf(message.proposal);
      this.#once(`node ${id} made two proposals in view ${message.view} for ${message.seq}`, content);
    }
  }

  reported(id: number, event: BftEvent): void {
    if (event.type === 'viewChangeBegun') {
      this.highestView = Math.max(this.highestView, event.nextView);
    } else if ((event.type === 'proposed' || event.type === 'viewChangeEnded') && !this.#liars.has(id)) {
      if (event.view > (this.#certified.get(event.seq) ?? Infinity)) {
        throw new Error(`node ${id} is in view ${event.view} without block ${event.seq}, which may be decided`);
      }
    }
    if (event.type === 'viewChangeEnded' && !event.bySync && !this.#convinced.has(`${id}/${event.view}`)) {
      throw new Error(`node ${id} entered view ${event.view} without the view data of a quorum`);
    }
    const suspect =
      event.type === 'conflictingCommits'
        ? event.signer
        : event.type === 'secondProposal' || event.type === 'proposalRefused'
          ? event.leader
          : null;
    if (suspect !== null && !this.#liars.has(id) && !this.#liars.has(suspect)) {
      throw new Error(`node ${id} reported ${event.type} of the honest node ${suspect}`);
    }
  }

  #testified(id: number, { nextView, lastDecision, inFlightProposal, inFlightPrepared }: ViewData): void {
    this.#promisedViews.set(id, Math.max(nextView, this.#promisedViews.get(id) ?? 0));
    const seq = blocks.numberOf(lastDecision ?? blocks.GENESIS.proposal) + 1;
    const admitted = inFlightProposal !== null && inFlightPrepared ? blocks.contentOf(inFlightProposal) : null;
    const lock = this.#locks.get(`${id}/${seq}`);
    // The consenter may have saved a vote for another proposal without sending it.
    if (
      lock !== undefined &&
      admitted === null &&
      (inFlightProposal === null || proposalDigest(inFlightProposal) === lock)
    ) {
      throw new Error(`the view data of node ${id} hides its lock for ${seq}`);
    }
    for (const [content, signers] of this.#signers.get(seq) ?? []) {
      if (signers.has(id) && content !== admitted) {
        throw new Error(`the view data of node ${id} hides its signature for ${seq}`);
      }
    }
  }

  #voted(id: number, { type, digest, seq }: Prepare | Lock | Commit): void {
    const voters = (this.#voters.get(digest) ?? new Set<number>()).add(id);
    this.#voters.set(digest, voters);
    if (type === 'lock') {
      this.#locks.set(`${id}/${seq}`, digest);
    } else if (this.#locks.get(`${id}/${seq}`) !== digest) {
      this.#locks.delete(`${id}/${seq}`);
    }
    if (type !== 'prepare' && !this.#isQuorumWithLiars(voters, seq)) {
      throw new Error(`node ${id} sent a ${type} for ${seq} that no quorum has prepared`);
    }
  }

  #isQuorumWithLiars(honest: ReadonlySet<number>, seq: number): boolean {
    const { nodes } = this.#configs[seq - 1] as BftConfig;
    return nodes.filter((id) => honest.has(id) || this.#liars.has(id)).length >= quorumSize(nodes.length);
  }

  #once(violation: string, statement: string): void {
    if ((this.#statements.get(violation) ?? statement) !== statement) {
      throw new Error(violation);
    }
    this.#statements.set(violation, statement);
  }

  /** @returns all signers of the same content */
  #addSigner(seq: number, { signer, msg }: Signature): ReadonlySet<number> {
    const content = blocks.textOf(msg);
    const byContent = this.#signers.get(seq) ?? new Map<string, Set<number>>();
    const signers = (byContent.get(content) ?? new Set<number>()).add(signer);
    this.#signers.set(seq, byContent.set(content, signers));
    return signers;
  }

  /** Notes that an honest consenter has sent out a signature. */
  #published(signature: Signature): void {
    if (this.#seen.has(signature)) {
      return;
    }
    this.#seen.add(signature);
    const signed = blocks.inspectSignature(signature);
    if (signed === null) {
      throw new Error(`node ${signature.signer} sent an invalid signature`);
    }
    const { seq } = signed;
    const content = blocks.textOf(signature.msg);
    this.#once(`honest nodes signed two proposals for ${seq}`, content);
    if (this.#isQuorumWithLiars(this.#addSigner(seq, signature), seq)) {
      this.#certified.set(seq, this.#certified.get(seq) ?? this.highestView);
    }
  }
}
