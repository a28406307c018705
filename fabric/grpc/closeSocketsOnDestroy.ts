import type { Socket } from 'node:net';
import type { ChannelCredentials } from '@grpc/grpc-js';

/** This method is private, but its type allows subclasses of the credentials to use it. */
const CREATE = '_createSecureConnector';

/**
 * Closes sockets that the gRPC library leaves to the system when a connection is closed, and that would keep the process running while the
 * server hangs. It aborts a TLS handshake without a response, and does not wait for the server to close an established connection.
 * @param check throws to refuse a connection after its handshake
 */
export function closeSocketsOnDestroy(
  credentials: ChannelCredentials,
  check: (socket: Socket) => void,
): ChannelCredentials {
  const create = credentials[CREATE].bind(credentials);
  credentials[CREATE] = (...args) => {
    const connector = create(...args);
    const open = new Map<Socket, 'handshake' | 'established'>();
    let closed = false;
    return {
      async connect(socket) {
        if (closed) {
          socket.destroy();
        }
        open.set(socket, 'handshake');
        socket.once('close', () => open.delete(socket));
        const secured = await connector.connect(socket);
        check(secured.socket);
        open.set(socket, 'established');
        return secured;
      },
      waitForReady: () => connector.waitForReady(),
      getCallCredentials: () => connector.getCallCredentials(),
      destroy() {
        closed = true;
        for (const [socket, state] of open) {
          if (state === 'handshake') {
            socket.destroy();
          } else {
            socket.unref();
          }
        }
        connector.destroy();
      },
    };
  };
  return credentials;
}
