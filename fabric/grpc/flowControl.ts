import type { Http2Session } from 'node:http2';

/**
 * How many bytes the other side may send before it must wait for this side to read. With HTTP/2's default of 64 KiB, a block needs many
 * turns of both event loops, which are busy with the transactions of the block before.
 */
export const STREAM_WINDOW_BYTES = 2 * 1024 * 1024;
/** The flow control window that all streams of a connection share. */
const CONNECTION_WINDOW_BYTES = 2 * STREAM_WINDOW_BYTES;

/** Lets the other side send whole blocks at once. The stream window is a setting of the connection, which its creator sends. */
export function widenConnectionWindow(session: Http2Session): void {
  // A connection may have been closed before its event arrives.
  if (!session.destroyed) {
    session.setLocalWindowSize(CONNECTION_WINDOW_BYTES);
  }
}
