import { type OperationsService, operationsService } from '#test/kit/monitoring/operationsService.ts';
import type { MonitoringOptions } from '#server/monitoring/monitoring.ts';
import { PEERS } from './sampleRecords.ts';
import { type TestServer, testServer } from './runningServer.ts';

/** A node of the sample records, and its path in the API. */
export const [NODE] = PEERS;
export const NODE_PATH = `/api/v1/nodes/Org1MSP/${NODE}`;

/** Creates servers that monitor nodes, and the nodes' operations services. Disposing of it stops them all. */
export class MonitoredServers implements AsyncDisposable {
  readonly #stack = new AsyncDisposableStack();

  /** Unless a test sets an interval, no scrape occurs while it runs. */
  async serve(monitoring: MonitoringOptions, more: Parameters<typeof testServer>[0] = {}): Promise<TestServer> {
    return this.own(await testServer({ monitoring: { scraper: { intervalMs: 3_600_000 }, ...monitoring }, ...more }));
  }

  own(server: TestServer): TestServer {
    this.#stack.defer(() => server.stop());
    return server;
  }

  async node(): Promise<OperationsService> {
    return this.#stack.use(await operationsService());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#stack.disposeAsync();
  }
}

/** Repeats a request until its result meets the condition. */
export async function until<T>(ask: () => Promise<T>, so: (answer: T) => boolean): Promise<T> {
  for (;;) {
    const answer = await ask();
    if (so(answer)) {
      return answer;
    }
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}
