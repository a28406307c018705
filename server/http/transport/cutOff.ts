import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { tryOr } from '#base/tryOr.ts';

/** Ends a response with a TCP reset. After an ordinary close, the system would still deliver the megabytes in its send buffer. */
export function cutOff(response: ServerResponse): void {
  const { socket } = response.req;
  // Only a plain socket can be reset, and Node has no public way from a TLS socket to the plain one below it.
  const plain = (Reflect.get(socket, '_parent') as Socket | null | undefined) ?? socket;
  // A reset fails while the sending side is being closed.
  if (!socket.writableEnded || socket.writableFinished) {
    tryOr(() => plain.resetAndDestroy(), null);
  }
  socket.destroy();
  response.destroy();
}
