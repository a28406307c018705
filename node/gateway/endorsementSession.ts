import type { peer } from '@hyperledger/fabric-protos';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { withDeadline } from './callDeadline.ts';
import type { GatewayEndorser } from './endorsers.ts';
import type { NodeFailure } from './gatewayError.ts';
import type { GatewayModules, GatewayOptions } from './gatewayModules.ts';
import type { ProposedTransaction } from './proposedTransaction.ts';
import { resultDifferences } from './resultDifferences.ts';

/** Calls the endorsers for one proposal. Every endorser must return the same result as the first. */
export class EndorsementSession {
  readonly proposal: ProposedTransaction;
  readonly #context: CallContext;
  readonly #options: GatewayOptions;
  readonly #modules: GatewayModules;
  #first: { readonly endorser: GatewayEndorser; readonly payload: Uint8Array } | null = null;
  #failures: NodeFailure[] = [];

  constructor(proposal: ProposedTransaction, context: CallContext, options: GatewayOptions, modules: GatewayModules) {
    this.proposal = proposal;
    this.#context = context;
    this.#options = options;
    this.#modules = modules;
  }

  /** The result that was endorsed: a serialised `protos.ProposalResponsePayload`. Empty before the first endorsement. */
  get payload(): Uint8Array {
    return this.#first?.payload ?? new Uint8Array(0);
  }

  /** Returns the failures since the previous call, and clears them. */
  takeFailures(): readonly NodeFailure[] {
    const failures = this.#failures;
    this.#failures = [];
    return failures;
  }

  /**
   * Resolves to null if the endorser failed or returned a different result from the first endorser. @throws RpcError if the client's call
   * has ended
   */
  async endorse(endorser: GatewayEndorser): Promise<peer.ProposalResponse | null> {
    const response = await this.#call(endorser);
    if (response === null) {
      return null;
    }
    const payload = response.getPayload_asU8();
    if (response.getEndorsement() === undefined) {
      this.#fail(endorser, 'the response has no endorsement');
      return null;
    }
    if (this.#first === null) {
      this.#first = { endorser, payload };
    } else if (Buffer.compare(this.#first.payload, payload) !== 0) {
      this.#tellDifferences(this.#first, { endorser, payload });
      this.#fail(endorser, 'ProposalResponsePayloads do not match');
      return null;
    }
    return response;
  }

  async #call(endorser: GatewayEndorser): Promise<peer.ProposalResponse | null> {
    const { tracer } = this.#modules;
    const { step, signedProposal } = this.proposal;
    const { party, isLocal } = endorser;
    const { signal: outer } = this.#context;
    if (!isLocal) {
      tracer.endorseCaller(step, party);
    }
    const start = performance.now();
    const answer = await withDeadline(outer, this.#options.endorsementTimeoutMs, (signal) =>
      endorser.process(signedProposal, this.#context, signal),
    );
    const status = answer.isSuccess ? (answer.response.getResponse()?.getStatus() ?? null) : answer.responseStatus;
    if (!isLocal) {
      tracer.endorseResult(step, party, {
        ...(status === null ? {} : { status }),
        ...(answer.isSuccess ? {} : { error: answer.reason }),
        ...(!answer.isSuccess && answer.status === 'UNKNOWN' && { isReturned: true }),
        durationUs: Math.round((performance.now() - start) * 1000),
      });
    }
    if (outer.aborted) {
      const message = 'endorsement timeout expired while collecting endorsements';
      throw new RpcError('DEADLINE_EXCEEDED', message, { cause: outer.reason });
    }
    if (!answer.isSuccess) {
      this.#fail(endorser, answer.message);
      return null;
    }
    return answer.response;
  }

  #fail({ address, mspId }: GatewayEndorser, message: string): void {
    this.#failures.push({ address, mspId, message });
    const { channelId, txId } = this.proposal.step;
    const about = { channel: channelId, txId, address, msp: mspId };
    this.#modules.log.warn({ ...about, error: message }, 'endorsement failed');
  }

  #tellDifferences(initial: Endorsed, invoked: Endorsed): void {
    const { tracer, mismatchLog } = this.#modules;
    const { step } = this.proposal;
    const about = {
      channel: step.channelId,
      txId: step.txId,
      'initial-endorser': nameOf(initial.endorser),
      'invoked-endorser': nameOf(invoked.endorser),
    };
    try {
      for (const difference of resultDifferences(initial.payload, invoked.payload).slice(0, MAX_DIFFERENCES)) {
        const { initial: expected, invoked: actual, ...place } = difference;
        const values = { 'initial-endorser-value': expected, 'invoked-endorser-value': actual };
        mismatchLog.warn({ ...about, ...place, ...values }, 'proposal response mismatch');
        tracer.endorseMismatch(step, [initial.endorser.party, invoked.endorser.party], difference);
      }
    } catch (error) {
      if (!(error instanceof ProtoError)) {
        throw error;
      }
      mismatchLog.warn({ ...about, error: error.message }, 'failed to compare proposal responses');
    }
  }
}

interface Endorsed {
  readonly endorser: GatewayEndorser;
  readonly payload: Uint8Array;
}

/** Maximum number of differences to report, because a chaincode can write any number of keys. */
const MAX_DIFFERENCES = 20;

function nameOf({ address, mspId }: GatewayEndorser): string {
  return `${address} (${mspId})`;
}
