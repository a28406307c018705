import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterAll } from 'vitest';
import { HOST, PORTS_VARIABLE } from '#localnet/ports.ts';
import { LOWEST_FREE_PORT } from './loopback.ts';

const RANGES = 24;
const RANGE_PORTS = 500;

/**
 * Each test file has its own port range. Otherwise a network could take the ports of another file's node that is stopped or still starting.
 * A file claims a range by listening on its first port, which other test runs on this machine see too.
 */
async function claimRange(): Promise<string> {
  for (let range = 0; range < RANGES; range++) {
    const first = LOWEST_FREE_PORT + range * RANGE_PORTS;
    const claim = createServer((socket) => socket.destroy()).unref();
    try {
      await once(claim.listen({ port: first, host: HOST, exclusive: true }), 'listening');
    } catch {
      // Another test file has this range.
      continue;
    }
    afterAll(() => void claim.close());
    return `${first + 1}-${first + RANGE_PORTS - 1}`;
  }
  throw new Error(`All ${RANGES} port ranges are in use. Run fewer test files at once`);
}

process.env[PORTS_VARIABLE] = await claimRange();
