import { ledger, peer } from '@hyperledger/fabric-protos';
import { textOfError } from '#base/errorText.ts';
import { MspManager } from '#fabric/msp/mspManager.ts';
import { readChaincodeSpec } from '#fabric/protos/proposalMessages.ts';
import { readDelState, readGetState, readPutState } from '#fabric/protos/shimMessages.ts';
import { CHAINCODE_DEFAULTS } from '#node/chaincode/chaincodeOptions.ts';
import type { ChaincodeInvocation, ChaincodeResult } from '#node/chaincode/chaincodeSupport.ts';
import { historyResults, nextResponse } from '#node/chaincode/shim/queryResponse.ts';
import type { Request, RequestModules } from '#node/chaincode/shim/requestContext.ts';
import { REQUESTS } from '#node/chaincode/shim/requests.ts';
import type { PastState } from './pastState.ts';
import { NotInBlocks, type SkipReason } from './skipReasons.ts';

const { Type } = peer.ChaincodeMessage;

/** A call to the ledger, or a line that a chaincode printed. */
export interface Step {
  readonly chaincode: string;
  readonly call: string;
  readonly key?: string;
  /** What was read, written or printed. */
  value?: Uint8Array;
  /** The keys that a query returned. */
  results?: readonly string[];
  error?: string;
}

/** Limits the recorded steps, so that a chaincode in an endless loop does not fill the memory. */
const MAX_STEPS = 10_000;

export function addStep(steps: Step[] | null, step: Step): void {
  if (steps !== null && steps.length <= MAX_STEPS) {
    steps.push(steps.length < MAX_STEPS ? step : { chaincode: step.chaincode, call: 'further steps are left out' });
  }
}

/** The state of one run of a transaction, which the chaincode's requests share. */
export interface RunContext {
  readonly state: PastState;
  /** Null if the steps are not recorded. */
  readonly steps: Step[] | null;
  /** The run has made-up transient data. Its private writes are dropped, because they explain no difference in public data. */
  readonly isProbe: boolean;
  /** The first request that the blocks could not answer. */
  unknown: NotInBlocks | null;
  /** Set if an answer was a guess. An outcome that equals the block's confirms the guess, and a different outcome proves nothing. */
  guess: SkipReason | null;
  readonly call: (target: string, input: ChaincodeInvocation['input']) => Promise<ChaincodeResult>;
}

export interface ReplayedInvocation extends ChaincodeInvocation {
  readonly run: RunContext;
}

interface Asked extends Pick<Step, 'key' | 'value'> {
  readonly collection?: string;
  readonly guess?: SkipReason | undefined;
}

interface Call {
  /** The name of the call in the shims. */
  readonly name: string;
  readonly read: (payload: Uint8Array, invocation: ReplayedInvocation) => Asked;
  readonly returns?: 'value' | 'keys';
  readonly answer?: Request;
}

const keyed = (message: { getKey(): string; getCollection(): string }): Asked => ({
  key: message.getKey(),
  collection: message.getCollection(),
});

function readRange(payload: Uint8Array): Asked {
  const request = peer.GetStateByRange.deserializeBinary(payload);
  const page = peer.QueryMetadata.deserializeBinary(request.getMetadata_asU8());
  const guess = page.getPagesize() > 0 || page.getBookmark() !== '' ? 'pagination' : undefined;
  return { key: `${request.getStartkey()}…${request.getEndkey()}`, collection: request.getCollection(), guess };
}

function readQuery(payload: Uint8Array): Asked {
  const request = peer.GetQueryResult.deserializeBinary(payload);
  return { value: Buffer.from(request.getQuery()), collection: request.getCollection(), guess: 'rich_query' };
}

function readHistory(payload: Uint8Array, { name, run }: ReplayedInvocation): Asked {
  const key = peer.GetHistoryForKey.deserializeBinary(payload).getKey();
  return { key, guess: run.state.hasVersion(name, key) ? undefined : 'history' };
}

const answerHistory: Request = async (payload, context, { totalQueryLimit }) => {
  const { name, run } = context.invocation as ReplayedInvocation;
  const history = run.state.history(name, peer.GetHistoryForKey.deserializeBinary(payload).getKey());
  return nextResponse(context, await context.openQuery(historyResults(history)), {
    total: totalQueryLimit,
    paginated: false,
  });
};

