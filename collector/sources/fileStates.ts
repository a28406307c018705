import { Worker } from 'node:worker_threads';
import { stateOf, stateOfSync } from './fileState.ts';
import { LocalFiles } from './localFiles.ts';

/** Maximum number of concurrent calls. */
const CONCURRENT = 64;
/** Above this number of files, a worker thread is used. */
const MANY = 500;

/** Returns the state of many files (see `stateOf`). */
export class FileStates {
  readonly #local = new LocalFiles();
  #worker: Worker | null = null;
  #hasFailed = false;

  /** Only one call at a time is allowed. */
  async of(watched: readonly string[]): Promise<readonly string[]> {
    if (watched.length > MANY && !this.#hasFailed) {
      const states = await this.#ofMany(watched);
      if (states !== null) {
        return states;
      }
    }
    const states: string[] = [];
    let next = 0;
    const look = async () => {
      for (let index = next++; index < watched.length; index = next++) {
        const paths = watched[index]!;
        // For a local file, the detour through the thread pool costs many times as much as the call itself.
        const isLocal = watched.length <= MANY && paths.split('\0').every((path) => this.#local.has(path));
        states[index] = isLocal ? stateOfSync(paths) : await stateOf(paths);
      }
    };
    await Promise.all(Array.from({ length: Math.min(CONCURRENT, watched.length) }, look));
    return states;
  }

  async stop(): Promise<void> {
    await this.#worker?.terminate();
  }

  /** Returns null if the thread has exited. */
  #ofMany(watched: readonly string[]): Promise<readonly string[] | null> {
    const worker = (this.#worker ??= this.#start());
    return new Promise((resolve) => {
      const onMessage = (states: string) => finish(states.split('\n'));
      const onExit = () => {
        this.#hasFailed = true;
        finish(null);
      };
      const finish = (states: readonly string[] | null) => {
        worker.off('message', onMessage);
        worker.off('exit', onExit);
        resolve(states);
      };
      worker.on('message', onMessage);
      worker.on('exit', onExit);
      worker.postMessage(watched.join('\n\0'), []);
    });
  }

  #start(): Worker {
    const worker = new Worker(new URL('./fileStateWorker.ts', import.meta.url), {
      resourceLimits: { maxYoungGenerationSizeMb: 2, maxOldGenerationSizeMb: 32 },
    });
    // The `exit` event follows and is handled.
    worker.on('error', () => undefined);
    worker.unref();
    return worker;
  }
}
