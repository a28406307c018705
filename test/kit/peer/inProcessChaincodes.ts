import type {
  ChaincodeCaller,
  ChaincodeInvocation,
  ChaincodeResult,
  ChaincodeSupport,
} from '#node/chaincode/chaincodeSupport.ts';
import type { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import type { ResponseMessage } from '#fabric/protos/transactionMessages.ts';

/** The interface of a test chaincode, which uses the simulator directly instead of the shim. */
export interface TestStub {
  readonly invocation: ChaincodeInvocation;
  readonly namespace: string;
  readonly args: readonly string[];
  readonly simulator: TxSimulator;
  /** @param target the target in the format of the shim's `invokeChaincode` */
  readonly call: (target: string, args: readonly string[]) => Promise<ChaincodeResult>;
  readonly event: (name: string, payload: string) => void;
}

/** A returned string becomes a response with status 200. Throwing simulates a chaincode failure. */
export type TestChaincode = (stub: TestStub) => Promise<string | ResponseMessage>;

/** Runs chaincodes as functions in this process, against the simulator. They are looked up by package ID. */
export class InProcessChaincodes implements ChaincodeSupport {
  readonly byPackage = new Map<string, TestChaincode>();
  caller: ChaincodeCaller | null = null;

  async execute(invocation: ChaincodeInvocation): Promise<ChaincodeResult> {
    const run = this.byPackage.get(invocation.packageId);
    if (run === undefined) {
      throw new Error(`could not launch chaincode ${invocation.packageId}`);
    }
    let event: ChaincodeResult['event'] = null;
    const stub: TestStub = {
      invocation,
      namespace: invocation.name,
      args: invocation.input.args.map((one) => Buffer.from(one).toString()),
      simulator: invocation.simulator as TxSimulator,
      call: async (target, args) => {
        const input = { args: args.map((one) => new Uint8Array(Buffer.from(one))), isInit: false };
        return (this.caller as ChaincodeCaller).call(invocation, target, input);
      },
      event(name, payload) {
        event = { chaincodeId: '', txId: '', eventName: name, payload: new Uint8Array(Buffer.from(payload)) };
      },
    };
    const answer = await run(stub);
    return { response: typeof answer === 'string' ? responseOf(200, answer) : answer, event };
  }
}

export function responseOf(status: number, payload: string, message = ''): ResponseMessage {
  return { status, message, payload: new Uint8Array(Buffer.from(payload)) };
}
