import { askToStop } from '#base/parentProcess.ts';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import { type Finished, finished, type RunOptions, spawnFtl } from './ftlProcess.ts';

/** An `ftl start` or `ftl serve` on a free port. */
export interface ServingFtl {
  /** The server's URL, without a trailing slash. Rejects with the process's output if it exits before it serves. */
  readonly url: Promise<string>;
  readonly pid: number;
  /** Returns the process's output so far. */
  readonly printed: () => string;
  /** Returns its standard error so far. */
  readonly logged: () => string;
  /** Stops the process as an operator does, or with the given signal. May be called again. */
  readonly end: (signal?: NodeJS.Signals) => Promise<Finished>;
}

/** Starts the real `ftl`. The caller must stop it, even if it never began to serve. */
export function spawnServing(args: readonly string[], options?: RunOptions & { readonly port?: number }): ServingFtl {
  const child = spawnFtl([...args, '--port', String(options?.port ?? 0), '--no-open'], options);
  const ended = finished(child);
  const { promise: url, resolve, reject } = Promise.withResolvers<string>();
  let [printed, logged] = ['', ''];
  child.stderr?.on('data', (text: string) => (logged += text));
  child.stdout?.on('data', (text: string) => {
    printed += text;
    const found = /FTL is at (http:\/\/\S+)/.exec(printed)?.[1];
    if (found !== undefined) {
      resolve(found);
    }
  });
  void ended.then(({ status, stdout, stderr }) =>
    reject(new Error(`ftl ${args[0]} ended with ${status}: ${stdout}${stderr}`)),
  );
  // Avoid an unhandled rejection if the caller never awaits the URL.
  url.catch(() => {});
  return {
    url,
    pid: child.pid!,
    printed: () => printed,
    logged: () => logged,
    end(signal = 'SIGTERM') {
      askToStop(child, signal);
      return ended;
    },
  };
}

/** The options with which `ftl start` follows a local network's records, node identities and blocks. */
export function following({ records, nodes, deliver }: NetworkFolder): string[] {
  return ['--logs', records, '--nodes', nodes, '--deliver', deliver, '--from', 'beginning'];
}
