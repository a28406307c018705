/** Summarises the store in the first argument as `ftl serve` does, and sends its parent the totals after each call. */
import { pino } from 'pino';
import { Round } from '#base/round.ts';
import { ROUND_MS } from '#base/ticks.ts';
import { openStore } from '#store/openStore.ts';
import { SummaryLoop } from '#store/summaryLoop.ts';
import type { RefreshOptions } from '#store/traceStore.ts';

const store = await openStore(process.argv[2]!);
const started = process.cpuUsage();
let refreshed = 0;

async function refresh(options?: RefreshOptions) {
  const result = await store.refresh(options);
  refreshed += result.refreshed;
  const { user, system } = process.cpuUsage(started);
  process.send?.({ refreshed, cpuUs: user + system });
  return result;
}

const loop = new SummaryLoop(
  { pollMs: 1000 },
  { store: { refresh }, round: new Round(ROUND_MS), logger: pino({ level: 'warn' }) },
);
process.on('disconnect', () => {
  loop.stop();
  void store.close();
});
