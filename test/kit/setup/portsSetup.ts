import { PORTS_VARIABLE } from '#localnet/ports.ts';
import { LOWEST_FREE_PORT } from './loopback.ts';

/**
 * Each worker has its own port range. Otherwise a network could take the ports of another test file's node that is stopped or still
 * starting.
 */
const lowest = LOWEST_FREE_PORT + 1000 * (Number(process.env['VITEST_POOL_ID'] ?? 0) % 12);
process.env[PORTS_VARIABLE] = `${lowest}-${lowest + 999}`;
