// Loading this keeps SIGUSR1 from opening Node's debugger, which has no authentication. `--disable-sigusr1` is no way to do that here: it
// blocks the signal for listeners too, and an older Node refuses it. Chaincode gets this file as text, so it imports no other.

const flags = [...process.execArgv, process.env.NODE_OPTIONS].join(' ');
const isDebugged =
  /(^|\s)--inspect([-_](brk|wait|port))?(=|\s|$)/.test(flags) || process.env.VSCODE_INSPECTOR_OPTIONS !== undefined;

/** Listens for SIGUSR1, unless the process was started for a debugger. A listener replaces Node's own handler. */
export function onUserSignal(listener) {
  if (!isDebugged) {
    process.on('SIGUSR1', listener);
  }
}

onUserSignal(() => {});

if (!isDebugged && process.features.inspector) {
  const inspector = await import('node:inspector');
  const close = () => inspector.url() !== undefined && inspector.close();
  // The signal may have come while Node started. A thread of Node's passes it on, perhaps only later.
  close();
  process.on('internalMessage', (message) => message?.cmd === 'NODE_DEBUG_ENABLED' && setImmediate(close));
}
