import type { LogSink } from '#base/logSink.ts';
import type { NodeOperations } from '#node/operations/nodeOperations.ts';
import { Shutdown } from './shutdown.ts';

/** A running peer or orderer: its addresses, and how to stop it. */
export interface RunningNode extends AsyncDisposable {
  readonly operations: NodeOperations;
  /** `host:port` that it listens on. */
  readonly address: string;
  /** Stops all components in reverse order of their start. May be called again. */
  stop(): Promise<void>;
}

/** Starts a node's components. If one fails to start, those before it are stopped. */
export async function runNode<Parts>(log: LogSink, start: (shutdown: Shutdown) => Promise<Parts>) {
  const shutdown = new Shutdown();
  let stopping: Promise<void> | undefined;
  const stop = (): Promise<void> => (stopping ??= shutdown.run(log));
  try {
    return { ...(await start(shutdown)), stop, [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
