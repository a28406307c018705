import { PORTS_VARIABLE } from '#localnet/ports.ts';

/** Each worker has its own ports. Otherwise a network could choose those of another file's node that is stopped or still starts. */
const lowest = 20_000 + 1000 * (Number(process.env['VITEST_POOL_ID'] ?? 0) % 12);
process.env[PORTS_VARIABLE] = `${lowest}-${lowest + 999}`;
