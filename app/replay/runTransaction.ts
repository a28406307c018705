import { sleep } from '#base/clock.ts';
import { ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { ChaincodeError } from '#node/chaincode/chaincodeError.ts';
import type { ChaincodeInvocation, ChaincodeResult } from '#node/chaincode/chaincodeSupport.ts';
import type { ChaincodeExit } from '#node/chaincode/launch/chaincodeStarter.ts';
import { FAILURE } from '#node/chaincode/shim/messages.ts';
import { prefixed } from '#node/endorser/endorserError.ts';
import { ERROR_THRESHOLD } from '#node/endorser/simulateProposal.ts';
import { BUILT_IN } from '#node/endorser/systemChaincodes.ts';
import { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import type { ChaincodeHost } from './chaincodeHost.ts';
import type { Outcome } from './outcome.ts';
import { PastState } from './pastState.ts';
import { accessesOf, type PastTransaction, proposalOf } from './pastTransaction.ts';
import { addStep, type ReplayedInvocation, type RunContext, type Step } from './requests.ts';
import { NotInBlocks } from './skipReasons.ts';

/** How a run differs from the default run of a transaction. */
export interface Variant {
  readonly isCouchDb?: boolean;
  /** The serialised entries of the proposal's transient map. */
  readonly transient?: Uint8Array;
  readonly isSecond?: boolean;
  readonly hasSteps?: boolean;
}

interface Crash {
  readonly text: string;
  /** Whether the process has exited. Only then is a further run fast and certain to reach the chaincode. */
  readonly hasExited: boolean;
}

export interface Run extends Pick<RunContext, 'state' | 'steps' | 'unknown' | 'guess'> {
  readonly outcome: Outcome;
  /** Set if a chaincode exited or did not respond. Another transaction may have caused that. */
  readonly crash: Crash | null;
}

export interface RunLimits {
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/** How long to wait for a chaincode's output, which travels through a pipe and may arrive after its response. */
const OUTPUT_MS = 200;
const EXIT_MS = 1000;

/** Runs a transaction once, against the state that it read. @throws ReplayError, and the signal's reason */
export async function runTransaction(
  past: PastTransaction,
  variant: Variant,
  host: ChaincodeHost,
  { timeoutMs, signal }: RunLimits,
): Promise<Run> {
  const { channel: channelId, txId } = past.envelope.channelHeader;
  const state = await PastState.of(past, variant.isCouchDb === true);
  await using simulator = new TxSimulator({ txId }, { state, collections: null });
  const shared = {
    channelId,
    txId,
    signedProposal: proposalOf(past, variant.transient),
    simulator,
    history: null,
    signal,
  };
  const steps: Step[] | null = variant.hasSteps === true ? [] : null;
  const callers: string[] = [];
  let crash = null as Crash | null;
  /** An error that must end the replay. It is saved here, because a calling chaincode may swallow the exception. */
  let fatal: unknown;

  async function call(target: string, input: ChaincodeInvocation['input']): Promise<ChaincodeResult> {
    if (target.includes('/')) {
      throw new NotInBlocks('other_channel', target);
    }
    if (BUILT_IN.has(target)) {
      throw new NotInBlocks('system_chaincode', target);
    }
    const { stream, launch } = await host
      .instance(target, past.endorsers, variant.isSecond === true)
      .catch((error: unknown) => {
        fatal ??= error instanceof NotInBlocks ? undefined : error;
        throw error;
      });
    if (steps !== null) {
      host.onOutput = (chaincode, line) => addStep(steps, { chaincode, call: 'output', value: Buffer.from(line) });
    }
    const invocation: ReplayedInvocation = {
      ...shared,
      name: target,
      packageId: '',
      kind: input.isInit ? 'init' : 'invoke',
      input,
      run,
    };
    const isCallingBack = callers.includes(target);
    callers.push(target);
    try {
      return await stream.execute(invocation, timeoutMs);
    } catch (error) {
      // A real peer also refuses a recursive call of a chaincode, and the caller continues, so this is not a crash.
      if (isCallingBack) {
        throw prefixed('execute failed', error, 'simulation');
      }
      if (error instanceof ChaincodeError && error.code !== 'failed' && error.code !== 'cancelled') {
        const exit = error.code === 'stream_ended' ? await launch.lastExit(EXIT_MS) : null;
        crash ??= { text: `${target} ${crashText(error, exit, timeoutMs)}`, hasExited: exit !== null };
      }
      throw error;
    } finally {
      callers.pop();
    }
  }

  const run: RunContext = { state, steps, isProbe: variant.transient !== undefined, unknown: null, guess: null, call };
  const result = await call(past.chaincode, past.input).catch((error: unknown) => {
    run.unknown ??= error instanceof NotInBlocks ? error : null;
    return (error as Error).message.replace(FAILURE, '');
  });
  if (steps !== null) {
    await sleep(OUTPUT_MS);
    host.onOutput = null;
  }
  signal.throwIfAborted();
  if (fatal !== undefined) {
    throw fatal as Error;
  }
  const accesses = accessesOf(ReadWriteSetView.fromBytes(simulator.results().publicBytes));
  const outcome: Outcome =
    crash !== null || typeof result === 'string'
      ? { failure: crash?.text ?? (result as string), accesses }
      : result.response.status >= ERROR_THRESHOLD
        ? { failure: result.response.message || `status ${result.response.status}`, accesses }
        : { ...result, failure: null, accesses };
  return { state, steps, unknown: run.unknown, guess: run.guess, outcome, crash };
}

function crashText({ code, message }: ChaincodeError, exit: ChaincodeExit | null, timeoutMs: number): string {
  if (exit !== null) {
    return `exited with ${exit.status}`;
  }
  if (code === 'timeout') {
    return `did not answer within ${timeoutMs / 1000} s`;
  }
  return code === 'stream_ended' ? 'closed its connection' : `failed: ${message}`;
}