/** Batched reads and writes are not listed, because the replay does not offer them to the chaincode. */
const CALLS: readonly (readonly [type: number, Call])[] = [
  [Type.GET_STATE, { name: 'GetState', read: readGetState, returns: 'value' }],
  [Type.PUT_STATE, { name: 'PutState', read: readPutState }],
  [Type.DEL_STATE, { name: 'DelState', read: readDelState }],
  [
    Type.GET_STATE_METADATA,
    { name: 'GetStateValidationParameter', read: (bytes) => keyed(peer.GetStateMetadata.deserializeBinary(bytes)) },
  ],
  [
    Type.PUT_STATE_METADATA,
    { name: 'SetStateValidationParameter', read: (bytes) => keyed(peer.PutStateMetadata.deserializeBinary(bytes)) },
  ],
  [Type.GET_STATE_BY_RANGE, { name: 'GetStateByRange', read: readRange, returns: 'keys' }],
  [Type.GET_QUERY_RESULT, { name: 'GetQueryResult', read: readQuery, returns: 'keys' }],
  [Type.GET_HISTORY_FOR_KEY, { name: 'GetHistoryForKey', read: readHistory, answer: answerHistory }],
  [Type.QUERY_STATE_NEXT, { name: 'Next', read: () => ({}) }],
  [Type.QUERY_STATE_CLOSE, { name: 'Close', read: () => ({}) }],
  [Type.GET_PRIVATE_DATA_HASH, { name: 'GetPrivateDataHash', read: readGetState }],
  [Type.PURGE_PRIVATE_DATA, { name: 'PurgePrivateData', read: readDelState }],
  [
    Type.INVOKE_CHAINCODE,
    { name: 'InvokeChaincode', read: (bytes) => ({ key: readChaincodeSpec(bytes).chaincodeId?.name ?? '' }) },
  ],
];

function requestOf(type: number, { name, read, returns, answer = REQUESTS.get(type)! }: Call): Request {
  return async (payload, context, modules) => {
    const invocation = context.invocation as ReplayedInvocation;
    const { run } = invocation;
    const { collection = '', guess, ...asked } = read(payload, invocation);
    // The step omits the key and the value of private data, because they are secret.
    const step: Step = { chaincode: invocation.name, call: name, ...(collection === '' && asked) };
    addStep(run.steps, step);
    run.guess ??= guess ?? null;
    try {
      if (collection !== '' && run.isProbe && (type === Type.PUT_STATE || type === Type.DEL_STATE)) {
        return new Uint8Array(0);
      }
      if (collection !== '') {
        throw new NotInBlocks('private_data', collection);
      }
      const response = await answer(payload, context, modules);
      if (returns === 'value') {
        step.value = response;
      } else if (returns === 'keys' && run.steps !== null) {
        step.results = keysOf(response);
      }
      return response;
    } catch (error) {
      const { cause = error } = error as Error;
      run.unknown ??= cause instanceof NotInBlocks ? cause : null;
      step.error = textOfError(cause);
      throw error;
    }
  };
}

const keysOf = (response: Uint8Array): string[] =>
  peer.QueryResponse.deserializeBinary(response)
    .getResultsList()
    .map((result) => ledger.queryresult.KV.deserializeBinary(result.getResultbytes_asU8()).getKey());

const CHANNEL = {
  // A ledger from a snapshot may have no configuration.
  bundle: {
    application: { capabilities: { keyLevelEndorsement: true, purgePvtData: true } },
    mspManager: new MspManager([]),
  },
  ledger: { blocks: { byNumber: async () => null } },
};

/** The peer's handlers for chaincode requests, extended to record each call and any data that the blocks lack. */
export const REPLAY_MODULES = {
  requests: new Map(CALLS.map(([type, call]) => [type, requestOf(type, call)])),
  channels: { channel: () => CHANNEL },
  caller: { call: (caller, target, input) => (caller as ReplayedInvocation).run.call(target, input) },
  totalQueryLimit: CHAINCODE_DEFAULTS.totalQueryLimit,
} satisfies RequestModules & { readonly requests: unknown };
