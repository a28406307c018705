import type { CallContext } from '#fabric/grpc/service.ts';
import { headerTypeName } from '#fabric/protos/enumNames.ts';
import { callerOf } from '#node/tracing/party.ts';
import type { Tracer, TransactionStep } from '#node/tracing/tracer.ts';
import { namedFunction } from './namedFunction.ts';
import type { Asked } from './simulateProposal.ts';
import type { ProposedInvocation, ReceivedProposal } from './unpackProposal.ts';

/** The response to the client. */
export interface Answer {
  /** A serialised `protos.ProposalResponse`. */
  readonly bytes: Uint8Array;
  readonly status: number;
  readonly message: string;
  readonly endorsed: boolean;
  /** Whether the endorsed transaction writes nothing. */
  readonly readOnly?: boolean;
  /** The last output of a chaincode that exited. It goes into the trace record, not to the client. */
  readonly lastOutput?: string;
}

/** Clients choose the length of channel and transaction IDs, but no valid ID is longer than this. */
const MAX_ID = 256;
const NO_STEP_STATUS = 500;

/** Writes the trace records of one proposal: one when it arrives, and one before its response or error is sent. */
export class ProposalTrace {
  readonly asked: Asked;
  readonly #tracer: Tracer;
  readonly #step: TransactionStep | null;
  readonly #start = performance.now();

  constructor(proposal: ReceivedProposal, invocation: ProposedInvocation | null, context: CallContext, tracer: Tracer) {
    const { channelId, txId } = proposal;
    const caller = callerOf(proposal.creator, context.address);
    this.asked = { caller, signal: context.signal, traceparent: context.traceparent };
    this.#tracer = tracer;
    const chaincode = invocation?.chaincode;
    this.#step =
      txId === '' || txId.length > MAX_ID || channelId.length > MAX_ID
        ? null
        : {
            channelId,
            txId,
            type: headerTypeName(proposal.type),
            caller,
            ...(chaincode === undefined || chaincode.length > MAX_ID ? {} : { chaincode }),
            ...(invocation === null ? {} : namedFunction(invocation.input)),
            traceparent: context.traceparent,
          };
    if (this.#step !== null) {
      tracer.endorseRequest(this.#step);
    }
  }

  get durationUs(): number {
    return Math.round((performance.now() - this.#start) * 1000);
  }

  answered({ status, message, endorsed, readOnly, lastOutput = '' }: Answer): void {
    const error = lastOutput === '' ? message : `${message}:\n${lastOutput}`;
    this.#respond(status, endorsed || message === '' ? null : error, readOnly);
  }

  /** The call ended with an error. */
  refused(error: string): void {
    this.#respond(NO_STEP_STATUS, error);
  }

  #respond(status: number, error: string | null, readOnly?: boolean): void {
    if (this.#step !== null) {
      const { durationUs } = this;
      this.#tracer.endorseResponse({
        ...this.#step,
        status,
        durationUs,
        ...(error === null ? {} : { error }),
        ...(readOnly === undefined ? {} : { readOnly }),
      });
    }
  }
}
