import type { Server } from 'node:http';
import type { Http2Server } from 'node:http2';
import type { Socket } from 'node:net';

/** Time for the first bytes of a connection. */
const BEGIN_MS = 20_000;
/** Every connection of HTTP/2 begins with `PRI * HTTP/2.0`, and no other request does. */
const HTTP2_START = 'PRI';
const TLS_START = '\u0016\u0003';

export interface FirstBytesModules {
  readonly http2: Http2Server;
  readonly onTls: (socket: Socket) => void;
}

/**
 * Lets a server for HTTP/1.1 pass the connections that use HTTP/2 to another server.
 * @param event with which the server gets new connections. It must not have further listeners yet.
 */
export function separateHttp2(
  server: Server,
  event: 'connection' | 'secureConnection',
  { http2, onTls }: FirstBytesModules,
): void {
  const accept = {
    http1: server.listeners(event),
    http2: http2.listeners('connection'),
  };
  server.removeAllListeners(event);
  server.on(event, (socket: Socket) => {
    const close = () => socket.destroy();
    const timer = setTimeout(close, BEGIN_MS);
    socket.once('close', () => clearTimeout(timer));
    socket.once('end', close);
    // Handle errors here, because the servers only do so once they own the connection.
    socket.on('error', () => {});
    const look = () => {
      const start = socket.read(HTTP2_START.length) as Buffer | null;
      if (start === null) {
        socket.once('readable', look);
        return;
      }
      clearTimeout(timer);
      const text = start.toString('latin1');
      if (text.startsWith(TLS_START)) {
        onTls(socket);
        close();
        return;
      }
      socket.off('end', close);
      socket.unshift(start);
      const isHttp2 = text === HTTP2_START;
      for (const listener of isHttp2 ? accept.http2 : accept.http1) {
        listener.call(isHttp2 ? http2 : server, socket);
      }
    };
    look();
  });
}
