import { mkdirSync } from 'node:fs';
import { hostname } from 'node:os';
import type { Page } from 'playwright-core';
import { expect, onTestFailed } from 'vitest';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { type ServingFtl, spawnServing } from '../kit/processes/servingFtl.ts';

export const ANN = { name: 'ann', password: 'kiwi garden lamp' };

/** One of several servers on a store, with a folder and a port that outlast its processes. */
export class Replica implements AsyncDisposable {
  readonly port: number;
  readonly url: string;
  /** As the page shows it. */
  readonly name: string;
  /** When each process was killed, by its `id`. */
  readonly killedAt = new Map<string, number>();
  readonly #folder: string;
  #process: ServingFtl | null = null;
  #starts = 0;
  readonly #logs: string[] = [];

  constructor(folder: string, port: number) {
    mkdirSync(folder);
    onTestFailed(() => console.log(`The log of ${this.name}:\n${this.#logs.join('').slice(-20_000)}`));
    this.#folder = folder;
    this.port = port;
    this.url = `http://127.0.0.1:${port}`;
    this.name = `${hostname()}:${port}`;
  }

  /** Identifies the current process. */
  get id(): string {
    return `${this.port}-${this.#starts}`;
  }

  /** Resolves when the server listens, or has been killed before that. Its notifications carry its `id` as their token. */
  async start(args: readonly string[]): Promise<void> {
    this.#starts++;
    const { id, port } = this;
    const environment = args.includes('--alert-push') ? { FTL_ALERT_PUSH_AUTHORIZATION: `Bearer ${id}` } : {};
    this.#process = spawnServing([...args, '--trusted-proxies', '127.0.0.1'], { cwd: this.#folder, environment, port });
    await this.#process.url.catch((error: unknown) => {
      if (!this.killedAt.has(id)) {
        throw error;
      }
    });
  }

  /** Returns the process's log. */
  async kill(): Promise<string> {
    this.killedAt.set(this.id, Date.now());
    const { stderr } = await this.#process!.end('SIGKILL');
    this.#process = null;
    this.#logs.push(stderr);
    return stderr;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#logs.push((await this.#process?.end())?.stderr ?? '');
  }
}

export async function addAnn(store: string): Promise<void> {
  const added = await runFtl(['user', 'add', ANN.name, '--raw-logs', '--contents', '--store', store], {
    input: ANN.password,
  });
  expect(added.status, added.stderr).toBe(0);
}

export async function signInAsAnn(page: Page, url: string): Promise<void> {
  await page.goto(`${url}/transactions`);
  await page.getByLabel('Name', { exact: true }).fill(ANN.name);
  await page.getByLabel('Password', { exact: true }).fill(ANN.password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await page.locator('main a[href*="/trace/"]').first().waitFor();
}
