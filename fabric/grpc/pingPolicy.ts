import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { constants, type Http2Server } from 'node:http2';

/** Number of early pings that are tolerated before the connection is closed, as in Go's servers (grpc-go, `maxPingStrikes`). */
const STRIKES = 2;
/** Allows for clients that keep to the interval but whose timers fire slightly early. */
const TOLERANCE = 0.99;
/** Size of a ping's response: a frame header and the ping's payload. */
const ANSWER_BYTES = 17;
const LISTENING = 'tracing:net.server.listen:asyncStart';
const REASON = Buffer.from('too_many_pings');

/**
 * Finds the servers that start to listen on a port during a call, because the gRPC library does not expose its server.
 * @param listen starts listening and resolves with the port
 */
export async function serversOf(
  listen: () => Promise<number>,
): Promise<{ readonly port: number; readonly servers: readonly Http2Server[] }> {
  const seen: Http2Server[] = [];
  const listening = (message: unknown): void => {
    seen.push((message as { readonly server: Http2Server }).server);
  };
  subscribe(LISTENING, listening);
  try {
    const port = await listen();
    const servers = seen.filter((server) => {
      const address = server.address();
      return typeof address === 'object' && address?.port === port;
    });
    return { port, servers };
  } finally {
    unsubscribe(LISTENING, listening);
  }
}

/**
 * Closes connections whose clients send pings more often than allowed, with or without active calls (grpc-go,
 * `keepalive.EnforcementPolicy`; Fabric permits pings without calls). A ping after other data was sent to the client does not count,
 * because clients use such pings to measure the bandwidth.
 * @param minIntervalMs minimum time between two pings
 */
export function enforcePings(server: Http2Server, minIntervalMs: number): void {
  server.on('session', (session) => {
    let strikes = 0;
    let last = Number.NEGATIVE_INFINITY;
    /** The number of bytes sent as of an earlier ping, and the number of pings since then. */
    let sent = -1;
    let pings = 0;
    session.on('ping', () => {
      const now = performance.now();
      const { bytesWritten } = session.socket;
      if (sent < 0 || bytesWritten - sent > pings * ANSWER_BYTES) {
        strikes = 0;
        sent = bytesWritten;
        pings = 0;
      } else if (now - last < minIntervalMs * TOLERANCE) {
        strikes++;
      }
      last = now;
      pings++;
      if (strikes > STRIKES) {
        session.goaway(constants.NGHTTP2_ENHANCE_YOUR_CALM, 0, REASON);
        // Wait until the GOAWAY frame is on its way.
        setImmediate(() => session.destroy());
      }
    });
  });
}
