import type { Response } from 'express';
import { onTicks } from '#base/ticks.ts';
import { cutOff } from '../http/transport/cutOff.ts';
import { gateResponse } from '../http/transport/holdResponse.ts';

/** A check reads the accounts, so it also covers the writes that follow within this time. */
const VALID_MS = 10;

/** Returns a promise only if the accounts must be fetched first. */
type HasAccess = () => boolean | Promise<boolean>;

/**
 * Cuts a response off when its client has lost the access with which the request began. It checks before anything is sent, and at intervals
 * to end work and streams that send nothing. Routes therefore need no code for it, and cannot forget it.
 */
export function watchAccess(response: Response, hasAccess: HasAccess, everyMs: number): void {
  let checkedAt = performance.now();
  // A server error contains no data, and may have to say that the accounts are unreadable.
  const needsCheck = () => !response.destroyed && response.statusCode < 500;
  const apply = (isAllowed: boolean): void => {
    if (!isAllowed && needsCheck()) {
      cutOff(response);
    }
    checkedAt = performance.now();
  };
  const check = (): Promise<void> | void => {
    if (needsCheck() && performance.now() - checkedAt >= VALID_MS) {
      const answer = hasAccess();
      return answer instanceof Promise ? answer.then(apply) : apply(answer);
    }
  };
  gateResponse(response, { beforeSending: check });
  const timer = onTicks(everyMs, () => void check());
  response.once('close', () => timer.cancel());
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
function watchDelivery(response: Response, hasAccess: HasAccess, everyMs: number): void {
  const { socket } = response.req;
  const { bytesRead, timeout = 0 } = socket;
  // After `Connection: close`, only the sending side is closed, because a socket that is gone cannot be reset.
  socket.destroySoon = () => void socket.end();
  response.once('close', () => socket.setTimeout(timeout));
  const timer = onTicks(everyMs, () => {
    if (socket.destroyed || socket.bytesRead > bytesRead) {
      timer.cancel();
    } else {
      void Promise.resolve(hasAccess()).then((isAllowed) => isAllowed || cutOff(response));
    }
  });
}
