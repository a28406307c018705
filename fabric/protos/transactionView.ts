import { functionNameOf } from './functionName.ts';
import { readInvocation } from './invocation.ts';
import { ProtoError } from './protoError.ts';
import { ReadWriteSetView } from './readWriteSetView.ts';
import { IdentityView } from './serializedIdentity.ts';
import {
  type ActionMessage,
  type ActionPayloadMessage,
  type ChaincodeActionMessage,
  type ChaincodeIdMessage,
  type EndorsementMessage,
  readActionPayload,
  readChaincodeAction,
  readResponsePayload,
  readTransaction,
  type ResponseMessage,
  type ResponsePayloadMessage,
} from './transactionMessages.ts';

export type ChaincodeIdView = ChaincodeIdMessage;

/** The chaincode call that a proposal requested. */
export interface InvocationView {
  readonly chaincode: ChaincodeIdView;
  /** By convention, the first argument is the function name, see `functionName`. */
  readonly args: readonly Uint8Array[];
  readonly isInit: boolean;
}

export type EndorsementView = EndorsementMessage;
export type ResponseView = ResponseMessage;

/** A `protos.Transaction`, the payload of an ENDORSER_TRANSACTION envelope. */
export class TransactionView {
  readonly actions: readonly TransactionActionView[];

  private constructor(actions: readonly TransactionActionView[]) {
    this.actions = actions;
  }

  /** @throws ProtoError */
  static fromBytes(bytes: Uint8Array): TransactionView {
    return new TransactionView(readTransaction(bytes).map((action) => new TransactionActionView(action)));
  }

  /** The action of the transaction. Fabric allows only one. */
  get action(): TransactionActionView {
    const first = this.actions[0];
    if (first === undefined) {
      throw new ProtoError('missing', 'protos.Transaction', 'no action');
    }
    return first;
  }
}

/** One proposal with the response of its endorsers. Parts are decoded on first access. Getters throw ProtoError. */
export class TransactionActionView {
  readonly message: ActionMessage;
  #payload: ActionPayloadMessage | undefined;
  #invocation: InvocationView | undefined;
  #response: ResponsePayloadMessage | undefined;
  #action: ChaincodeActionMessage | undefined;
  #readWriteSet: ReadWriteSetView | undefined;

  constructor(message: ActionMessage) {
    this.message = message;
  }

  get payload(): ActionPayloadMessage {
    this.#payload ??= readActionPayload(this.message.payload);
    return this.#payload;
  }

  get invocation(): InvocationView {
    if (this.#invocation === undefined) {
      const spec = readInvocation(this.payload.chaincodeProposalPayload);
      if (spec === null) {
        throw new ProtoError('missing', 'protos.ChaincodeInvocationSpec', 'no chaincode');
      }
      this.#invocation = {
        chaincode: spec.chaincodeId ?? NO_CHAINCODE,
        args: spec.input?.args ?? [],
        isInit: spec.input?.isInit ?? false,
      };
    }
    return this.#invocation;
  }

  /** The first argument if it looks like a name, or else null. */
  get functionName(): string | null {
    return functionNameOf(this.invocation.args);
  }

  /** The bytes that each endorser signed together with its identity. */
  get proposalResponsePayloadBytes(): Uint8Array {
    return this.#endorsedAction.proposalResponsePayload;
  }

  get proposalResponsePayload(): ResponsePayloadMessage {
    this.#response ??= readResponsePayload(this.proposalResponsePayloadBytes);
    return this.#response;
  }

  get proposalHash(): Uint8Array {
    return this.proposalResponsePayload.proposalHash;
  }

  get chaincodeAction(): ChaincodeActionMessage {
    this.#action ??= readChaincodeAction(this.proposalResponsePayload.extension);
    return this.#action;
  }

  /** The executed chaincode, according to the endorsers. */
  get chaincode(): ChaincodeIdView {
    return this.chaincodeAction.chaincodeId ?? NO_CHAINCODE;
  }

  /** The chaincode's response, or null if the endorsers omitted it. */
  get response(): ResponseView | null {
    return this.chaincodeAction.response;
  }

  /** Serialised `protos.ChaincodeEvent`; empty without an event. */
  get eventBytes(): Uint8Array {
    return this.chaincodeAction.events;
  }

  get readWriteSet(): ReadWriteSetView {
    this.#readWriteSet ??= ReadWriteSetView.fromBytes(this.chaincodeAction.results);
    return this.#readWriteSet;
  }

  get endorsements(): readonly EndorsementView[] {
    return this.#endorsedAction.endorsements;
  }

  /** In the order of the endorsements. */
  get endorsers(): readonly IdentityView[] {
    return this.endorsements.map(({ endorser }) => IdentityView.fromBytes(endorser));
  }

  get #endorsedAction(): NonNullable<ActionPayloadMessage['action']> {
    const { action } = this.payload;
    if (action === null) {
      throw new ProtoError('missing', 'protos.ChaincodeActionPayload', 'no endorsed action');
    }
    return action;
  }
}

const NO_CHAINCODE: ChaincodeIdView = { name: '', version: '', path: '' };
