import type { RequestHandler } from 'express';

/** A download alone adds as many listeners as Node allows without a warning. */
const MAX_LISTENERS = 24;

/** Lets all later middleware rely on a response's event `close`, at which it frees places and stops timers. */
export const announceEnd: RequestHandler = ({ socket }, response, next) => {
  response.setMaxListeners(MAX_LISTENERS);
  // Node 24 does not emit the event for a pipelined request whose connection closes before its turn.
  if (response.socket === null) {
    const announce = () => setImmediate(() => response.closed || response.destroy().emit('close'));
    socket.setMaxListeners(0).once('close', announce);
    response.once('socket', () => socket.off('close', announce));
  }
  next();
};
