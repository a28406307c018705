import { constants } from 'node:os';
import { diagnosticDump } from '#node/start/diagnosticDump.ts';
import type { NodeLog } from '#node/start/nodeContext.ts';
import { onUserSignal } from '#bin/debuggerGuard.js';

/** The names that Go uses for the signals. */
const DESCRIPTIONS = { SIGINT: 'interrupt', SIGTERM: 'terminated', SIGUSR1: 'user defined signal 1' } as const;

/** Logs a signal in the words of Fabric's Go nodes, because existing scripts wait for this line. */
function logReceived(signal: keyof typeof DESCRIPTIONS, log: NodeLog): void {
  log.info({}, `Received signal: ${constants.signals[signal]} (${DESCRIPTIONS[signal]})`);
}

export function dumpOnUserSignal(log: NodeLog): void {
  onUserSignal(() => {
    logReceived('SIGUSR1', log);
    log.info({ dump: diagnosticDump() }, 'diagnostic dump');
  });
}

/** Use only together with `waitForInterrupt`, because a signal with a listener no longer ends the process. */
export function logStopSignals(log: NodeLog): void {
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.on(signal, () => logReceived(signal, log));
  }
}
