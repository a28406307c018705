import { get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { overviewPaths } from '../../perf/analysts/openPages.ts';

const OTHER_PAGES = [
  'nodes',
  'channels',
  'alerts',
  'inbox',
  'findings',
  'node-states',
  'ledgers',
  'sources',
  'certificates',
  'changes',
  'unusual',
];

/** Makes the requests of browsers and of Prometheus, each on a new connection. `fetch` would time out on the virtual clock. */
export class PageVisits {
  requests = 0;
  liveBytes = 0;
  readonly #url: string;
  #visits = 0;
  #stream: IncomingMessage | undefined;

  constructor(url: string) {
    this.#url = url;
  }

  /** Opens the overview, a trace and one other page. The first visit's live stream stays open, and the others until the next visit. */
  async visit(txId: string): Promise<void> {
    this.#stream?.destroy();
    const stream = await this.#open('/api/v1/live');
    stream.on('data', ({ length }: Buffer) => (this.liveBytes += length));
    this.#stream = this.#visits === 0 ? undefined : stream;
    for (const path of [...overviewPaths(), `traces/${txId}`, OTHER_PAGES[this.#visits++ % OTHER_PAGES.length]]) {
      await this.read(`/api/v1/${path}`);
    }
    await this.read('/metrics');
  }

  /** @throws Error unless the status is 200 */
  async read(path: string): Promise<string> {
    return text(await this.#open(path));
  }

  async #open(path: string): Promise<IncomingMessage> {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      get(this.#url + path, { agent: false }, resolve).on('error', reject);
    });
    if (response.statusCode !== 200) {
      throw new Error(`${path} returned ${response.statusCode}: ${await text(response)}`);
    }
    this.requests++;
    return response;
  }
}
