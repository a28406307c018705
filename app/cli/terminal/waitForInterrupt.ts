import { onParentExit } from '#base/parentProcess.ts';
import { onTicks } from '#base/ticks.ts';

/** npm does not forward its signals, so the parent process is polled. */
const LOOK_MS = 500;

/** A signal to a process group may arrive twice, because other members forward it. Signals within this time count as one. */
const SAME_SIGNAL_MS = 300;

/**
 * Resolves on the first SIGINT or SIGTERM, or when the parent process that this one depends on has exited. A second signal exits
 * immediately.
 */
export function waitForInterrupt(): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  let askedAt: number | null = null;
  const onSignal = (): void => {
    if (askedAt !== null && performance.now() - askedAt > SAME_SIGNAL_MS) {
      process.exit(130);
    }
    askedAt ??= performance.now();
    resolve();
  };
  process.on('SIGINT', onSignal);
  process.on('SIGTERM', onSignal);
  onParentExit(resolve);
  onNpmGone(resolve);
  return promise;
}

/**
 * `npm start` and `npx` run this process through a shell. If a supervisor or container signals only npm, the shell ends without forwarding
 * the signal. The new parent process ID is the only sign of it.
 */
function onNpmGone(tell: () => void): void {
  // Only `npm start` and `npx` are watched, because other npm scripts may leave a server in the background on purpose.
  if (!['start', 'npx'].includes(process.env['npm_lifecycle_event'] ?? '')) {
    return;
  }
  const parent = process.ppid;
  const timer = onTicks(LOOK_MS, () => {
    if (process.ppid === parent) {
      return;
    }
    timer.cancel();
    tell();
  });
}
