import type { ServerResponse } from 'node:http';

/**
 * Keeps a connection open while its silence is the server's, as when an export waits for the ledger index. A client that does not accept
 * what was sent still loses it after `idleMs`. Returns a function that ends this.
 */
export function keepWhileWorking(response: ServerResponse, idleMs: number): () => void {
  // With a listener, Node leaves it to us to close the connection.
  const onTimeout = () => (response.writableLength > 0 ? response.destroy() : response.setTimeout(idleMs));
  response.on('timeout', onTimeout);
  return () => response.off('timeout', onTimeout);
}
