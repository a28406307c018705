import type { Response } from 'express';
import { cutOff } from '../http/transport/cutOff.ts';

/** A check reads the accounts file, so it also covers the writes that follow within this time. */
const VALID_MS = 10;

/**
 * Cuts a response off when its client has lost the access with which the request began. It checks before anything is sent, and at intervals
 * to end work and streams that send nothing. Routes therefore need no code for it, and cannot forget it.
 */
export function watchAccess(response: Response, hasAccess: () => boolean, everyMs: number): void {
  let checkedAt = performance.now();
  const check = (): void => {
    // A server error contains no data, and may have to say that the accounts file is unreadable.
    if (!response.destroyed && response.statusCode < 500 && performance.now() - checkedAt >= VALID_MS) {
      if (!hasAccess()) {
        cutOff(response);
      }
      checkedAt = performance.now();
    }
  };
  const checked =
    <Result>(send: (...values: never[]) => Result) =>
    (...values: unknown[]): Result => {
      check();
      return send(...(values as never[]));
    };
  response.write = checked(response.write.bind(response));
  response.end = checked(response.end.bind(response));
  const timer = setInterval(check, everyMs).unref();
  response.once('close', () => clearInterval(timer));
  // This must run before Node's own listener, which closes the connection or shortens its timeout.
  response.prependOnceListener('finish', () => {
    if (response.hasHeader('Content-Disposition')) {
      watchDelivery(response, hasAccess, everyMs);
    }
  });
}

/**
 * A whole file can still be in the system's send buffer when its response has ended. The connection therefore stays open and watched until
 * the client closes it or sends its next request, which shows that it has the file.
 */
function watchDelivery(response: Response, hasAccess: () => boolean, everyMs: number): void {
  const { socket } = response.req;
  const { bytesRead, timeout = 0 } = socket;
  // After `Connection: close`, only the sending side is closed, because a socket that is gone cannot be reset.
  socket.destroySoon = () => void socket.end();
  response.once('close', () => socket.setTimeout(timeout));
  const timer = setInterval(() => {
    if (socket.destroyed || socket.bytesRead > bytesRead) {
      clearInterval(timer);
    } else if (!hasAccess()) {
      cutOff(response);
    }
  }, everyMs).unref();
}
