import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';

/** NODE_OPTIONS for the processes to inspect. Each process takes a free port. */
export const INSPECTABLE = '--inspect-port=127.0.0.1:0';

const TRIES = 200;

/**
 * Measures the live JavaScript heap of an FTL process. Resident memory says little about it, because V8 keeps garbage while there is room.
 * Works only on Linux, through /proc.
 */
export class LiveHeap {
  readonly #inspector: string;

  private constructor(inspector: string) {
    this.#inspector = inspector;
  }

  /** Opens the process's inspector, which stays open. */
  static async of(pid: number): Promise<LiveHeap> {
    const before = listeningPorts(pid);
    process.kill(pid, 'SIGUSR1');
    for (let tries = 0; tries < TRIES; tries++) {
      const port = listeningPorts(pid).find((one) => !before.includes(one));
      if (port !== undefined) {
        const targets = (await (await fetch(`http://127.0.0.1:${port}/json/list`)).json()) as [
          { readonly webSocketDebuggerUrl: string },
        ];
        return new LiveHeap(targets[0].webSocketDebuggerUrl);
      }
      await pause(50);
    }
    throw new Error(`process ${pid} opened no inspector`);
  }

  /** Measures the heap after a full garbage collection, which takes some tens of milliseconds. */
  async megabytes(): Promise<number> {
    const socket = new WebSocket(this.#inspector);
    await once(socket, 'open');
    const ask = async (id: number, method: string): Promise<{ readonly usedSize?: number }> => {
      socket.send(JSON.stringify({ id, method }));
      for (;;) {
        const [event] = (await once(socket, 'message')) as [{ readonly data: string }];
        const answer = JSON.parse(event.data) as { readonly id?: number; readonly result?: { usedSize?: number } };
        if (answer.id === id) {
          return answer.result ?? {};
        }
      }
    };
    await ask(1, 'HeapProfiler.collectGarbage');
    const { usedSize = 0 } = await ask(2, 'Runtime.getHeapUsage');
    socket.close();
    return usedSize / 1e6;
  }
}

function listeningPorts(pid: number): readonly number[] {
  const sockets = new Set(
    readdirSync(`/proc/${pid}/fd`).flatMap((name) => {
      try {
        return /^socket:\[(\d+)\]$/.exec(readlinkSync(`/proc/${pid}/fd/${name}`))?.[1] ?? [];
      } catch {
        // The file descriptor was closed meanwhile.
        return [];
      }
    }),
  );
  return readFileSync('/proc/net/tcp', 'utf8')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter(([, , , state, , , , , , inode]) => state === '0A' && sockets.has(inode ?? ''))
    .map(([, address]) => Number.parseInt(address?.split(':')[1] ?? '', 16));
}
