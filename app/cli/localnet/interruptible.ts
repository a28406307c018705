/** Runs a task that stops at SIGINT, SIGTERM and the end of its terminal. @throws the task's error */
export async function interruptible<T>(task: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const stop = new AbortController();
  const onSignal = (): void => stop.abort(new Error('interrupted'));
  // The SIGHUP listener stays after the first signal, because a terminal and its shell may each send one.
  process.once('SIGINT', onSignal).once('SIGTERM', onSignal).on('SIGHUP', onSignal);
  try {
    return await task(stop.signal);
  } finally {
    process.off('SIGINT', onSignal).off('SIGTERM', onSignal).off('SIGHUP', onSignal);
  }
}
